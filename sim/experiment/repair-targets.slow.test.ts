import { describe, expect, it } from 'vitest';
import { playScenario } from './long-run/testdata/runs.ts';

const SOON = { settings: { metadata: { replaceAfterMs: '4s' } } };

/**
 * The rebalancer takes copies off the nodes that the placement chose, and then a node dies. Its neighbour is down when
 * the repair begins, so some copies cannot go to the placement's choice at all.
 */
describe.each([
  ['an ordinary run', { duration: '35s', atMs: 15_000, laterMs: 3_000, cluster: SOON }],
  ['a long run', { duration: '12h', atMs: 6 * 3_600_000, laterMs: 30_000, cluster: { stored: '30%' } }],
])('a repair in %s', (_engine, { duration, atMs, laterMs, cluster }) => {
  it.each([
    ['zones', { zones: 3 }],
    ['racks', { zones: 1, racksPerZone: 3 }],
  ])('keeps the copies in different %s after a rebalancer has moved some', async (_level, domains) => {
    const record = await playScenario({
      duration,
      cluster: { data: { count: 12 }, partitions: 256, rebalancer: 'optimal', ...domains, ...cluster },
      traffic: { rate: 10, keys: { count: 1_000 } },
      faults: [
        { kind: 'crash', mode: 'machine', target: 'data-3', at: atMs },
        { kind: 'crash', target: 'data-6', at: atMs + laterMs, duration: 2 * laterMs },
      ],
    });
    const domainOf = new Map(record.nodes.map(({ id, zone, rack }) => [id, `${zone}/${rack}`]));
    const { entries } = record.longRun?.moves ?? record.ledger;
    const repairs = entries.filter(({ cause }) => cause === 'repair');
    expect(entries.filter(({ cause }) => cause === 'load').length).toBeGreaterThan(3);
    expect(repairs.length).toBeGreaterThan(10);
    expect(new Set(repairs.map(({ to }) => domainOf.get(to)))).toEqual(new Set([domainOf.get('data-3')]));
  });
});

it('takes a new host for a copy that had to share one before', async () => {
  // Each partition begins with its three copies on two hosts, so host q keeps a copy of each when data-1 dies.
  const hosts = [...'pppqqqppqqrr'];
  const overrides = Object.fromEntries(hosts.map((host, i) => [`data-${i + 1}`, { host }]));
  const record = await playScenario({
    duration: '4h',
    cluster: { zones: 1, data: { count: 6, standby: 6, overrides }, rebalancer: 'none', stored: '20%' },
    traffic: { rate: 10, keys: { count: 100 } },
    faults: [
      { kind: 'add-nodes', target: 'role:data', at: '1h' },
      { kind: 'crash', mode: 'machine', target: 'data-1', at: '2h' },
    ],
  });
  const receivers = record.longRun?.moves?.entries.map(({ to }) => overrides[to]?.host);
  expect(receivers).toContain('r');
  expect(receivers).not.toContain('q');
});
