import { expect, it } from 'vitest';
import { describeChanges, flattenJson } from './shape.ts';

const scenario = { traffic: { rate: 500, mix: { get: 1 } }, faults: [{ kind: 'crash', at: 4_000 }], warmup: 0 };

it.each([
  ['nothing', scenario, ''],
  ['a field', { ...scenario, traffic: { rate: 600, mix: { get: 1 } } }, 'traffic.rate 500 → 600'],
  [
    'what is there',
    { ...scenario, faults: [], warmup: 0, duration: 10 },
    'faults.0.kind crash is gone, faults.0.at 4000 is gone and duration 10, which was not there',
  ],
  [
    'more than anybody reads',
    { traffic: { rate: 1, mix: { put: 1 } }, faults: [{ kind: 'pause', at: 1 }] },
    'traffic.rate 500 → 1, traffic.mix.get 1 is gone, faults.0.kind crash → pause, faults.0.at 4000 → 1 and 2 more',
  ],
])('names the changed setting: %s', (_what, changed, reported) => {
  expect(describeChanges(flattenJson(scenario), flattenJson(changed))).toBe(reported);
});
