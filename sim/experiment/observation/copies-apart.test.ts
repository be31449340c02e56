import { expect, it } from 'vitest';
import { z } from 'zod';
import { propertiesOf } from '../../base/collections.ts';
import { copiesTogetherNotices } from './copies-apart.ts';

/** A node's name is its rack, its host and its disk. */
const NODES = ['a11', 'a12', 'a21', 'a31', 'b11', 'b21', 'c11', 'c21'];

function found(
  replicas: string,
  { inRackC = {}, code = {}, isRackCNew = false, ...ending }: Record<string, unknown> = {},
) {
  const healthy = { zone: 'z', weight: 1, liveness: 'up', membership: 'active', gray: false, fullness: 'ok' };
  const nodes = NODES.map((id) => ({
    ...healthy,
    id,
    rack: id[0],
    host: id[1],
    ...(id[0] === 'c' && propertiesOf(inRackC)),
  }));
  const partitions = [{ replicas: replicas.split(' ') }];
  const map = { nodes, partitions, replication: replicas.split(' ').length, ...propertiesOf(code) };
  const placement = { name: 'crush', options: {} };
  const first = { ...map, nodes: nodes.filter(({ rack }) => !isRackCNew || rack !== 'c') };
  return copiesTogetherNotices({ placement, first, last: map, workLeft: undefined, ...ending } as never).map(
    ({ facts }) => facts,
  );
}

it('names the narrowest domain that copies share without need', () => {
  expect(found('a11 b11 c11')).toEqual([]);
  expect(found('a11 a21 b11')).toEqual([{ level: 'rack', partitions: 1, most: 2, isFatal: false }]);
  expect(found('a11 a21 a31')).toMatchObject([{ level: 'rack', most: 3, isFatal: true }]);
  expect(found('a11 a12 b11')).toMatchObject([{ level: 'host' }]);
});

it.each([
  ['full', { inRackC: { fullness: 'no-backfill' } }],
  ['new and light', { isRackCNew: true }],
  ['down', { inRackC: { liveness: 'down' } }],
  ['drained', { inRackC: { membership: 'draining' } }],
  ['too small', { roomOf: ({ rack }: { rack: string }) => (rack === 'c' ? 0.4 : 1) }],
])('asks for only two racks if the third is %s', (_, ending) => {
  expect(found('a11 a21 b11', ending)).toEqual([]);
  expect(found('a11 a21 a31', ending)).toHaveLength(1);
});

it('judges the first layout while moves are still to come, and the last once the rebalancer rests', () => {
  const joined = { isRackCNew: true, inRackC: { weight: 2 } };
  expect(found('a11 a21 b11', { ...joined, workLeft: { kind: 'due' } })).toEqual([]);
  expect(found('a11 a21 a31', { ...joined, workLeft: { kind: 'due' } })).toHaveLength(1);
  expect(found('a11 a21 b11', { ...joined, workLeft: { kind: 'stuck', cause: 'planner' } })).toHaveLength(1);
});

it('leaves a placement its own domains', () => {
  const name = { options: z.unknown(), setsDomains: () => true };
  expect(found('a11 a21 a31', { placement: { name, options: {} } })).toEqual([]);
});

it('lets a rack hold as many shards as the code may lose', () => {
  expect(found('a11 a21 b11 b21 c11 c21', { code: { dataShards: 4 } })).toEqual([]);
  expect(found('a11 a21 a31 b21 c11 c21', { code: { dataShards: 4 } })).toMatchObject([{ most: 3, isFatal: true }]);
  expect(found('a11 a21 a31 b21 c11 c21', { code: { dataShards: 5 } })).toEqual([]);
});
