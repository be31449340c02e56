import { expect, it } from 'vitest';
import type { MeasuredVariant } from '../measurement.ts';
import { bencherJson, githubBenchmarkJson } from './trackers.ts';

const figures: MeasuredVariant['figures'] = {
  p99: { label: '', unit: 'ms', better: 'lower', values: [9, 10, 11] },
  availability: { label: '', unit: 'fraction', better: 'higher', values: [0.75, 0.5, 1] },
  goodput: { label: '', unit: 'per-second', better: 'higher', values: [4, 4, 4] },
  unfinished: { label: '', unit: 'ms', better: 'lower', values: [1, 1, 1], cutShort: [2] },
  unsampled: { label: '', unit: 'ms', better: 'lower', values: [1, null, 1] },
};
const variants = { mine: { digest: '', fingerprints: [], checks: {}, figures } };
const runs = [{ measurement: { scenario: 'busy', seeds: [1, 2, 3], variants }, policies: {} }];

it('gives Bencher a benchmark for each variant, and a measure for each finished figure', () => {
  // Student's t for two degrees of freedom is 4.303, and the standard error is 1 / √3.
  const measures = {
    p99: { value: 10, lower_value: expect.closeTo(7.516), upper_value: expect.closeTo(12.484) },
    availability: expect.objectContaining({ value: 0.75 }),
    goodput: expect.objectContaining({ value: 4 }),
  };
  expect(JSON.parse(bencherJson(runs, 1))).toEqual({ 'busy/mine': [{ measures }] });
  expect(JSON.parse(bencherJson(runs, 0))).toEqual({ 'busy/mine': measures });
});

it('gives github-action-benchmark only values of which smaller is better', () => {
  expect(JSON.parse(githubBenchmarkJson(runs))).toMatchObject([
    { name: 'busy/mine: p99', unit: 'ms', value: 10, range: '± 2.48' },
    { name: 'busy/mine: 1 - availability', unit: 'fraction', value: 0.25 },
    { name: 'busy/mine: 1 / goodput', unit: 's', value: 0.25 },
  ]);
});
