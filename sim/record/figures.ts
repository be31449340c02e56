import { meanOf } from '../collections.ts';
import type { Buckets } from './buckets.ts';
import type { ReducedTimes } from './cluster/durability.ts';
import type { WholeRun } from './cluster/whole-run.ts';
import { Histogram } from './histogram.ts';
import type { LatencyTrack } from './latency-track.ts';
import { type AtLeast, timeToRecoverMs } from './recovery.ts';
import { roundGap } from './round.ts';
import { type FaultRecord, type Figure, MOVE_CAUSES, type MoveCause, type RunRecord, type RunState } from './schema.ts';
import { balanceCopyingMs, balanceWaitingMs, timeToBalanceMs } from './time-to-balance.ts';

/** Inputs of the figures: most of the finished record, and what it does not hold. */
export interface Measured extends Pick<RunRecord, 'operations' | 'phases' | 'imbalance' | 'ledger' | 'durability'> {
  readonly durationMs: number;
  readonly warmupMs: number;
  readonly buckets: Buckets;
  readonly faults: readonly FaultRecord[];
  /** Results of client operations, by bucket. */
  readonly track: LatencyTrack;
  /** Evenness of the data nodes' load over all buckets together. */
  readonly wholeRun: WholeRun;
  /** Evenness of the data that the cluster map assigns to the nodes when the traffic ends. */
  readonly ownedPeakToMean: number | null;
  /** By bucket: whether a join or drain was unfinished at its end. Moves come in waves, so none may have been open then. */
  readonly migrating: readonly boolean[];
  /** Whether the moves for a change of members or weights were unfinished when the run ended. */
  readonly hasMovesLeft: boolean;
  /** Whether the rebalancing for such a change came to rest with work undone. */
  readonly hasStoppedShort: boolean;
  readonly isReweighted: boolean;
  /** Sum over nodes of the measured time in which each was hot. */
  readonly hotNodeMs: number;
  readonly redundancy: ReducedTimes;
  /** Leaders of metadata that were elected after warm-up. */
  readonly elections: number;
  /** Attempts that ended after warm-up: of clients, at the longest step of each operation, and retries of gateways. */
  readonly attempts: number;
  /** Operations that ended after warm-up. */
  readonly attempted: number;
  /** Gets and heads that ended after warm-up, and those among them that sent no request to metadata. */
  readonly lookups: { readonly reads: number; readonly cached: number };
  readonly runState: RunState | null;
  readonly movedBytes: (causes: readonly MoveCause[]) => number;
}

interface FigureRule extends Omit<Figure, 'value' | 'atLeast'> {
  readonly name: string;
  readonly value: (run: Measured) => number | AtLeast | null;
}

/** Every figure, in the scorecard's order. Names are stable: baselines and SLOs refer to them. */
export const FIGURES: readonly FigureRule[] = [
  rule('goodputPerS', 'Goodput', 'per-second', 'higher', (run) => perSecond(run, total(run)?.ok)),
  rule('availability', 'Availability', 'fraction', 'higher', (run) => ratio(total(run)?.ok, total(run)?.requests)),
  rule('failed', 'Failed operations', 'count', 'lower', (run) => total(run)?.failed ?? null),
  rule('unknown', 'Operations of unknown outcome', 'count', 'lower', (run) => total(run)?.unknown ?? null),
  rule('getP50Ms', 'Get, median', 'ms', 'lower', (run) => quantile(run, 'get', 0.5)),
  rule('getP99Ms', 'Get, p99', 'ms', 'lower', (run) => quantile(run, 'get', 0.99)),
  rule('getP999Ms', 'Get, p99.9', 'ms', 'lower', (run) => quantile(run, 'get', 0.999)),
  rule('putP50Ms', 'Put, median', 'ms', 'lower', (run) => quantile(run, 'put', 0.5)),
  rule('putP99Ms', 'Put, p99', 'ms', 'lower', (run) => quantile(run, 'put', 0.99)),
  rule('allP99Ms', 'All operations, p99', 'ms', 'lower', (run) => quantile(run, 'all', 0.99)),
  rule('worstP99Ms', 'Worst p99 of a time bucket', 'ms', 'lower', (run) =>
    run.track.worstP99Ms(Math.ceil(run.warmupMs / run.buckets.widthMs)),
  ),
  rule('peakToMean', 'Request imbalance', 'ratio', 'lower', (run) => meanOf(measured(run, run.imbalance.peakToMean))),
  rule('worstPeakToMean', 'Worst request imbalance', 'ratio', 'lower', (run) =>
    greatest(measured(run, run.imbalance.peakToMean)),
  ),
  rule('randomPeakToMean', 'Request imbalance by chance', 'ratio', 'neither', (run) =>
    meanOf(measured(run, run.imbalance.random)),
  ),
  rule('cov', 'Requests, coefficient of variation', 'ratio', 'lower', (run) =>
    meanOf(measured(run, run.imbalance.cov)),
  ),
  rule('busyPeakToMean', 'Busy time imbalance', 'ratio', 'lower', (run) => run.wholeRun.busy?.peakToMean ?? null),
  rule('bytesPeakToMean', 'Network imbalance', 'ratio', 'lower', (run) => run.wholeRun.bytes?.peakToMean ?? null),
  rule('ownedPeakToMean', 'Data imbalance', 'ratio', 'lower', (run) => run.ownedPeakToMean),
  rule(
    'storedPeakToMean',
    'Disk usage imbalance',
    'ratio',
    'lower',
    (run) => measured(run, run.imbalance.storedPeakToMean).at(-1) ?? null,
  ),
  rule('hotspotSeconds', 'Hot nodes × time', 's', 'lower', (run) => run.hotNodeMs / 1000),
  rule('attemptsPerRequest', 'Attempts per operation', 'ratio', 'lower', (run) => ratio(run.attempts, run.attempted)),
  rule('remembered', 'Reads without a metadata lookup', 'fraction', 'higher', ({ lookups }) =>
    ratio(lookups.cached, lookups.reads),
  ),
  rule('bytesMoved', 'Data moved', 'bytes', 'lower', (run) =>
    soFar(run.movedBytes(MOVE_CAUSES), run.hasMovesLeft || isStillRepairing(run)),
  ),
  rule('bytesMovedOverLeast', 'Data moved over the minimum', 'ratio', 'lower', movedOverLeast),
  rule('timeToBalanceMs', 'Time to balance', 'ms', 'lower', timeToBalanceMs),
  rule('balanceCopyingMs', 'Time to balance, copying', 'ms', 'neither', balanceCopyingMs),
  rule('balanceWaitingMs', 'Time to balance, waiting', 'ms', 'neither', balanceWaitingMs),
  rule('timeToFullRedundancyMs', 'Time to repair', 'ms', 'lower', ({ redundancy }) =>
    soFar(redundancy.longestUnderReplicatedMs, redundancy.stillUnderReplicated),
  ),
  rule('underReplicatedSeconds', 'Time under-replicated', 's', 'lower', ({ redundancy }) =>
    soFar(redundancy.underReplicatedMs / 1000, redundancy.endedUnderReplicated),
  ),
  rule('unavailableSeconds', 'Time with a partition unavailable', 's', 'lower', ({ redundancy }) =>
    soFar(redundancy.unavailableMs / 1000, redundancy.endedUnavailable),
  ),
  rule('lostPartitions', 'Partitions with lost data', 'count', 'lower', (run) => run.redundancy.lostPartitions),
  rule('elections', 'Metadata leader elections', 'count', 'lower', (run) => run.elections),
  rule('timeToRecoverMs', 'Time to recover', 'ms', 'lower', timeToRecoverMs),
];

/** Computes {@link FIGURES}, or those of them with these names; null where the run gave no sample. */
export function figuresOf(run: Measured, names?: readonly string[]): Record<string, Figure> {
  const figures: Record<string, Figure> = {};
  for (const { name, label, unit, better, value } of FIGURES) {
    if (names?.includes(name) === false) continue;
    const found = value(run);
    figures[name] =
      typeof found === 'object' && found !== null
        ? { label, unit, better, value: roundGap(found.atLeast), atLeast: true }
        : { label, unit, better, value: roundGap(found) };
  }
  return figures;
}

function rule(
  name: string,
  label: string,
  unit: Figure['unit'],
  better: Figure['better'],
  value: FigureRule['value'],
): FigureRule {
  return { name, label, unit, better, value };
}

/** Null if nothing moved; otherwise a variant that never rebalances would win. */
function movedOverLeast(run: Measured): number | AtLeast | null {
  const moved = run.movedBytes(MOVE_CAUSES);
  return soFar(moved === 0 ? null : ratio(moved, run.ledger.leastBytes ?? 0), run.hasMovesLeft);
}

/** The ledger lists only its first moves, so an open repair may be among the others. */
export function isStillRepairing({ redundancy, ledger }: Measured): boolean {
  const mayBeOpen =
    ledger.omitted > 0 || ledger.entries.some(({ cause, endMs }) => cause === 'repair' && endMs === null);
  return redundancy.stillUnderReplicated && mayBeOpen;
}

function soFar(value: number | null, isCutShort: boolean): number | AtLeast | null {
  return isCutShort && value !== null ? { atLeast: value } : value;
}

function total(run: Measured): RunRecord['operations'][number] | undefined {
  return run.operations.find(({ op }) => op === 'all');
}

function perSecond(run: Measured, count: number | undefined): number | null {
  const seconds = (run.durationMs - run.warmupMs) / 1000;
  return count === undefined || seconds <= 0 ? null : count / seconds;
}

function ratio(part: number | undefined, whole: number | undefined): number | null {
  return part === undefined || whole === undefined || whole === 0 ? null : part / whole;
}

/** Null if less than one sample is above the quantile. */
function quantile(run: Measured, op: string, q: number): number | null {
  const latency = run.operations.find((one) => one.op === op)?.latency;
  if (latency === undefined || latency.count * (1 - q) < 0.999_999) return null;
  return Histogram.fromSparse(latency.histogram, latency).quantileMs(q);
}

/** Values of the buckets that begin after warm-up. */
function measured(run: Measured, series: readonly (number | null)[] = []): number[] {
  return series.filter((value, i): value is number => value !== null && run.buckets.startMs(i) >= run.warmupMs);
}

function greatest(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.reduce((a, b) => Math.max(a, b));
}
