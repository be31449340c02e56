import { describe, expect, it } from 'vitest';
import { smallScenario, variantOf } from '../../testdata/trials.ts';

function clusterOf(set: Record<string, unknown>, name = 'coded') {
  const scenario = smallScenario({ cluster: { data: { count: 6 } }, variants: { plain: {}, coded: { set } } });
  return variantOf(scenario, name).scenario.cluster;
}

describe('cluster.code', () => {
  it.each([
    ['4 + 2', '4+2', 6, 5],
    [4, '4', 4, 2],
    [1, '1', 1, 1],
  ])('%j is %s, with N = %i and W = %i', (written, code, replication, writeQuorum) => {
    expect(clusterOf({ 'cluster.code': written })).toMatchObject({ code, replication, writeQuorum });
  });

  it('is not needed for a single copy, unless a larger quorum is written', () => {
    expect(clusterOf({ 'cluster.replication': 1 }).writeQuorum).toBe(1);
    expect(() => clusterOf({ 'cluster.replication': 1, 'cluster.writeQuorum': 2 })).toThrow('writeQuorum: found 2');
  });

  it('gives repairs k times as long, unless the scenario sets a limit', () => {
    const cluster = { data: { count: 6 }, code: '4+2' };
    const limitOf = (more: object) => variantOf(smallScenario({ cluster, ...more }), 'only').scenario.convergeWithin;
    expect([limitOf({}), limitOf({ convergeWithin: '30s' })]).toEqual([120_000, 30_000]);
  });

  it('is given to copies only where they are compared with a code', () => {
    expect(clusterOf({ 'cluster.code': '4+2' }, 'plain').code).toBe('3');
    expect(clusterOf({}, 'plain')).not.toHaveProperty('code');
  });

  it.each([
    [{ 'cluster.code': '8+3' }, 'cluster.code: found 8+3, which needs 11 data nodes; accepted: at most 6'],
    [{ 'cluster.code': '4+' }, /cluster.code: found .4\+.; accepted: a number of copies/],
    [{ 'cluster.writeQuorum': 2 }, 'cluster.writeQuorum: found 2; accepted with code 4+2: 5 to 6'],
    [{ 'cluster.writeQuorum': 4 }, 'cluster.writeQuorum: found 4; accepted with code 4+2: 5 to 6'],
    [{ 'cluster.rebalancer': 'hot-keys' }, /found hot-keys, .*accepted with code 4\+2: .*placement-target/],
  ])('refuses %j', (set, message) => {
    expect(() => clusterOf({ 'cluster.code': '4+2', ...set })).toThrow(message);
  });
});
