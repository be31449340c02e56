import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadScenario } from '../../../experiment/load.ts';
import { HOME } from '../../../installation.ts';
import type { AdminState, NodeStatus } from '../../../store/messages/admin.ts';
import { configOf, parseClusterFile } from '../cluster-file.ts';
import { metricsOf } from './metrics.ts';
import { statusOf } from './status.ts';
import type { Probed, Survey } from './survey.ts';

const config = configOf(parseClusterFile({ dataNodes: 5, gateways: 2, code: '2+2', partitions: 8 }), '127.0.0.1');

/** `last` is what metadata says of data-5. */
function survey(last: Partial<NodeStatus> = {}, silent = /^$/, changes: Partial<AdminState> = {}): Survey {
  const well = { liveness: 'up', membership: 'active', gray: false, fullness: 'ok', reasons: [], next: '' };
  const nodes = [1, 2, 3, 4, 5].map((n) => ({ node: `data-${n}`, ...well, ...(n === 5 && last) }));
  const state = { map: { epoch: 1, partitions: [] }, partitionsLacking: [8], transfers: [], nodes, ...changes };
  const probed = (name: string): Probed => {
    const requests = name.startsWith('gateway') ? { hotKeys: [{ key: 'b/k', requests: 3 }], metrics: [] } : undefined;
    return silent.test(name)
      ? { kind: 'silent' }
      : { kind: 'process.state', name, usedBytes: 5, capacityBytes: 1e9, requests };
  };
  return {
    config,
    state: state as AdminState,
    processes: new Map(config.nodes.map(({ name }) => [name, probed(name)])),
  };
}

it.each([
  ['healthy', 'a node drains', survey({ membership: 'draining' })],
  ['healthy', 'a node that has left is off', survey({ membership: 'left', liveness: 'down' }, /data-5/)],
  ['degraded', 'metadata has not yet missed a node', survey({}, /data-5/)],
  ['degraded', 'a node answers but misses heartbeats', survey({ liveness: 'suspect' })],
  ['degraded', 'a disk fills', survey({ fullness: 'near-full' })],
  ['degraded', 'a member of metadata is off', survey({}, /metadata-3/)],
  ['degraded', 'a partition lacks a copy', survey({}, /^$/, { partitionsLacking: [7, 1] })],
  ['degraded', 'a block is lost', survey({}, /^$/, { lostBlocks: 1 })],
  ['down', 'all data nodes are off', survey({}, /^data/)],
  ['down', 'all gateways are off', survey({}, /gateway/)],
])('is %s if %s', (health, _, found) => {
  expect(statusOf(found).health).toBe(health);
});

it('adds up the hot keys of all gateways', () => {
  expect(statusOf(survey()).hotKeys).toEqual([{ key: 'b/k', requests: 6 }]);
});

it('does not report zero for what only a leader knows', async () => {
  const leaderless = { ...survey(), state: undefined };
  expect(statusOf(leaderless)).toMatchObject({ health: 'down', partitionsShort: null, moves: null });
  const text = await metricsOf(leaderless, []).metrics();
  expect(text).toContain('\nevenkeel_healthy 0');
  expect(text).not.toContain('partitions_short');
});

it('gives a scenario its nodes and redundancy, unless the command line sets another', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'evenkeel-status-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'status.json');
  writeFileSync(file, `> npm's banner\n\n${JSON.stringify(statusOf(survey({ membership: 'left' })), null, 2)}`);
  const clusterWith = async (...sets: string[]) =>
    (await loadScenario(HOME, 'sim/testdata/two-variants.ts', [`cluster.import=${file}`, ...sets])).scenario.cluster;
  expect(await clusterWith()).toMatchObject({
    code: '2+2',
    writeQuorum: 3,
    partitions: 8,
    data: { count: 4, overrides: { 'data-2': { zone: 'b', disk: { capacity: 1e9, used: 5 } } } },
  });
  expect(await clusterWith('cluster.replication=2')).toMatchObject({ replication: 2, writeQuorum: 2, partitions: 8 });
});
