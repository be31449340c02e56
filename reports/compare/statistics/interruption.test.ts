import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { comparisonJunit } from '../../export/junit.ts';
import { comparing } from '../../testdata/comparing.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { answerComparison } from '../decision/answer.ts';
import { describeFailures, describeVerdict } from '../decision/verdict.ts';
import { scorecard } from './scorecard.ts';

/** Seed 4 is hard, and only `fast` has finished it. */
function interrupted(onSeed4: Partial<RunRecord> = {}, slo: RunRecord['scenario']['slo'] = []) {
  const getP99Ms = { fast: [10, 11, 12, 900, 10, 10], slow: [100, 111, 119, 9_000, 100, 100] };
  const { comparison, records } = comparing({ getP99Ms }, { slo });
  const finished = records
    .filter(({ seed, variant }) => seed <= (variant.name === 'fast' ? 4 : 3))
    .map((record) => (record.seed === 4 ? { ...record, ...onSeed4 } : record));
  return scorecard({ ...comparison, interrupted: { planned: 12, seeds: [1, 2, 3] } }, finished);
}

describe('an interrupted comparison', () => {
  it('says so first, and takes all means over the same seeds', () => {
    const card = interrupted();
    expect(answerComparison(card)).toMatchObject({
      sentence:
        'Interrupted after 7 of 12 trials, so the means cover only seeds 1, 2 and 3. Use fast: get p99 11 ms (worst seed 12 ms) against 110 ms for slow',
      best: ['fast'],
    });
    expect(describeVerdict(card).join()).not.toMatch(/no sample|Stopped/);
  });

  it('is an error in JUnit', () => {
    expect(comparisonJunit([{ card: interrupted() }])).toMatch(/<error message="Interrupted after 7 of 12 trials/);
  });

  it('recommends no variant that violated a check on a seed that is left out', () => {
    const checks = syntheticRecord('fast', 4).checks.slice(0, 1);
    const card = interrupted({ checks: checks.map((check) => ({ ...check, verdict: 'violated' })) });
    expect(answerComparison(card).best).toEqual([]);
    expect(describeVerdict(card)[0]).toContain('fast (11 ms) violated a check');
    expect(describeFailures(card)).toEqual([expect.stringContaining('is violated under fast on seed 4')]);
  });

  it('counts an objective that is missed on a seed that is left out', () => {
    const card = interrupted({}, [{ figure: 'getP99Ms', max: 500 }]);
    expect(answerComparison(card).best).toEqual([]);
    expect(describeFailures(card)).toEqual([
      expect.stringMatching(/by fast \(900 ms at worst, on 1 of 4 seeds\); met by slow$/),
    ]);
  });
});
