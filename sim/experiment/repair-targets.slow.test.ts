import { describe, expect, it } from 'vitest';
import { playScenario } from './long-run/testdata/runs.ts';

/** The rebalancer has taken copies off the nodes that the placement chose, and then a node dies. */
describe.each([
  ['an ordinary run', { duration: '30s', at: '15s', cluster: { settings: { metadata: { replaceAfterMs: '2s' } } } }],
  ['a long run', { duration: '12h', at: '6h', cluster: { stored: '40%' } }],
])('a repair in %s', (_engine, { duration, at, cluster }) => {
  it.each([
    ['zones', { zones: 3 }],
    ['racks', { zones: 1, racksPerZone: 3 }],
  ])('keeps the copies in different %s after a rebalancer has moved some', async (_level, domains) => {
    const record = await playScenario({
      duration,
      cluster: { data: { count: 12 }, partitions: 256, rebalancer: 'optimal', ...domains, ...cluster },
      traffic: { rate: 10, keys: { count: 1_000 } },
      faults: [{ kind: 'crash', mode: 'machine', target: 'data-3', at }],
    });
    const domainOf = new Map(record.nodes.map(({ id, zone, rack }) => [id, `${zone}/${rack}`]));
    const moves = (record.longRun?.moves ?? record.ledger).entries;
    const repairs = moves.filter(({ cause }) => cause === 'repair');
    expect(moves.filter(({ cause }) => cause === 'load').length).toBeGreaterThan(3);
    expect(repairs.length).toBeGreaterThan(10);
    expect(new Set(repairs.map(({ to }) => domainOf.get(to)))).toEqual(new Set([domainOf.get('data-3')]));
  });
});
