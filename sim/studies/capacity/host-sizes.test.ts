import { expect, it } from 'vitest';
import { applySettings, parseScenario } from '../../experiment/scenario/variant.ts';
import { hostSizesOf } from './host-sizes.ts';

function sizesOf(cluster: object, faults: object[] = []) {
  const raw = applySettings({ cluster, traffic: { rate: 10 }, faults }, []);
  const loaded = { file: 's.yaml', raw, scenario: parseScenario('s.yaml', raw, []), overrides: [] };
  return hostSizesOf(loaded, ['default'], 20);
}

it('counts whole hosts, and keeps the data and the hosts that faults name', () => {
  const data = { hosts: 8, disksPerHost: 2, disk: { capacity: '1TiB' } };
  const sizes = sizesOf({ data, stored: '50%' }, [
    { kind: 'crash', target: 'host-5', at: 1 },
    { kind: 'add-nodes', target: 'host-9', at: 2 },
  ]);
  expect(sizes.counts[0]).toBe(5);
  expect(sizes.settingsFor(10)).toEqual({
    'cluster.data.hosts': 10,
    'cluster.stored': '8TiB',
    'faults.1.target': 'host:host-11',
  });
});

it('needs a host for each shard', () => {
  expect(sizesOf({ code: '4+2', data: { hosts: 8, disksPerHost: 6 } }).counts[0]).toBe(6);
});

it('varies the last group that is in service at the end', () => {
  const data = { disksPerHost: 2, groups: { old: { hosts: 4 }, new: { hosts: 3, standby: true } } };
  const join = { kind: 'add-nodes', target: 'group:new', at: 1 };
  const drain = { kind: 'drain', target: 'group:old', at: 2 };
  expect(sizesOf({ data }).settingsFor(9)).toEqual({ 'cluster.data.groups.old.hosts': 9 });
  expect(sizesOf({ data }, [join]).settingsFor(9)).toEqual({ 'cluster.data.groups.new.hosts': 5 });
  expect(sizesOf({ data }, [join, drain]).settingsFor(9)).toEqual({ 'cluster.data.groups.new.hosts': 9 });
});
