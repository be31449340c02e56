import { combinations } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { PLANNED_COPIES, rackAwareness } from './bounds.ts';
import { Scatter } from './scatter.ts';

const RACKS = 'aaaabbbcc';
const HELD = [20, 30, 40, 50, 30, 30, 30, 25, 45];
const holders = HELD.map((held, i) => ({ name: `${i}`, host: `${i}`, rack: RACKS.charAt(i), zone: '', held }));
const ownership = { holders, width: 3, isStriped: false, partitions: 100 };
const racksIn = (set: readonly number[]) => set.map((node) => RACKS[node]).join('');

describe.each([
  ['HDFS', rackAwareness(ownership), ['aab', 'aac', 'abb', 'acc', 'bbc', 'bcc']],
  ['Swift', PLANNED_COPIES, ['aab', 'aac', 'abc']],
])('the sets of %s', (_, bounds, patterns) => {
  const scatter = new Scatter(ownership, bounds);

  it('give each node what it is listed with', () => {
    for (const [node, held] of HELD.entries()) expect(scatter.sharesOn([node])[1]).toBeCloseTo(held / 100, 2);
  });

  it('are those that the rule allows', () => {
    const all = combinations([...HELD.keys()], 3);
    const allowed = all.filter((set) => patterns.includes(racksIn(set)));
    expect(all.filter((set) => scatter.sharesOn(set)[3] !== 0)).toEqual(allowed);
    expect(scatter.countAmong([...HELD.keys()], 3)).toBe(allowed.length);
  });
});
