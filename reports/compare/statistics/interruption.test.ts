import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { comparisonJunit } from '../../export/junit.ts';
import { comparing } from '../../testdata/comparing.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { answerComparison } from '../answer.ts';

/** Seed 4 is hard, and only `fast` has finished it. */
function interrupted(onSeed4: Partial<RunRecord> = {}, slo: RunRecord['scenario']['slo'] = []) {
  const getP99Ms = { fast: [10, 11, 12, 900, 10, 10], slow: [100, 111, 119, 9_000, 100, 100] };
  const { comparison, records } = comparing({ getP99Ms }, { slo });
  const finished = records
    .filter(({ seed, variant }) => seed <= (variant.name === 'fast' ? 4 : 3))
    .map((record) => (record.seed === 4 ? { ...record, ...onSeed4 } : record));
  return answerComparison({
    comparison: { ...comparison, interrupted: { planned: 12, seeds: [1, 2, 3] } },
    records: finished,
  });
}

describe('an interrupted comparison', () => {
  it('says so first, and takes all means over the same seeds', () => {
    const { alarm, decision, scorecard, notes } = interrupted();
    expect(alarm).toEqual({ kind: 'interrupted', finished: 7, planned: 12, seeds: [1, 2, 3] });
    expect([decision.best, scorecard.rows[0]?.cells.map(({ mean }) => mean), notes]).toEqual([['fast'], [11, 110], []]);
  });

  it('is an error in JUnit', () => {
    expect(comparisonJunit([interrupted()])).toMatch(/<error message="Interrupted after 7 of 12 trials/);
  });

  it('recommends no variant that violated a check on a seed that is left out', () => {
    const checks = syntheticRecord('fast', 4).checks.slice(0, 1);
    const { decision, scorecard } = interrupted({ checks: checks.map((check) => ({ ...check, verdict: 'violated' })) });
    expect(decision.best).toEqual([]);
    expect(scorecard.checks).toMatchObject([{ variant: 'fast', violatedSeeds: [4] }]);
  });

  it('counts an objective that is missed on a seed that is left out', () => {
    const { decision, scorecard } = interrupted({}, [{ figure: 'getP99Ms', max: 500 }]);
    expect(decision.best).toEqual([]);
    expect(scorecard.slos).toMatchObject([{ worst: 900, failedSeeds: [4], metSeeds: 3 }, { failedSeeds: [] }]);
  });
});
