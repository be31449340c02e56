import { mean } from 'simple-statistics';
import { formatPercent } from '../../../../reports/answer/format.ts';
import { describeBlocker } from '../../../../reports/compare/answer.ts';
import { UserError } from '../../../base/errors.ts';
import { defaultBackfillSpeed } from '../../../experiment/cluster/imported-system.ts';
import { LongRun } from '../../../experiment/long-run/long-run.ts';
import { longRunInput } from '../../../experiment/long-run/long-trial.ts';
import { buildLongRunRecord } from '../../../experiment/long-run/results/summary.ts';
import type { InitialClusterState } from '../../../experiment/long-run/start/start.ts';
import { DEFAULT_SEEDS } from '../../../experiment/schema/scenario-schema.ts';
import { trafficOf } from '../../../experiment/trial.ts';
import { findDomainCrowding } from '../../../record/cluster/crowding.ts';
import type { LongRunRecord, MoveBlocker } from '../../../record/schema.ts';
import { domainTree } from '../../../topology/domains.ts';
import type { Topology } from '../../../topology/read.ts';
import { limitOn, SYSTEMS, type System } from '../../../topology/systems.ts';
import { missingRoom } from '../by-rule/missing-room.ts';
import type { LatencyScene } from '../latency.ts';
import { countDomains, isDraining, resolveChanges } from '../listed-changes.ts';
import { type OnStage, type Rates, ratesOf, throttledProgress, type WhatIfQuestion } from '../question.ts';
import {
  countNotices,
  type DiskFill,
  type Duration,
  fitOf,
  type Health,
  type PlacementFailure,
  type ShardMove,
  type WhatIf,
} from '../result.ts';
import { withFullestFirst } from './fullest-first.ts';
import { longTrial } from './scenario.ts';

/**
 * A larger cluster is slow to simulate and its fullest disk varies little, so it gets more seeds only when that disk is
 * near the limit.
 */
const MAX_DISKS_ON_ALL_SEEDS = 200;
const NEAR_LIMIT_PERCENT = 5;

export type ListingRuns = Awaited<ReturnType<typeof playListing>>;

/**
 * Simulates the changes as long runs. The layout of partitions is random, so the worst seed's outcome is reported.
 * @throws UserError
 */
export async function playListing(
  topology: Topology,
  question: WhatIfQuestion,
  root: string,
  onStage: OnStage,
  maxSeeds = DEFAULT_SEEDS,
) {
  const changes = resolveChanges(topology.devices, question, { state: topology.state });
  const rates = listingRates(topology, question);
  const play = async (pace: 'fast' | 'slow', seed: number) => {
    const stage = `moving the data at the ${pace} rate, seed ${seed}`;
    await onStage(stage);
    const trial = { ...longTrial(topology, changes, question, rates[pace], root), seed };
    const input = longRunInput(trial, await trafficOf(root, trial.variant, seed));
    const run = new LongRun({ ...input, start: withBalanceGoal(input.start, question) }).play(
      throttledProgress(stage, onStage),
    );
    const summary = buildLongRunRecord(run, input);
    const outcome = outcomeOf(run, summary, topology, changes, question);
    return { seed, run, outcome, duration: durationOf(run, summary, rates[pace]) };
  };
  const { worst, seeds, times, outcomes } = await findWorstSeed(topology, maxSeeds, (seed) => play('fast', seed));
  const { seed, run, outcome, duration: fast } = worst;
  const { name: system, avoidsFullDisks } = topology.system;
  const { replication, writeQuorum, dataShards } = run.start.settings;
  // The data moved is a mean over the seeds, like the duration, so that the two figures are consistent.
  const meanMoved = (field: 'bytesToMove' | 'shardsToMove') =>
    outcome.unfinished ? outcome[field] : Math.round(mean(outcomes.map((each) => each[field])));
  const moved = { bytesToMove: meanMoved('bytesToMove'), shardsToMove: meanMoved('shardsToMove') };
  return {
    outcome: {
      ...outcome,
      ...moved,
      pools: outcome.pools.map((pool) => ({ ...pool, ...moved })),
      listing: { system, limitName: fillLimitOf(run, topology).name, avoidsFullDisks, seeds },
    },
    /** The disks with their final weights, in the order of `outcome.disks`. */
    devices: changes.reweighted,
    copies: replication,
    /** The write quorum of replicated data; undefined for an erasure code. */
    writeQuorum: dataShards === 1 ? writeQuorum : undefined,
    async durations() {
      const isOneRate = fast.diskBytesPerS === rates.slow.diskBytesPerS;
      const slow = isOneRate ? fast : (await play('slow', seed)).duration;
      // Times are scaled to the mean of the seeds, as in a comparison. A run that got stuck keeps its own time.
      const scale = outcome.unfinished ? 1 : mean(times) / fast.ms;
      return { fast: { ...fast, ms: scale * fast.ms }, slow: { ...slow, ms: scale * slow.ms } };
    },
    bytesMissingIn: (roomShare: number) => missingByDomain(outcome.disks, changes, run, topology, roomShare),
    scene: () => latencySceneOf(run),
  };
}

/** The rates that the user gave, or else those that are usual for the store. */
export function listingRates(topology: Topology, question: WhatIfQuestion) {
  const usual = defaultBackfillSpeed(topology.system, isDraining(topology, question));
  return ratesOf(question.backfillRate ? question : { ...usual, ...question });
}

/** Runs seeds for as long as another one could change the answer, and keeps only the worst seed's run in memory. */
async function findWorstSeed<Run extends { readonly outcome: Outcome; readonly duration: Duration }>(
  topology: Topology,
  maxSeeds: number,
  play: (seed: number) => Promise<Run>,
) {
  const needsMoreSeeds = ({ fits, fullest, limitPercent }: Outcome) =>
    topology.devices.length <= MAX_DISKS_ON_ALL_SEEDS ||
    (fits === true && fullest.percent > limitPercent - NEAR_LIMIT_PERCENT);
  let seeds = 1;
  let worst = await play(seeds);
  const times = [worst.duration.ms];
  const outcomes = [worst.outcome];
  while (seeds < maxSeeds && needsMoreSeeds(worst.outcome)) {
    const next = await play(++seeds);
    times.push(next.duration.ms);
    outcomes.push(next.outcome);
    if ((compareByHarm(next.outcome, worst.outcome) || next.duration.ms - worst.duration.ms) > 0) worst = next;
  }
  return { worst, seeds, times, outcomes };
}

type Outcome = Omit<WhatIf, 'duration'>;
type Changes = ReturnType<typeof resolveChanges>;

function compareByHarm(a: Outcome, b: Outcome): number {
  const stuck = Number(a.unfinished !== undefined) - Number(b.unfinished !== undefined);
  return a.health.lost - b.health.lost || stuck || a.fullest.percent - b.fullest.percent;
}

/**
 * The fill limit of the storage system. evenkeel's own store has a separate limit for repairs, which may use a reserve.
 */
function fillLimitOf({ start, copies }: LongRun, { system }: Topology): System['limit'] {
  if (system.name !== SYSTEMS.evenkeel.name) return system.limit;
  const setting = copies.repairedBytes > 0 ? 'repair' : 'noBackfill';
  return { fill: start.settings.capacity[setting], name: `capacity.${setting}` };
}

function poolLabel({ metadata: { state } }: LongRun): string {
  return `all data, as ${state.code.name}${state.code.striped ? '' : ' copies'}`;
}

function outcomeOf(
  run: LongRun,
  summary: LongRunRecord,
  topology: Topology,
  changes: Changes,
  question: WhatIfQuestion,
): Outcome {
  const { obstacle, restsShort, leftBytes, crowded, assumed } = summary;
  const blocker = restsShort === undefined ? obstacle : ({ kind: 'planner', why: restsShort } as const);
  const bytesToMove = Math.round(run.copies.writtenBytes);
  const totals = { shardsToMove: Math.round(bytesToMove / assumed.replicaBytes), bytesToMove };
  const disks = fillsOf(run, summary, changes.remaining, fillLimitOf(run, topology));
  const isEstimate = topology.system.name !== SYSTEMS.evenkeel.name;
  const refusal = isEstimate ? tooFewHosts(run, topology, question) : undefined;
  const health = healthOf(run, changes, summary, refusal);
  const played = fitOf(disks, health);
  const bytesMissing = missingByDomain(disks, changes, run, topology);
  const fit = bytesMissing > played.bytesMissing ? { ...played, fits: false, bytesMissing } : played;
  // A long run wants new disks to get most of their share, but reaching the `--balance` goal is enough here.
  const meetsGoal = typeof question.balance === 'number' && fit.fullest.percent <= 100 * question.balance;
  const isDone = meetsGoal && fit.fits && blocker?.kind === 'planner';
  return {
    placement: 'evenkeel',
    ...(isEstimate && { isEstimate }),
    ...(refusal && { refusal }),
    ...totals,
    ...fit,
    ...(assumed.listing?.isRoomAssumed && fit.fits && { fits: null }),
    ...(blocker &&
      !isDone && { fits: false, unfinished: { leftBytes, why: explainBlocker(blocker, summary, fit, question) } }),
    pools: [{ name: poolLabel(run), ...totals }],
    health,
    plan: null,
    hasRealSizes: false,
    notices: [
      ...findDomainCrowding(run.observed.firstMap, run.metadata.state.map)
        .flatMap(({ level, partitions }) =>
          countNotices('crowded-domain', 'decisive', level === 'host' ? 0 : partitions),
        )
        .slice(0, 1),
      ...countNotices('crowded', 'decisive', refusal ? 0 : crowded),
      ...countNotices('unmatched', 'decisive', assumed.unmatched.length),
    ],
    disks,
    moves: movesOf(run),
  };
}

/** evenkeel's store would put two copies on one host, which is no answer for a store that keeps them apart. */
function tooFewHosts({ start }: LongRun, topology: Topology, question: WhatIfQuestion): PlacementFailure | undefined {
  const needed = start.settings.replication;
  const { listed, remaining } = countDomains('host', topology, question);
  return listed >= needed && remaining < needed ? { tooFew: 'hosts', found: remaining, needed } : undefined;
}

type Fit = ReturnType<typeof fitOf>;

/**
 * Counts the room in each failure domain. A run alone would miss a shortage, since evenkeel's store crowds a domain
 * before it overfills a disk.
 */
function missingByDomain(
  disks: readonly DiskFill[],
  { devices }: Changes,
  { start }: LongRun,
  { system }: Topology,
  roomShare?: number,
): number {
  if (system.name === SYSTEMS.evenkeel.name) return 0;
  const { partitions, replication: shards } = start.settings;
  const placed = devices.flatMap((device, i) => (disks[i] ? { ...device, ...disks[i] } : []));
  const bytes = partitions * shards * start.sizes.meanBytes;
  const inService = placed.filter(({ isIn }) => isIn);
  return missingRoom(domainTree(inService, system.levels, shards), { bytes, isByRule: false }, roomShare);
}

function withBalanceGoal(start: InitialClusterState, { balance, reweight }: WhatIfQuestion): InitialClusterState {
  if (balance === undefined) return start;
  if (reweight)
    throw new UserError('--balance: on a listing it goes by fill alone, so it cannot be combined with --reweight');
  return withFullestFirst(start, balance === true ? 0 : 100 * balance);
}

function explainBlocker(blocker: MoveBlocker, summary: LongRunRecord, fit: Fit, { balance }: WhatIfQuestion): string {
  if (blocker.kind !== 'space') return describeBlocker(blocker, summary.assumed);
  const { neededFill } = blocker;
  const limit = fit.limitPercent / 100;
  const advice = neededFill < limit && fit.bytesMissing === 0 && !balance ? ': try --balance' : '';
  const mean = formatPercent(neededFill, 3);
  return `The rest does not fit below ${formatPercent(limit)}; the mean would be ${mean}${advice}`;
}

function durationOf({ horizon }: LongRun, { bounds }: LongRunRecord, rates: Rates): Duration {
  const bound = bounds.find(({ where }) => where !== '');
  const bottleneck = bound && ({ name: bound.where, kind: bound.by === 'link' ? 'link' : 'disk' } as const);
  return { ...rates, ms: horizon.lastChangeMs, bottleneck: bottleneck ?? null };
}

function fillsOf(
  { start }: LongRun,
  { disks }: LongRunRecord,
  remaining: ReadonlySet<string>,
  limit: System['limit'],
): readonly DiskFill[] {
  const byId = new Map(start.disks.map((disk) => [disk.id, disk]));
  return disks.map(({ id, name, host, before, after }) => {
    const { spec: { capacityBytes } = { capacityBytes: 0 }, otherBytes = 0 } = byId.get(id) ?? {};
    return {
      name,
      host,
      group: '',
      capacityBytes,
      isIn: remaining.has(id),
      percentBefore: 100 * (before ?? 0),
      percent: 100 * (after ?? 0),
      limitPercent: 100 * limitOn(limit, capacityBytes),
      ...(otherBytes > 0 && { otherPercent: (100 * otherBytes) / capacityBytes }),
    };
  });
}

function healthOf(
  { start, metadata: { state } }: LongRun,
  { lost, remaining }: Changes,
  { obstacle }: LongRunRecord,
  refusal: PlacementFailure | undefined,
): Health {
  const { dataShards, replication, writeQuorum } = start.settings;
  const alive = state.partitions
    .map(({ number, replicas }) => ({
      replicas,
      left: start.owners[number]?.filter((id) => !lost.has(id)).length ?? 0,
    }))
    .filter(({ left }) => left >= dataShards);
  // A shard that waits for room has a place, as in Ceph's mapping.
  const stranded =
    obstacle?.kind === 'space' ? [] : alive.filter(({ replicas }) => replicas.some((id) => !remaining.has(id)));
  return {
    degraded: alive.filter(({ left }) => left < replication).length,
    inactive: alive.filter(({ left }) => left < writeQuorum).length,
    lost: state.partitions.length - alive.length,
    unplaced: (refusal ? alive : stranded).length,
  };
}

/** Lists the moved shards by comparing owners position by position, so a shard that moved twice is listed once. */
function movesOf({ start, metadata: { state } }: LongRun): readonly ShardMove[] {
  const names = new Map(start.disks.map(({ id, name }) => [id, name]));
  return state.partitions.flatMap(({ number, replicas }) =>
    replicas.flatMap((id, position) => {
      const old = start.owners[number]?.[position] ?? id;
      const from = names.get(old) ?? null;
      const to = names.get(id) ?? id;
      return old === id ? [] : { partition: String(number), from, to, bytes: start.sizes.meanBytes };
    }),
  );
}

function latencySceneOf(run: LongRun): LatencyScene | undefined {
  const { observed, metadata } = run;
  const during = observed.moments.busiest?.snapshot();
  const { owners, disks } = run.start;
  const hosts = disks.map(({ host }) => host);
  const before = { owners, down: [], transfers: [] };
  return during && { pool: poolLabel(run), code: metadata.state.code.name, hosts, before, during };
}
