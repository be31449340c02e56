import { describe, expect, it } from 'vitest';
import { smallScenario } from '../../../testdata/trials.ts';
import { type ScenarioInput, scenarioSchema } from '../../schema/scenario-schema.ts';
import { withSetting } from './set-path.ts';
import { checkCrossFieldRules } from './validate.ts';

/** The error for the small scenario with one value changed. */
function complaint(path: string, value: unknown, base: ScenarioInput = smallScenario()): string {
  const scenario = scenarioSchema.parse(withSetting(base, { path, value }));
  try {
    checkCrossFieldRules('here.ts', scenario);
  } catch (error) {
    return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  }
  return 'none';
}

describe('validation across fields', () => {
  it('accepts a valid scenario', () => {
    expect(complaint('seeds', 3)).toBe('none');
  });

  it('lets a node on standby open a zone, but no node that runs from the start', () => {
    const inNewZone = (id: string) => ({ count: 6, standby: 1, overrides: { [id]: { zone: 'd' } } });
    expect(complaint('cluster.data', inNewZone('data-7'))).toBe('none');
    expect(complaint('cluster.data', inNewZone('data-6'))).toContain("data-6.zone: found 'd'");
  });

  it('says how to take a backend out of a fit', () => {
    const overrides = { 'data-1': { name: 'a:80' }, 'data-2': { name: 'b:80' } };
    expect(complaint('cluster', { partitions: 1, data: { count: 1, overrides } })).toContain(
      'add the fault {"kind":"disable","target":"b:80","at":0}',
    );
  });

  it.each([
    ['cluster.replication', 7, 'cluster.replication: found 7; accepted: at most cluster.data.count, 6'],
    ['cluster.writeQuorum', 4, 'cluster.writeQuorum: found 4; accepted: at most cluster.replication, 3'],
    [
      'cluster.settings.client.deadlineMs',
      120_000,
      'cluster.settings.client.deadlineMs: found 120000; accepted: less than cluster.settings.metadata.orphans.graceMs, 120000',
    ],
    [
      'cluster.balancer',
      { name: 'power-of-d', options: { d: 4 } },
      'cluster.balancer.options.d: found 4; accepted: at most cluster.replication, 3',
    ],
    [
      'cluster.balancer',
      { name: 'power-of-two', options: { choices: 5 } },
      'cluster.balancer.options.choices: found 5; accepted: at most cluster.replication, 3',
    ],
    ['cluster.partitions', 48, 'cluster.partitions: found 48; accepted: a power of two up to 65536'],
    ['cluster.partitions', 131_072, 'cluster.partitions: found 131072; accepted: a power of two up to 65536'],
    ['cluster.zones', ['a', 'b', 'a'], 'cluster.zones: found a name twice in a, b, a; accepted: distinct names'],
    [
      'cluster.data.overrides',
      { 'data-66': { weight: 2 } },
      "cluster.data.overrides: found 'data-66'; accepted: data-1 to data-6, did you mean 'data-6'?",
    ],
    [
      'cluster.data.overrides',
      { 'data-1': { zone: 'z' } },
      "cluster.data.overrides.data-1.zone: found 'z'; accepted: a, b, c, did you mean 'a'?",
    ],
    ['warmup', '3s', 'warmup: found 3000 ms; accepted: less than duration, 3000 ms'],
    ['baseline', 'onyl', "baseline: found 'onyl'; accepted: only, did you mean 'only'?"],
    [
      'predictions',
      [{ figure: 'getP99', best: ['only'] }],
      /^predictions\.0\.figure: found 'getP99', which is no figure; did you mean 'getP99Ms' \(Get, p99\)\?$/,
    ],
    [
      'faults',
      [{ kind: 'crash', target: 'data-1', at: '3s' }],
      'faults.0.at: found 3000 ms; accepted: before the end, 3000 ms',
    ],
    [
      'faults',
      [{ kind: 'crash', target: 'data-1', at: 'soon' }],
      "faults.0.at: found \"soon\"; accepted: ms from 0, or a text such as '250ms', '10s', '1m'",
    ],
    [
      'faults',
      [{ kind: 'crash', target: 'data-1' }],
      "faults.0.at: missing; accepted: ms from 0, or a text such as '250ms', '10s', '1m'",
    ],
    [
      'faults',
      [{ kind: 'pause', target: 'data-1', at: 0, duration: -1 }],
      "faults.0.duration: found -1; accepted: ms from 0, or a text such as '250ms', '10s', '1m'",
    ],
    [
      'faults',
      [{ kind: 'crush', target: 'data-1', at: 1 }],
      'faults.0.kind: unknown fault kind "crush"; did you mean "crash"?',
    ],
    [
      'variants.only.defect',
      'raft-drops-prevote',
      /^variants\.only\.defect: found 'raft-drops-prevote'; accepted: .*, did you mean 'raft-drops-pre-vote'\?$/,
    ],
    [
      'variants.only.expect',
      { figures: { getP9Ms: { max: 1 } } },
      /^variants\.only\.expect\.figures: found 'getP9Ms', which is no figure; did you mean 'getP99Ms' /,
    ],
    [
      'variants.only.expect',
      { violates: ['I5', 'I6-fencin'] },
      /^variants\.only\.expect\.violates: found 'I6-fencin'; accepted: I1, .*, did you mean 'I6-fencing'\?$/,
    ],
  ])('%s = %j', (path, value, issue) => {
    const reported = complaint(path, value).replace('UserError: here.ts: ', '');
    if (typeof issue === 'string') expect(reported).toBe(issue);
    else expect(reported).toMatch(issue);
  });

  it('gives one line for each error', () => {
    const both = smallScenario({ warmup: '9s', baseline: 'none' });
    expect(complaint('cluster.writeQuorum', 4, both).split('\n')).toHaveLength(3);
  });

  it('accepts standby nodes as targets', () => {
    const base = smallScenario({ cluster: { data: { count: 6, standby: 1 } } });
    expect(complaint('cluster.data.overrides', { 'data-7': { weight: 2 } }, base)).toBe('none');
  });
});
