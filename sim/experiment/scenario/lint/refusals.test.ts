import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../../testdata/folders.ts';
import { ROOT } from '../../../testdata/trials.ts';
import { withScenarioFile } from '../../long-run/testdata/runs.ts';
import { parseOverride } from '../file/override.ts';
import { loadScenario } from '../load.ts';
import { lint } from './lint.ts';
import { checkIntendedInput } from './refusals.ts';

const data = { count: 3 };
const DRAFT = { duration: '9s', cluster: { data }, traffic: { rate: 10, keys: { count: 9 } } };

function check(fields: object, ...set: string[]) {
  return withScenarioFile({ ...DRAFT, ...fields }, async (file) => {
    const loaded = await loadScenario(ROOT, file, set.map(parseOverride));
    const names = Object.keys(loaded.scenario.variants);
    await checkIntendedInput(ROOT, file, loaded, names);
    await lint(ROOT, loaded, names);
  });
}

const crash = { kind: 'crash', target: 'data-1', at: '1s', duration: '1s' };
const early = (changes = {}) => ({ warmup: '3s', slo: { availability: '99%' }, faults: [{ ...crash, ...changes }] });
const add = { kind: 'add-nodes', target: 'data-3', at: '3s' };
const costs = (kind: string) => ({
  cluster: { data, metadata: { cpu: { costs: { [kind]: { kind: 'fixed', meanMs: 1 } } } } },
});
const changed = (set: object) => ({ variants: { plain: {}, changed: { set } } });
const hedged = { cluster: { data, client: { hedge: { quantile: 0.9 } } } };
const onEach = (node: object) => ({ ...data, overrides: { 'data-1': node, 'data-2': node, 'data-3': node } });
const sized = { cluster: { data: onEach({ disk: { capacity: '2TiB' } }) } };
const used = { ...data, overrides: { 'data-1': { name: 'osd.0', disk: { capacity: '2TiB', used: '1GiB' } } } };
const moreUsed = 'cluster.data.overrides.data-1.disk.used=2GiB';

it.each<[string, object, ...string[]]>([
  ['duration: found 60, and a plain number is milliseconds; write 60s', { duration: 60 }],
  ['duration: found 60', {}, 'duration=60'],
  ['duration: found 60', { faults: [crash] }, 'duration=60'],
  ['duration: found 3600', { faults: [{ ...crash, at: '10m' }], duration: 3_600 }],
  ['faults.0.at: found 600000 ms', { faults: [{ ...crash, at: '10m' }], duration: '60s' }],
  ['faults.0.at: found 600000 ms', { faults: [{ ...crash, at: '10m' }], duration: undefined }],
  ['different zones, then racks, then hosts', { cluster: { data, failureDomain: 'rack' } }],
  ['which has a no-break space', { duration: '2s\u00a0' }],
  ['variants.changed: duration: found 60', changed({ duration: 60 })],
  ['faults.0.at: found 1000 ms, so the crash ends within the warm-up', early()],
  ['faults.0.target: found data-3, one of the 3 nodes', { faults: [add] }],
  ['found 0.01, but the figure is a count', { slo: { unknown: '1%' } }],
  ['gate.unknown: found 0.01', { gate: { unknown: { kind: 'budget', max: 0.01 } } }],
  ['slo.peakToMean.min: found 3; accepted: at most max, 2', { slo: { peakToMean: { min: 3, max: 2 } } }],
  ['slo.peakToMean: found 0.2; accepted: at least 1', { slo: { peakToMean: '20%' } }],
  ['object.lookup', costs('object.look-up')],
  ["found 'gateway.put', a message that these nodes never get", costs('gateway.put')],
  [
    'is replaced by cluster.settings.client.hedge',
    { cluster: { ...hedged.cluster, settings: { client: { hedge: {} } } } },
  ],
  ['cluster.replication: is replaced by cluster.code', changed({ 'cluster.replication': 2, 'cluster.code': '2+1' })],
  [
    'is replaced by cluster.data.disk',
    changed({ 'cluster.data.disk.seek': 20, 'cluster.data.disk': { capacity: '1TiB' } }),
  ],
  ['is replaced by cluster.data.overrides', sized, 'cluster.data.disk.capacity=4TiB'],
  ['is replaced by cluster.stored', { cluster: { data: used, stored: '9GiB' } }, moreUsed],
])('refuses with: %s', async (message, fields, ...set) => {
  await expect(check(fields, ...set)).rejects.toThrow(message);
});

it.each<[string, object, ...string[]]>([
  ['a run that is short on purpose', { duration: '900ms' }],
  ['a variant that is short on purpose', changed({ duration: '900ms' })],
  ['a sweep of short runs', { duration: 5_000, sweep: { duration: ['500ms', '900ms'] } }],
  ['a fault in the warm-up without an objective', { ...early(), slo: {} }],
  ['a fault that sets up the state from time 0', early({ at: 0 })],
  ['a fault that repeats after the warm-up', early({ every: '3s' })],
  ['an early fault in a long run', { ...early(), cluster: { data: { count: 6 }, stored: '50%' } }],
  ['a node that is added after its crash', { faults: [{ ...crash, target: 'data-3' }, add] }],
  ['a node that is added after a crash of its zone', { faults: [{ ...crash, target: 'zone:c' }, add] }],
  ['nodes that are added by count', { faults: [{ kind: 'add-nodes', count: 1, at: '3s' }] }],
  ['whole counts and shares', { slo: { unknown: 0, failed: '1%', fullestDisk: '80%' } }],
  ['the cost of a message of Raft', costs('raft.append')],
  ["a variant that overrides the file's setting", { ...hedged, ...changed({ 'cluster.settings.client.hedge': {} }) }],
  ['a default that all nodes override', { cluster: { data: { ...sized.cluster.data, disk: { capacity: '4TiB' } } } }],
  ['a kind of disk for nodes of their own sizes', sized, 'cluster.data.disk=ssd'],
  ['used bytes that are played', { cluster: { data: used, stored: 'imported' } }, moreUsed],
  ['a volume in place of the listed used bytes', { cluster: { data: used, stored: '9GiB' } }],
])('accepts %s', async (_what, fields, ...set) => {
  await expect(check(fields, ...set)).resolves.toBeUndefined();
});

it('refuses a log without blocks only if the variants then cannot differ', async () => {
  const trace = join(folderForTest(), 'heads.trace');
  writeFileSync(trace, Array.from({ length: 200 }, (_, i) => `${50 * i} REST.HEAD.OBJECT k${i % 9} 99`).join('\n'));
  const balancers = { variants: { a: { balancer: 'random' }, b: { balancer: 'round-robin' } } };
  await expect(check({ traffic: { trace }, ...balancers })).rejects.toThrow('no request that reads or writes a block');
  await expect(check({ traffic: { trace }, ...changed({ 'cluster.metadata.count': 3 }) })).resolves.toBeUndefined();
});
