import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { placements } from '../../algorithms/placements/registry.ts';
import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
import type { RunRecord } from '../../record/schema.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';

type Fault = NonNullable<ScenarioInput['faults']>[number];

const JOIN: Fault = { kind: 'add-nodes', target: 'data-7', at: '1s' };
const DRAIN: Fault = { kind: 'drain', target: 'data-5', at: '1s' };
const LOSS: Fault = { kind: 'crash', target: 'data-5', at: '1s' };
const TRANSFERS = 'cluster.settings.metadata.transfers';
const DISK_BYTES_PER_S = 150e6;
const SMALL = { duration: '5s', 'cluster.partitions': 32, 'traffic.keys.count': 100, 'traffic.sizes.bytes': 4_000 };

/** Six nodes with 1 GB each, under light load. */
function play(faults: Fault | Fault[], set: Record<string, unknown> = {}): Promise<RunRecord> {
  const scenario = smallScenario({
    fill: 'bulk',
    cluster: {
      data: { count: 6, standby: 1 },
      partitions: 64,
      settings: { metadata: { replaceAfterMs: 10_000 }, dataNode: { scrub: 'off' } },
    },
    traffic: { rate: 1, keys: { count: 500 }, sizes: { kind: 'fixed', bytes: 4e6 }, mix: { get: 1 } },
    faults: [faults].flat(),
    variants: { only: { set } },
  });
  return runTrial(trialOf(variantOf(scenario, 'only'), 1));
}

const read = ({ figures }: RunRecord, name: string) => Number(figures[name]?.value);
const totalMs = (parts: readonly { ms: number }[] = []) => sum(parts.map(({ ms }) => ms));

describe('the time of moves', () => {
  it.each([
    [JOIN, 2_000, ['settleMs']],
    [DRAIN, 2_000, ['settleMs']],
    [LOSS, 15_000, ['replaceAfterMs', 'downAfterMs']],
  ])('stays within 1.3 × its bound, and falls with a higher throttle: %j', async (fault, timersMs, timers) => {
    let slowerMs = Infinity;
    for (const bytesPerSecond of [16e6, 32e6, 128e6]) {
      const record = await play(fault, { duration: timersMs + 20_000, [TRANSFERS]: { bytesPerSecond } });
      const { waiting = [], copying, boundMs = 0 } = record.moveTime ?? {};
      const ms = read(record, 'timeToBalanceMs');
      // Zones leave one node to take all the bytes, in four transfers at a time.
      const takenBytes = Math.max(
        ...record.nodes.map(({ id }) => sum(record.ledger.flows.map(({ to, bytes }) => (to === id ? bytes : 0)))),
      );
      const leastMs = (1_000 * takenBytes) / Math.min(4 * bytesPerSecond, DISK_BYTES_PER_S);
      expect(record.workLeft).toBeUndefined();
      expect(ms).toBeLessThan(timersMs + 1.3 * leastMs);
      expect(ms).toBeLessThanOrEqual(slowerMs);
      expect(totalMs(waiting) + totalMs(copying)).toBeCloseTo(ms, 0);
      expect(waiting.filter((part) => part.ms > 500).map(({ by }) => by)).toEqual(timers);
      expect(copying?.[0]?.by).toBe(4 * bytesPerSecond > DISK_BYTES_PER_S ? 'disk' : 'perNode');
      const [step] = record.moveSteps ?? [];
      expect(Number(step?.endMs) - Number(step?.atMs)).toBeCloseTo(ms, 0);
      expect(new Set(step?.arrivals.map(({ to }) => to))).toContain(step?.limit?.where);
      expect(step?.limit?.by).toBe(copying?.[0]?.by);
      expect(boundMs / ((1_000 * takenBytes) / DISK_BYTES_PER_S)).toBeCloseTo(1, 1);
      slowerMs = ms;
    }
  });

  it.each([
    ['link', { 'cluster.network.bandwidthPerS': 50e6 }],
    ['moves', { [TRANSFERS]: { moves: 1 } }],
    ['backfillRate', { 'cluster.backfillRate': 60e6 }],
    ['round-trips', SMALL],
  ])('names %s as the limit of copying', async (limit, set) => {
    expect((await play(JOIN, { duration: '10s', ...set })).moveTime?.copying[0]?.by).toBe(limit);
  });

  it('stops with the traffic, as the time to balance does', async () => {
    const record = await play(DRAIN, { duration: '6s', [TRANSFERS]: { bytesPerSecond: 16e6 } });
    expect(record.figures['timeToBalanceMs']).toMatchObject({ value: 5_000, atLeast: true });
    expect(totalMs(record.moveTime?.waiting) + totalMs(record.moveTime?.copying)).toBeCloseTo(5_000, 0);
  });

  it.each<Fault>([
    { kind: 'wipe-disk', target: 'data-1', at: '3s', duration: '500ms' },
    { kind: 'crash', target: 'data-1', at: '3s' },
    { ...JOIN, at: '3s' },
  ])('keeps the bytes and time of a loss apart from an overlapping $kind', async (second) => {
    const { moveTime, ledger, holdings } = await play([LOSS, second], { ...SMALL, duration: '25s' });
    const own = ledger.entries.filter(({ from }) => from === 'data-5');
    const bytes = sum(own.map((entry) => entry.bytes));
    const endMs = Math.max(...own.map((entry) => Number(entry.endMs)));
    const loss = moveTime?.losses?.[0];
    expect(bytes).toBeLessThan(sum(ledger.flows.map((flow) => flow.bytes)));
    expect(loss).toMatchObject({ nodes: ['data-5'], startMs: 1_000, endMs, bytes });
    expect(totalMs(loss?.waiting) + totalMs(loss?.copying)).toBeCloseTo(endMs - 1_000, 0);
    const before = holdings?.leftBytes?.slice(
      0,
      holdings.atMs.findIndex((atMs) => atMs > 3_000),
    );
    expect([...new Set(before)]).toEqual([0, bytes]);
  });

  it('names a written hold, also if the run ends in it', async () => {
    const held = (holdMs: number) =>
      play(JOIN, {
        ...SMALL,
        duration: '15s',
        'cluster.placement': 'modulo',
        'cluster.zones': ['a'],
        'cluster.rebalancer': { name: 'placement-target', options: { holdMs } },
      });
    expect((await held(4_000)).moveTime?.waiting[0]?.by).toBe('holdMs');
    expect((await held(600_000)).workLeft?.waitsFor).toBe('holdMs');
  });

  it('blames no timer for an outage from which the node returns', async () => {
    const writes = { ...SMALL, duration: '12s', 'traffic.rate': 10, 'traffic.mix': { put: 1 } };
    const { moveTime } = await play({ ...LOSS, duration: '7s' }, writes);
    expect(moveTime?.waiting.filter(({ by }) => by !== 'plan').map(({ by }) => by)).toEqual(['outage']);
  });

  it('gives the time until a drained node is empty, though other data moves for longer', async () => {
    const record = await play(DRAIN, { ...SMALL, 'cluster.placement': 'modulo', 'cluster.zones': ['a'] });
    const ends = record.ledger.entries.flatMap(({ from, endMs }) => (from === 'data-5' ? Number(endMs) : []));
    expect(read(record, 'timeToDrainMs')).toBeCloseTo(Math.max(...ends) - 1_000, 0);
    expect(read(record, 'timeToDrainMs')).toBeLessThan(read(record, 'timeToBalanceMs'));
    const cut = await play(DRAIN, { ...SMALL, duration: '2s' });
    expect(cut.figures['timeToDrainMs']).toMatchObject({ value: 1_000, atLeast: true });
  });
});

describe('a new node', () => {
  const shareOfNewNode = ({ holdings }: RunRecord) => {
    const node = holdings?.nodes.find(({ id }) => id === 'data-7');
    return Number(node?.gainedBytes.at(-1)) / Number(node?.fairBytes.at(-1));
  };
  const IDLE: Readonly<Record<string, RegExp>> = {
    none: /never|no /,
    'weighted-move': /fewer than 10 requests/,
    'heat-split': /bytes do not count/,
    'power-of-two': /never moves old data/,
    threshold: /cluster\.stored/,
    'container-balancer': /cluster\.stored/,
  };

  it.each([...placements.keys()])('is filled under the placement %s', async (name) => {
    const record = await play(JOIN, { ...SMALL, 'cluster.zones': ['a'], 'cluster.placement': name });
    expect(record.workLeft).toBeUndefined();
    expect(shareOfNewNode(record)).toBeGreaterThan(0.5);
  });

  it.each([...rebalancers.keys()])('is filled by the rebalancer %s, or that says why not', async (name) => {
    const record = await play(JOIN, { ...SMALL, duration: '7s', 'cluster.zones': ['a'], 'cluster.rebalancer': name });
    const reason = IDLE[name];
    const why = record.decisions.entries.findLast(({ chose }) => chose === 'move nothing')?.why;
    if (reason === undefined) expect(shareOfNewNode(record), why).toBeGreaterThan(0.5);
    else expect(why).toMatch(reason);
  });

  it('does not wait for the hysteresis under goals, though most partitions have just moved', async () => {
    const join = { ...JOIN, target: ['data-7', 'data-8', 'data-9'] };
    const set = { duration: '6s', 'traffic.keys.count': 600, 'traffic.sizes.bytes': 256e3, 'cluster.data.standby': 3 };
    expect((await play(join, { ...set, 'cluster.rebalancer': 'goals' })).workLeft).toBeUndefined();
  });

  it('stays out if the placement refuses its weight, and the record says so', async () => {
    const { workLeft } = await play(JOIN, {
      ...SMALL,
      'cluster.placement': 'rendezvous',
      'cluster.data.overrides': { 'data-7': { weight: 2 } },
    });
    expect(workLeft).toMatchObject({ kind: 'stuck', why: expect.stringMatching(/data-7 cannot join.*weight/) });
  });

  it('makes the nodes that gave it data hot with compaction', async () => {
    const { hotspots } = await play(JOIN, {
      duration: '30s',
      'traffic.rate': 100,
      'traffic.keys.count': 2_000,
      'traffic.sizes.bytes': 256e3,
    });
    expect(hotspots.map(({ cause }) => cause?.kind)).toContain('compaction');
    expect(hotspots.map(({ cause }) => cause?.kind)).not.toContain('unknown');
  });
});
