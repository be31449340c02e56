import { expect, it } from 'vitest';
import { codeOf } from '../../../algorithms/codes/code.ts';
import { rendezvous } from '../../../algorithms/placements/rendezvous.ts';
import { placementWithOverrides } from './pinned-placement.ts';

/** The letter is the zone. */
const nodeOf = (id: string) => ({ id, weight: 1, zone: id.charAt(0), rack: 'r', host: id });
const TARGET = ['a1', 'b1', 'c1'];

it.each([
  ['a2 b1', 3, 'a2 b1 c1'],
  ['c2 b1', 3, 'c2 b1 a1'],
  ['a2 b1 c2', 2, 'a2 b1'],
  ['a1 a2 c1', 2, 'a1 c1'],
])('owners pinned to %s move no copy for %d copies: %s', (pinned, count, owners) => {
  const nodes = ['a1', 'a2', 'b1', 'c1', 'c2'].map(nodeOf);
  const actual = pinned.split(' ').map(nodeOf);
  const computed = TARGET.slice(0, actual.length).map(nodeOf);
  const create = () => ({ replicas: (_: number, copies: number) => ({ nodes: TARGET.slice(0, copies) }) });
  const exceptions = new Map([[0, { computed, actual, luck: 0.5 }]]);
  const placement = placementWithOverrides({ ...rendezvous, create }, codeOf(1, actual.length - 1), nodes, exceptions);
  expect(placement.create(nodes, {}).replicas(0, count).nodes.join(' ')).toBe(owners);
});
