import { sum } from 'simple-statistics';
import type { Buckets } from './buckets.ts';
import type { Measured } from './figures.ts';
import type { AtLeast } from './recovery.ts';
import { roundTime } from './round.ts';
import type { MoveCause } from './schema.ts';

/** Imbalance counts as undisturbed up to this share above its level before the first fault; the HDFS balancer, too, leaves 10 %. */
const BAND = 0.1;

/** Share of the added imbalance that must be removed: a rebalancer that merely stops has not balanced anything. */
const EVENED = 0.5;

const MEMBERSHIP_CHANGES = ['add-nodes', 'drain', 'set-weight'];

export type BalanceInput = Pick<
  Measured,
  | 'imbalance'
  | 'ledger'
  | 'movedBytes'
  | 'durability'
  | 'faults'
  | 'buckets'
  | 'durationMs'
  | 'migrating'
  | 'hasMovesLeft'
  | 'hasStoppedShort'
  | 'isReweighted'
  | 'ownedPeakToMean'
>;

/** From a fault until balance. */
interface Span {
  readonly startMs: number;
  readonly endMs: number;
  /** Balance was not reached by `endMs`. */
  readonly isOpen?: true;
}

/**
 * Longest time in ms from a join, a drain or another fault until the last bytes that moved after it have arrived; a
 * fault before or during these moves extends the time. A lower bound if a move, repair, join or drain is unfinished at
 * the end of the traffic, or if stored bytes are still as uneven as the faults left them. 0 if nothing had to move;
 * null without faults, or if nothing was stored before.
 */
export function timeToBalanceMs(run: BalanceInput): number | AtLeast | null {
  return measure(run, lengthOf);
}

/** The part of the time to balance in which a transfer was open. */
export function balanceCopyingMs(run: BalanceInput): number | AtLeast | null {
  return measure(run, (span) => copyingMs(run, span));
}

/** The rest of it: for a node to be replaced, for the membership to settle, or between waves of moves. */
export function balanceWaitingMs(run: BalanceInput): number | AtLeast | null {
  return measure(run, (span) => lengthOf(span) - copyingMs(run, span));
}

function measure(run: BalanceInput, ms: (span: Span) => number): number | AtLeast | null {
  const span = longestSpan(run);
  if (span === null) return null;
  return span.isOpen ? { atLeast: ms(span) } : ms(span);
}

function lengthOf({ startMs, endMs }: Span): number {
  return endMs - startMs;
}

function longer(a: Span, b: Span): Span {
  return lengthOf(b) > lengthOf(a) ? b : a;
}

function copyingMs({ ledger, buckets }: BalanceInput, span: Span): number {
  const listed = ledger.entries.filter(({ bytes }) => bytes > 0);
  // The ledger lists only its first transfers. The buckets in which bytes arrived stand for the others.
  const arrived = ledger.omitted === 0 ? [] : arrivals(Object.values(ledger.movedBytes), buckets);
  const others = arrived.flatMap((has, i) =>
    has ? { startMs: buckets.startMs(i), endMs: buckets.startMs(i + 1) } : [],
  );
  let totalMs = 0;
  let countedToMs = span.startMs;
  for (const { startMs, endMs } of [...listed, ...others].sort((a, b) => a.startMs - b.startMs)) {
    const toMs = Math.min(endMs ?? span.endMs, span.endMs);
    totalMs += Math.max(0, toMs - Math.max(startMs, countedToMs));
    countedToMs = Math.max(countedToMs, toMs);
  }
  return totalMs;
}

function longestSpan(run: BalanceInput): Span | null {
  const { imbalance, buckets, durationMs } = run;
  const starts = run.faults.map(({ startMs }) => startMs).filter((startMs) => startMs < durationMs);
  starts.sort((a, b) => a - b);
  const firstMs = starts[0];
  if (firstMs === undefined) return null;
  const firstBucket = buckets.at(firstMs);
  const usual = imbalance.storedPeakToMean.slice(0, firstBucket).findLast((level) => level !== null);
  if (typeof usual !== 'number') return null;

  const arrived = arrivals(Object.values(run.ledger.movedBytes), buckets);
  let longest: Span = { startMs: firstMs, endMs: firstMs };
  let sinceMs = firstMs;
  let moving = false;
  for (const [i, startMs] of starts.entries()) {
    if (!moving) sinceMs = startMs;
    const from = buckets.at(startMs);
    const next = starts[i + 1];
    const to = next === undefined ? buckets.count : buckets.at(next);
    const last = arrived.slice(from, to).lastIndexOf(true);
    if (last >= 0) longest = longer(longest, { startMs: sinceMs, endMs: buckets.startMs(from + last + 1) });
    if (to > from) moving = last >= 0 && (from + last + 1 === to || run.migrating[to - 1] === true);
    moving ||= next !== undefined && (awaitsRepair(run, sinceMs, next) || awaitsMigration(run, to));
  }
  const openSince = (startMs: number): Span => ({ ...longer(longest, { startMs, endMs: durationMs }), isOpen: true });
  if (run.hasStoppedShort) {
    const change = run.faults.findLast(({ kind }) => MEMBERSHIP_CHANGES.includes(kind));
    return openSince(Math.min(sinceMs, change?.startMs ?? sinceMs));
  }
  if (outlastsTraffic(run) || nextRepairMs(run, durationMs) !== undefined) return openSince(sinceMs);
  // The run ended before it was known whether a repair would follow.
  if (lossAt(run, durationMs)?.endMs === null) return { ...longest, isOpen: true };
  const levels = imbalance.storedPeakToMean.map((level) => level ?? usual);
  const most = levels.slice(firstBucket).reduce((a, b) => Math.max(a, b), usual);
  const limit = Math.max(usual * (1 + BAND), most - EVENED * (most - usual));
  // Disks that are cleaned up after the moves hold more for a while, so the lowest imbalance since then counts.
  const restBucket = Math.max(arrived.lastIndexOf(true), buckets.at(starts.at(-1) ?? 0) + 1);
  const rest = levels.slice(Math.min(restBucket, buckets.count - 1));
  if (rest.some((level) => level <= limit)) return longest;
  // A node with less weight keeps its old copies for a while.
  if (run.isReweighted && (run.ownedPeakToMean ?? most) <= limit) return longest;
  const disturbed = levels.findLastIndex((level) => level <= usual * (1 + BAND)) + 1;
  const causeMs = starts.findLast((startMs) => buckets.at(startMs) <= disturbed) ?? firstMs;
  // A drain or a repair fills the remaining nodes of a zone. That imbalance is the result of the moves, not work that is left.
  const { drain, leave, repair } = run.ledger.movedBytes;
  const isDrain = run.faults.some(({ kind, startMs }) => kind === 'drain' && startMs === causeMs);
  const evacuated = isDrain && drain === undefined ? arrived : arrivals([drain, leave, repair], buckets);
  if (evacuated.slice(buckets.at(causeMs), disturbed + 1).includes(true)) {
    const nextMs = starts.find((startMs) => buckets.at(startMs) > evacuated.lastIndexOf(true));
    if (nextMs === undefined) return longest;
    const settled = levels[buckets.at(nextMs) - 1] ?? usual;
    if (rest.some((level) => level <= settled * (1 + BAND))) return longest;
    return openSince(nextMs);
  }
  return openSince(causeMs);
}

/** Whether bytes arrived in any of these series, bucket by bucket. */
function arrivals(series: readonly (readonly number[] | undefined)[], buckets: Buckets): boolean[] {
  return Array.from({ length: buckets.count }, (_, i) => series.some((bytes) => (bytes?.[i] ?? 0) > 0));
}

/** The loss of redundancy that began before this time and ended after it. */
function lossAt({ durability, faults }: BalanceInput, atMs: number) {
  return durability.spans.find(
    ({ level, startMs, endMs, peakPartitions }) =>
      level === 'under-replicated' &&
      startMs < roundTime(atMs) &&
      atMs < (endMs ?? Infinity) &&
      // One write can leave a replica behind without any fault.
      (peakPartitions > 1 || faults.some((fault) => roundTime(fault.startMs) === startMs)),
  );
}

/** When bytes next arrived to repair the loss at this time: the end of the traffic if they came later, undefined if none came. */
function nextRepairMs(run: BalanceInput, atMs: number): number | undefined {
  const { ledger, buckets, durationMs } = run;
  const loss = lossAt(run, atMs);
  if (loss === undefined) return undefined;
  const series = ledger.movedBytes['repair'] ?? [];
  const endMs = loss.endMs ?? Infinity;
  const next = atMs < durationMs ? arrivals([series], buckets).indexOf(true, buckets.at(atMs)) : -1;
  if (next >= 0 && next <= buckets.at(endMs)) return buckets.startMs(next);
  return endMs > durationMs && run.movedBytes(['repair']) > sum(series) ? durationMs : undefined;
}

/** Whether a fault since `sinceMs` still waited for its repair when the fault at `nextMs` began. Metadata waits before it replaces a node. */
function awaitsRepair(run: BalanceInput, sinceMs: number, nextMs: number): boolean {
  const loss = lossAt(run, nextMs);
  const repairMs = nextRepairMs(run, nextMs);
  if (loss === undefined || repairMs === undefined) return false;
  const lastEndMs = (faults: BalanceInput['faults']) => Math.max(...faults.map(({ endMs }) => endMs ?? Infinity));
  const causes = run.faults.filter(
    ({ kind, startMs }) =>
      startMs >= sinceMs && startMs < nextMs && (kind === 'crash' || roundTime(startMs) <= loss.startMs),
  );
  const endMs = lastEndMs(causes);
  const nextEndMs = lastEndMs(run.faults.filter(({ startMs }) => startMs === nextMs));
  // If they ended without a repair while the next fault went on, the repair is for that one.
  const isSuperseded = nextMs <= endMs && endMs < Math.min(repairMs, nextEndMs);
  return causes.length > 0 && !isSuperseded;
}

/** Whether a join or drain had begun before this bucket, and moved bytes in it or later. */
function awaitsMigration({ ledger, buckets, migrating }: BalanceInput, bucket: number): boolean {
  const { repair, ...moves } = ledger.movedBytes;
  const next = arrivals(Object.values(moves), buckets).indexOf(true, bucket);
  return next >= 0 && migrating[bucket - 1] === true && migrating.slice(bucket, next).every(Boolean);
}

/** Whether a move was under way when the traffic ended, or a further wave of moves was still to come. */
function outlastsTraffic({ ledger, durationMs, migrating, hasMovesLeft, isReweighted }: BalanceInput): boolean {
  // A full list lacks the last moves.
  if (hasMovesLeft || (ledger.omitted > 0 && migrating.at(-1) === true)) return true;
  const comesInWaves = (cause: MoveCause) =>
    cause === 'join' || cause === 'drain' || (cause === 'load' && (isReweighted || migrating.at(-1) === true));
  return ledger.entries.some(({ cause, bytes, outcome, startMs, endMs }) => {
    // A repair that finds every block in place has moved nothing.
    if (outcome === 'done' && bytes === 0) return false;
    return (endMs === null || endMs > durationMs) && (startMs < durationMs || comesInWaves(cause));
  });
}
