import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { unmetExpectationsOfRun } from './expectations.ts';

type Expected = Partial<NonNullable<RunRecord['variant']['expected']>>;

/**
 * The findings for a metastable run with 2.5 attempts an operation, which took at least 12 s to recover and violated
 * I5.
 */
function complaints(expected: Expected): readonly string[] {
  const record = syntheticRecord('p2c', 1, { dataNodes: 3, buckets: 4, calm: true });
  const [check] = record.checks;
  if (check === undefined) throw new Error('no check');
  return unmetExpectationsOfRun({
    ...record,
    runState: 'metastable',
    figures: {
      attempts: { label: 'Attempts', unit: 'ratio', better: 'lower', value: 2.5 },
      recovery: { label: 'Time to recover', unit: 'ms', better: 'lower', value: 12_000, atLeast: true },
      unavailableSeconds: { label: 'Unavailable', unit: 's', better: 'lower', value: 2, atLeast: true },
      none: { label: 'Put, p99', unit: 'ms', better: 'lower', value: null },
    },
    checks: [{ ...check, id: 'I5', verdict: 'violated' }],
    variant: { ...record.variant, expected: { violates: [], figures: [], ...expected } },
  });
}

describe('what a scenario expects of a variant', () => {
  it('is met by the run state, a violated check and figures within their limits', () => {
    const figures = [
      { figure: 'attempts', min: 2, max: 3 },
      { figure: 'recovery', min: 10_000 },
      { figure: 'unavailableSeconds', max: 3 },
    ];
    expect(complaints({ runState: 'metastable', violates: ['I5', 'I4'], figures })).toEqual([]);
  });

  it.each<[string, Expected, string]>([
    ['another state', { runState: 'stable' }, 'run state: found metastable, expected stable'],
    ['a check that held, whatever others did', { violates: ['I4', 'I5'] }, 'found no violation of I4, expected one'],
    ['a figure too low', { figures: [{ figure: 'attempts', min: 3 }] }, 'attempts: found 2.5, expected at least 3'],
    ['one too high', { figures: [{ figure: 'attempts', max: 2 }] }, 'attempts: found 2.5, expected at most 2'],
    [
      'one that may have become too high after the end',
      { figures: [{ figure: 'recovery', max: 15_000 }] },
      'time to recover: found ≥\u202f12 s, expected at most 15 s',
    ],
    [
      'one without a sample',
      { figures: [{ figure: 'none', max: 5 }] },
      'put p99: found no sample, expected at most 5 ms',
    ],
  ])('is not met by %s', (_what, expected, complaint) => {
    expect(complaints(expected)).toEqual([complaint]);
  });
});
