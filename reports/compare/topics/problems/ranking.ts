import { mean } from 'simple-statistics';
import { sumOf } from '../../../../sim/base/collections.ts';
import {
  isAbout,
  isLatency,
  type RunRecord,
  readBuiltInFigure,
  requestScopeOf,
} from '../../../../sim/record/schema.ts';
import { viewOf } from '../../../run/view.ts';
import { hasRebuiltOnSharedHosts, lacksHosts } from '../../statistics/crowding.ts';
import { findBadEnding, findLastCopy, type LastCopy, pickWorstRun } from '../../statistics/ending.ts';
import { isMetOnEverySeed } from '../../statistics/failures.ts';
import type { TimeSpan } from '../../statistics/harm/incident.ts';
import { doOnlyWritesFail } from '../../statistics/harm/outcomes.ts';
import { failedReadsIn, harmedRequests, isHarmedRequestsFigure } from '../../statistics/harmed-requests.ts';
import { type EventRow, worstLatencyOf } from '../events/rows.ts';
import { severalEventsOfLongRun } from '../events/table.ts';
import type { DecidedComparison } from '../topic.ts';
import { findLongOutage, findMeanHarm, type LongOutage, MIN_SLOW_REQUESTS } from './incident-impact.ts';

/** Data that is out of reach for less time is a matter of the requests that fail or wait meanwhile. */
const MIN_UNREADABLE_MS = 1_000;
/** Slow requests rank above failed ones from this ratio on. */
export const SLOW_PER_FAILURE = 10;
/** An outage is the reason why data cannot be read if it covers this share of that time. */
const MIN_OUTAGE_SHARE = 0.5;
/** An event is the worst time of a run if its harm reaches this share of the run's worst. */
const MIN_EVENT_SHARE = 0.9;

/** On how many seeds something happened. */
export interface SeedCount {
  readonly seeds: number;
  readonly allSeeds: number;
}

/** In a long run with several events, the one during which a problem is at its worst. */
export interface DuringEvent {
  readonly during?: EventRow;
}

/** The facts of each kind of problem. The read-back is that of the worst seed, and the rest are means. */
export interface ProblemFacts {
  'data-lost': SeedCount;
  outage: LongOutage;
  /** `ms` is 0 if only the read-back failed, as it does without metadata. */
  'data-unreadable': SeedCount & {
    readonly ms: number;
    readonly atLeast: boolean;
    readonly readBack: RunRecord['failedReadBack'];
  };
  /** Moves stop at full disks, or a disk is full for good from `fullAtMs`. `isMisfit` means that no layout has room. */
  'no-room': { readonly isSure: boolean; readonly isMisfit?: boolean; readonly fullAtMs?: number | undefined };
  'too-few-hosts': { readonly isSure: boolean };
  /** A long run counts no requests, so it gives `worstShare` instead. */
  'requests-failed': SeedCount &
    DuringEvent & {
      readonly requests: number;
      readonly worstShare?: number;
      readonly isOfWrites: boolean;
      /** Whether an objective allows these failures, or slow requests far outnumber them. They then lead no answer. */
      readonly isMinor: boolean;
    };
  'requests-slow': DuringEvent & { readonly requests: number; readonly worstShare?: number };
  'last-copy': LastCopy;
  'under-replicated': SeedCount;
}

/** Something bad that happened under a variant, whatever the scenario asks about. */
export type Problem<Kind extends keyof ProblemFacts = keyof ProblemFacts> = {
  [Each in Kind]: { readonly kind: Each } & ProblemFacts[Each];
}[Kind];

/**
 * Ranks what happened: data lost, data unreadable, no room or too few hosts, failed requests, slow requests, last
 * copies, work unfinished.
 */
export function rankProblems(variant: string, compared: DecidedComparison): Problem[] {
  const runs = compared.records.filter((record) => record.variant.name === variant);
  if (runs.length === 0) return [];
  const unreadable = findUnreadableData(runs);
  // The window of a long run is too short to measure an outage.
  const stop = areWhole(runs) ? findLongOutage(runs) : undefined;
  const outage = stop && ({ kind: 'outage', ...stop } as const);
  const slow = countSlowRequests(variant, runs, compared);
  const failed = findFailedRequests(runs, slow, compared);
  const lastCopy = findLastCopy(runs);
  return [
    findLostData(runs),
    ...(outage && unreadable && !explains(outage, unreadable) ? [unreadable, outage] : [outage, unreadable]),
    findLackOfRoom(variant, runs),
    failed?.isMinor ? undefined : failed,
    slow > 0
      ? ({
          kind: 'requests-slow',
          requests: slow,
          ...shareOfWindow(slow, runs),
          ...duringEvent('slow', variant, compared),
        } as const)
      : undefined,
    lastCopy && ({ kind: 'last-copy', ...lastCopy } as const),
    findUnfinishedRepair(runs),
    failed?.isMinor ? failed : undefined,
  ].filter((problem) => problem !== undefined);
}

/** The problem that an answer about one variant opens with. */
export function worstOf([first]: readonly Problem[]): Problem | undefined {
  return first?.kind === 'requests-failed' && first.isMinor ? undefined : first;
}

/** The requests by which clients felt the worst problem. The lines on harm, cause and place are about those. */
export function requestsOfWorst(problems: readonly Problem[]): 'failed' | 'slow' | undefined {
  const worst = worstOf(problems);
  if (worst === undefined || worst.kind === 'under-replicated' || worst.kind === 'last-copy') return undefined;
  const hasFailures = problems.some(({ kind }) => kind === 'requests-failed');
  return hasFailures && worst.kind !== 'requests-slow' ? 'failed' : 'slow';
}

/** The same for an only variant. Undefined in a comparison, whose lines are about its verdict. */
export function leadingRequests(compared: DecidedComparison): ReturnType<typeof requestsOfWorst> {
  const { variants, baseline } = compared.scorecard;
  return variants.length === 1 ? requestsOfWorst(rankProblems(baseline, compared)) : undefined;
}

/**
 * The time of an only variant's outage or missing data in one trial, if the reads that failed then are a minority of
 * its failures. The cause and place of all failures would be those of something else.
 */
export function spanOfWorst(run: RunRecord, compared: DecidedComparison): TimeSpan | undefined {
  if (compared.scorecard.variants.length > 1) return undefined;
  const span = spanOfProblem(rankProblems(run.variant.name, compared)[0], run);
  const reads = span ? failedReadsIn(run, span) : 0;
  return reads > 0 && 2 * reads < harmedRequests(run, 'availability') ? span : undefined;
}

function spanOfProblem(
  problem: Problem | undefined,
  { outage, durability, scenario }: RunRecord,
): TimeSpan | undefined {
  if (problem?.kind === 'outage') return outage && { fromMs: outage.fromMs, toMs: outage.toMs };
  if (problem?.kind !== 'data-lost' && problem?.kind !== 'data-unreadable') return undefined;
  const spans = durability.spans.filter(
    ({ level }) => level === (problem.kind === 'data-lost' ? 'lost' : 'unavailable'),
  );
  return spans[0] && { fromMs: spans[0].startMs, toMs: Math.min(scenario.durationMs, spans.at(-1)?.endMs ?? Infinity) };
}

function explains(outage: LongOutage, { ms, readBack }: Problem<'data-unreadable'>): boolean {
  return outage.atLeast || (outage.ms >= MIN_OUTAGE_SHARE * ms && readBack === undefined);
}

/** Whether the requests of these runs were counted from start to end. */
function areWhole(runs: readonly RunRecord[]): boolean {
  return runs.every((run) => viewOf(run).measured.isWhole);
}

function figureOf(run: RunRecord, name: string): number {
  return readBuiltInFigure(run, name)?.value ?? 0;
}

function countSeeds(runs: readonly RunRecord[], isHit: (run: RunRecord) => boolean): SeedCount | undefined {
  const seeds = runs.filter(isHit).length;
  return seeds === 0 ? undefined : { seeds, allSeeds: runs.length };
}

function findLackOfRoom(variant: string, runs: readonly RunRecord[]): Problem | undefined {
  const worst = pickWorstRun(runs, [variant]);
  const { kind, isSure = false } = (worst && findBadEnding(worst, runs)) ?? {};
  if (worst && kind === 'full') return { kind: 'no-room', isSure, fullAtMs: viewOf(worst).fill.firstFull?.atMs };
  if (kind === 'misfit' || kind === 'misplaced') return { kind: 'no-room', isSure, isMisfit: kind === 'misfit' };
  const fills = runs.map((run) => viewOf(run).fill);
  const held = fills.filter(({ isHeld }) => isHeld).length;
  if (held > 0)
    return { kind: 'no-room', isSure: held === runs.length, isMisfit: !fills.some((each) => each.hasOtherRoom) };
  return runs.some(lacksHosts) ? { kind: 'too-few-hosts', isSure: runs.every(lacksHosts) } : undefined;
}

/** Names no event if clients fare worse at a calm time, such as a peak of the traffic. */
function duringEvent(requests: 'slow' | 'failed', variant: string, compared: DecidedComparison): DuringEvent {
  const { rows = [], latencies = [], seed = null } = severalEventsOfLongRun(variant, compared) ?? {};
  const [latency = ''] = latencies;
  const run = compared.records.find((each) => each.variant.name === variant && (seed ?? each.seed) === each.seed);
  const harmOf =
    requests === 'slow'
      ? (row: EventRow) => worstLatencyOf(row, latency)
      : (row: EventRow) => 1 - row.worstAvailability;
  const [during] = rows.toSorted((a, b) => harmOf(b) - harmOf(a));
  if (run === undefined || during === undefined || (rows.length === 1 && during.times === 1)) return {};
  const worst = requests === 'slow' ? figureOf(run, latency) : 1 - figureOf(run, 'worstAvailability');
  return harmOf(during) > 0 && harmOf(during) >= MIN_EVENT_SHARE * worst ? { during } : {};
}

function shareOfWindow(requests: number, runs: readonly RunRecord[]): { worstShare?: number } {
  const sentIn = ({ operations }: RunRecord) => operations.find(({ op }) => op === 'all')?.requests ?? requests;
  return areWhole(runs) ? {} : { worstShare: Math.min(1, requests / mean(runs.map(sentIn))) };
}

function findLostData(runs: readonly RunRecord[]): Problem | undefined {
  const seeds = countSeeds(runs, (run) => figureOf(run, 'lostPartitions') > 0);
  return seeds && { kind: 'data-lost', ...seeds };
}

function findUnreadableData(runs: readonly RunRecord[]): Problem<'data-unreadable'> | undefined {
  const times = runs.map(timeUnavailable);
  const seeds = countSeeds(runs, (run) => {
    const { ms, atLeast } = timeUnavailable(run);
    return run.failedReadBack !== undefined || ms >= MIN_UNREADABLE_MS || (atLeast && ms > 0);
  });
  return (
    seeds && {
      kind: 'data-unreadable',
      ...seeds,
      ms: mean(times.map(({ ms }) => ms)),
      atLeast: times.some(({ atLeast }) => atLeast),
      readBack: runs.flatMap((run) => run.failedReadBack ?? []).sort((a, b) => b.unread - a.unread)[0],
    }
  );
}

/** The figure stops counting with the traffic. If the data returned later, the spans have the whole time. */
function timeUnavailable(run: RunRecord): { readonly ms: number; readonly atLeast: boolean } {
  const inTrafficMs = 1_000 * figureOf(run, 'unavailableSeconds');
  if (!readBuiltInFigure(run, 'unavailableSeconds')?.atLeast) return { ms: inTrafficMs, atLeast: false };
  const spans = run.durability.spans.filter(({ level }) => level === 'unavailable');
  const ms = sumOf(spans, ({ startMs, endMs }) => (endMs ?? Infinity) - startMs);
  return ms >= inTrafficMs && ms < Infinity ? { ms, atLeast: false } : { ms: inTrafficMs, atLeast: true };
}

function findFailedRequests(
  runs: readonly RunRecord[],
  slow: number,
  compared: DecidedComparison,
): Problem<'requests-failed'> | undefined {
  const countIn = (run: RunRecord) => harmedRequests(run, 'availability');
  const shareIn = (run: RunRecord) => 1 - (readBuiltInFigure(run, 'worstAvailability')?.value ?? 1);
  const seeds = countSeeds(runs, (run) => (areWhole(runs) ? countIn(run) : shareIn(run)) > 0);
  const requests = mean(runs.map(countIn));
  const isOutnumbered = requests > 0 && slow >= SLOW_PER_FAILURE * requests;
  return (
    seeds && {
      kind: 'requests-failed',
      ...seeds,
      requests,
      ...(runs[0] &&
        !areWhole(runs) && {
          worstShare: mean(runs.map(shareIn)),
          ...duringEvent('failed', runs[0].variant.name, compared),
        }),
      isOfWrites: doOnlyWritesFail(runs),
      isMinor: isOutnumbered || areFailuresAllowed(runs, compared),
    }
  );
}

/** Whether each load with failures has an objective that limits them, and all such objectives are met. */
function areFailuresAllowed(runs: readonly RunRecord[], { scorecard }: DecidedComparison): boolean {
  const limits = scorecard.slos
    .filter(({ variant }) => variant === runs[0]?.variant.name)
    .filter(({ figure }) => isAbout(figure, 'losses') || isHarmedRequestsFigure(figure));
  const loads = limits.map(({ figure }) => requestScopeOf(figure).load);
  const failing = runs
    .flatMap(({ sent }) => sent?.groups ?? [])
    .filter(({ before, after }) => before.lost + after.lost);
  const isCovered = loads.includes('') || (failing.length > 0 && failing.every(({ load }) => loads.includes(load)));
  return isCovered && limits.every(isMetOnEverySeed);
}

/** The slow requests of the incident, or else those that miss an objective. 0 if met objectives allow them all. */
function countSlowRequests(variant: string, runs: readonly RunRecord[], compared: DecidedComparison): number {
  const objectives = compared.scorecard.slos.filter(
    (slo) => slo.variant === variant && (isLatency(slo.figure) || isHarmedRequestsFigure(slo.figure)),
  );
  const missed = objectives.filter(({ failedSeeds }) => failedSeeds.length > 0);
  const overLimit = Math.max(0, ...missed.map(({ figure }) => mean(runs.map((run) => harmedRequests(run, figure)))));
  const { slow = 0, slowWithoutLimit = 0 } = findMeanHarm(variant, compared) ?? {};
  if (missed.length > 0) return 2 * slow >= overLimit ? slow : Math.round(overLimit);
  return (objectives.length > 0 ? slowWithoutLimit : slow) >= MIN_SLOW_REQUESTS ? slow : 0;
}

function findUnfinishedRepair(runs: readonly RunRecord[]): Problem | undefined {
  const lacksCopy = ({ durability: { spans } }: RunRecord) =>
    spans.some(({ level, endMs }) => level === 'under-replicated' && endMs === null);
  // The answer of a long run says so itself.
  const seeds = countSeeds(runs, (run) => lacksCopy(run) || (areWhole(runs) && hasRebuiltOnSharedHosts(run)));
  return seeds && { kind: 'under-replicated', ...seeds };
}
