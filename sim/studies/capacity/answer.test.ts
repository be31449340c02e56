import { expect, it } from 'vitest';
import { type CapacityResult, capacityStudy } from './answer.ts';

const estimate = { value: 500, low: 480, high: 520 };
const leader = { variant: 'least', bySeed: [490, 510], estimate, isOpen: false, limitedBy: [], peakRate: 900 };
const result: CapacityResult = {
  ...{ scenario: 'day', sought: 'rate', given: () => 12, condition: 'with zone:a lost', easiest: 10 },
  ...{
    capacities: [leader],
    saturation: { mean: 900, peak: 600 },
    curves: [],
    growth: undefined,
    notes: [],
    cautions: [],
  },
};
const long = 'x'.repeat(300);

it.each<[Partial<CapacityResult>, string]>([
  [{}, 'With least, 12 nodes carry a mean of 480 to 520 requests/s with zone:a lost'],
  [{ sought: 'nodes' }, 'With least, a mean of 12 requests/s takes 480 to 520 nodes with zone:a lost'],
  [
    { capacities: [{ ...leader, variant: long, isOpen: true }], condition: `with ${long} lost` },
    'Best variant: 12 nodes carry at least a mean of 480 to 520 requests/s under these faults',
  ],
  [
    { capacities: [{ ...leader, estimate: null }] },
    'No variant keeps the objectives on every seed with zone:a lost, even at 10 requests/s',
  ],
])('has a short headline that keeps interval and faults: %#', (change, wanted) => {
  const { headline } = capacityStudy({ ...result, ...change }, '');
  expect(headline).toBe(wanted);
  expect(headline.length).toBeLessThanOrEqual(100);
});
