import { expect, it } from 'vitest';
import { applySettings, parseScenario } from '../experiment/scenario/variant.ts';
import { smallScenario } from '../testdata/trials.ts';
import { resizedTo } from './resize.ts';

function resize(count: number, cluster: object, faults: object[] = []) {
  const raw = applySettings({ ...smallScenario(), cluster, faults }, []);
  return resizedTo({ raw, scenario: parseScenario('here', raw, []) }, count);
}
const data = { count: 4, disk: { capacity: 2 ** 40 } };

it('keeps the bytes that a share of the disks means', () => {
  expect(resize(8, { data, stored: '50%' })).toEqual({ 'cluster.data.count': 8, 'cluster.stored': '2TiB' });
  for (const stored of [1e12, 'none']) expect(resize(8, { data, stored })).toEqual({ 'cluster.data.count': 8 });
});

it('renumbers the nodes on standby, and no others', () => {
  const overrides = { 'data-2': { weight: 2 }, 'data-5': { zone: 'new' } };
  const faults = [
    { kind: 'crash', target: 'data-4', at: 0 },
    { kind: 'add-nodes', target: ['data-5', 'data-6'], at: 0 },
  ];
  expect(resize(9, { data: { ...data, standby: 2, overrides } }, faults)).toEqual({
    'cluster.data.count': 9,
    'cluster.data.overrides': { 'data-2': { weight: 2 }, 'data-10': { zone: 'new' } },
    'faults.1.target': ['data-10', 'data-11'],
  });
});

it('leaves a count alone, and follows its nodes in other faults', () => {
  const faults = [
    { kind: 'add-nodes', count: 2, at: 0 },
    { kind: 'crash', target: 'data-6', at: 1 },
  ];
  expect(resize(3, { data }, faults)).toEqual({ 'cluster.data.count': 3, 'faults.1.target': 'data-5' });
});
