import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Balancer, BalancerContext } from '../../algorithms/balancers/balancer.ts';
import type { PlacementNode } from '../../algorithms/placements/placement.ts';
import { createPlacement } from '../../algorithms/placements/registry.ts';
import type { PlannedMove, Rebalancer, RebalanceView } from '../../algorithms/rebalancers/rebalancer.ts';
import { MOVE_RULES } from '../../store/metadata/moves/verdict.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { guardedRebalancer } from '../custom/guarded-rebalancer.ts';
import type { Family, ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';
import type { Trial } from '../trial-input.ts';
import { replayUntil } from './moment.ts';

const ABOUT = { name: 'spy', summary: '', source: '', complexity: '', weakness: '', options: z.strictObject({}) };

/** A seventh node joins at 1 s. */
function growing(cluster: object, changes: Partial<ScenarioInput> = {}): Trial {
  const scenario = smallScenario({
    cluster: {
      zones: ['a'],
      data: { count: 6, standby: 1 },
      partitions: 16,
      settings: { metadata: { settleMs: 200 } },
      ...cluster,
    },
    traffic: { rate: 30, keys: { count: 100 }, sizes: { kind: 'fixed', bytes: '8KiB' }, mix: { get: 1 } },
    faults: [{ kind: 'add-nodes', target: ['data-7'], at: '1s' }],
    fill: 'bulk',
    ...changes,
  });
  return trialOf(variantOf(scenario, 'only'), 7);
}

const planning = (plan: Rebalancer['plan']) => ({
  rebalancer: guardedRebalancer({ ...ABOUT, create: () => ({ plan }) }),
});

const momentOf = async (trial: Trial, atMs: number, family: Family = 'rebalancer') =>
  (await replayUntil(trial, { atMs, family, toEnd: false })).moment;

/** A rebalancer that moves every partition to data-1. */
const hoarding = ({ partitions }: RebalanceView) =>
  partitions
    .filter(({ replicas }) => !replicas.includes('data-1'))
    .map(
      ({ number, replicas: [from = ''] }): PlannedMove => ({
        partition: number,
        from,
        to: 'data-1',
        cause: 'load',
        why: '',
      }),
    );

describe('a replay', () => {
  it.each([
    { balancer: 'prequal', placement: 'crush', rebalancer: 'greedy-exceptions' },
    { balancer: 'primary-first', placement: 'directory', rebalancer: 'leaseholders', metadata: { count: 3 } },
    { balancer: 'c3', code: '2+1', layout: 'fixed' },
  ])('changes no fingerprint: %j', async (cluster) => {
    const trial = growing(cluster);
    const { fingerprint, moment } = await replayUntil(trial, { atMs: 2_000, family: 'balancer', toEnd: true });
    expect(fingerprint).toBe((await runTrial(trial)).fingerprint);
    expect(moment.placement?.nodes).toHaveLength(7);
  });

  it('shows the view that the rebalancer last saw, on the clock of the report', async () => {
    const seen: RebalanceView[] = [];
    const plan = (view: RebalanceView) => {
      seen.push(structuredClone(view));
      return hoarding(view);
    };
    const trial = growing(planning(plan), { faults: [{ kind: 'ask-plan', at: '2s' }] });
    const record = await runTrial(trial);
    const last = seen.findLast(({ reportMs = Infinity }) => reportMs <= 1_900);
    const { rebalancer } = await momentOf(trial, 1_900);
    expect(rebalancer).toMatchObject({ view: last, atMs: last?.reportMs, isDryRun: false });
    const count = rebalancer?.moves.length ?? 0;
    expect(rebalancer?.moves.map(({ verdict }) => verdict)).toMatchObject(
      Array(count).fill({ rule: MOVE_RULES.fullest }),
    );
    // A dozen plans have repeated the same moves.
    expect(record.figures['refusedMoves']?.value).toBe(count);
    expect(record.refusals).toEqual([
      { rule: MOVE_RULES.fullest, count, firstAtMs: Math.ceil(seen[0]?.reportMs ?? -1) },
    ]);
    expect((await momentOf(trial, 2_000)).rebalancer).toMatchObject({ isDryRun: true, view: { reportMs: 2_000 } });
  });

  it.each([
    ['an ordinary trial', {}],
    ['a long run', { stored: '10GiB' }],
  ])('calls those moves started that the record of %s has', async (_name, cluster) => {
    const trial = growing(cluster);
    const record = await runTrial(trial);
    const begun = record.decisions.entries.filter(({ by, chose }) => by === 'rebalance' && chose.includes('→'));
    const atMs = (begun[0]?.atMs ?? 0) + 1;
    const { moment, fingerprint } = await replayUntil(trial, { atMs, family: 'rebalancer', toEnd: true });
    const started = moment.rebalancer?.moves.filter(({ verdict }) => verdict.kind === 'started') ?? [];
    expect(started.map(({ partition, from, to }) => `partition ${partition} ${from} → ${to}`)).toEqual(
      begun.filter((each) => each.atMs <= atMs).map(({ subject, chose }) => `${subject} ${chose}`),
    );
    expect(started.length).toBeGreaterThan(0);
    expect(moment.rebalancer?.moves.at(-1)?.verdict).toEqual({ kind: 'waits', why: 'too many transfers are open' });
    expect([fingerprint, 'longRun' in record]).toEqual([record.fingerprint, 'stored' in cluster]);
  });

  it('follows the second playing of a long run that the latency limit slows', async () => {
    const settings = { metadata: { settleMs: 200, transfers: { clientP99LimitMs: 1 } } };
    const traffic = { rate: 150, keys: { count: 100 }, mix: { get: 1 } };
    const trial = growing({ stored: '10GiB', gateways: { count: 1 }, settings }, { traffic, duration: '8s' });
    const { longRun } = await runTrial(trial);
    const atMs = 1.5 * (longRun?.throttled?.unthrottledEndMs ?? Infinity);
    expect(longRun?.endMs).toBeGreaterThan(atMs);
    const { end, rebalancer } = await momentOf(trial, atMs);
    expect(end).toBeNull();
    expect(rebalancer?.view.partitions.some(({ joining }) => joining.length > 0)).toBe(true);
  });

  it('shows the last pick, and the ids that a placement really gets on this seed', async () => {
    const picks: { atMs: number; picked: string; request: object }[] = [];
    let given: readonly PlacementNode[] = [];
    const balancer = ({ reportMs }: BalancerContext): Balancer => ({
      update() {},
      onDone() {},
      pick(eligible, { key }) {
        const picked = eligible.reduce((_, last) => last);
        picks.push({ atMs: reportMs?.() ?? -1, picked: picked.id, request: { key } });
        return picked;
      },
    });
    const placement = (nodes: readonly PlacementNode[]) => {
      given = nodes;
      return createPlacement('ring', {}, nodes);
    };
    const trial = growing({ balancer: { ...ABOUT, create: balancer }, placement: { ...ABOUT, create: placement } });
    await runTrial(trial);
    const expected = { balancer: picks.findLast(({ atMs }) => atMs <= 2_500), placement: { nodes: given } };
    expect(given[0]?.id).not.toBe('data-1');
    expect(await momentOf(trial, 2_500, 'balancer')).toMatchObject(expected);
  });

  it('shows the input of a call that fails, and is not disturbed by a later one', async () => {
    const trial = growing(
      planning(({ nodes }) => {
        if (nodes.length > 6) throw new Error('too many');
        return [];
      }),
    );
    const failure = 'rebalancer "spy": plan threw: too many';
    expect(await momentOf(trial, 3_000)).toMatchObject({
      end: { failure },
      rebalancer: { failure, view: { nodes: { length: 7 } } },
    });
    expect(await momentOf(trial, 900)).toMatchObject({ end: null, rebalancer: { view: { nodes: { length: 6 } } } });
  });

  it('refuses a time after the end, and an algorithm that does not repeat itself', async () => {
    await expect(momentOf(growing({}), 60_000)).rejects.toThrow(/^--at: found 60 s; accepted: up to 3/);
    let calls = 0;
    const once = planning((view) => (calls++ > 0 ? [] : hoarding(view).map((move) => ({ ...move, cause: 'drain' }))));
    await expect(momentOf(growing(once), 900)).rejects.toThrow('took another course');
  });
});
