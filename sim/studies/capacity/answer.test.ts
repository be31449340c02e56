import { expect, it } from 'vitest';
import { capacityStudy } from './answer.ts';
import type { CapacityResult } from './result.ts';
import { capacityFigures } from './result.ts';

const leader = {
  variant: 'least',
  held: 480,
  bySeed: [490, 510],
  estimate: { value: 500, low: 470, high: 530 },
  isOpen: false,
  limitedBy: [],
  peakRate: 900,
};
const other = { ...leader, variant: 'random', held: 300 };
const result: CapacityResult = {
  scenario: 'day',
  sought: 'rate',
  fixedQuantity: () => 12,
  setups: [{ dataNodes: 12, requestsPerS: 300, users: 0, disks: [], defaults: { zones: 3 } }],
  condition: 'with zone:a lost',
  easiest: 10,
  loadMargin: 0,
  current: 'random',
  capacities: [leader, other],
  saturated: { resource: 'disk', role: 'data' },
  saturation: { mean: 900, peak: 600 },
  curves: [],
  growth: undefined,
  notices: [],
  method: [],
};
const long = 'x'.repeat(300);

it.each<[Partial<CapacityResult>, string]>([
  [{}, 'With least, 12 nodes carry a mean of 480 requests/s with zone:a lost'],
  [{ capacities: [{ ...leader, peakRate: 520 }] }, '12 nodes carry 480 requests/s with zone:a lost'],
  [{ sought: 'nodes' }, 'With least, a mean of 12 requests/s takes 480 nodes with zone:a lost'],
  [
    { capacities: [{ ...leader, variant: long, isOpen: true }, other], condition: `with ${long} lost` },
    'Best variant: 12 nodes carry at least a mean of 480 requests/s under these faults',
  ],
  [
    { capacities: [{ ...leader, held: null, estimate: null }] },
    'No variant keeps the objectives on every seed with zone:a lost, even at 10 requests/s',
  ],
])('has a short headline that keeps figure and faults: %#', (change, wanted) => {
  expect(capacityStudy({ ...result, ...change }, '').headline).toBe(wanted);
});

it('names close rivals and the variant in use', () => {
  const capacities = [leader, { ...leader, variant: 'two', held: 460 }, other];
  expect(capacityStudy({ ...result, capacities }, '').lines.slice(1)).toMatchObject([
    { text: '"two" is about as good' },
    { text: 'random carries 300' },
    { label: 'setup', text: '12 data nodes; by default 3 zones' },
  ]);
});

it('gives programs the rate of the headline, and counts growth up to it', () => {
  const { capacity } = capacityFigures({ ...result, growth: { fromRate: 240, perMonth: 1 } });
  expect(capacity[0]).toMatchObject({ rate: 480, meanLimit: 500, fullInMonths: expect.closeTo(1) });
});
