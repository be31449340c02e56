import type { Clock } from '../../answer/format.ts';
import type { SlowRequestThreshold } from '../../compare/statistics/harm/slow-limits.ts';
import type { TileGroup } from './tiles.ts';

/** The modes of the cluster animation: how busy the nodes are, or in the playground how much data they hold. */
export const ANIMATION_MODES = ['load', 'data'] as const;
export type AnimationMode = (typeof ANIMATION_MODES)[number];

/** The player's position: whether it shows load or data, and the time. */
export interface PlayerPosition {
  readonly subject: AnimationMode;
  readonly atMs: number;
  /** The time window that the reader has chosen, if any. Playback keeps within it. */
  readonly window?: ClipSpan | undefined;
}

export interface ClipSpan {
  readonly startMs: number;
  readonly endMs: number;
}

/** The series and events of a run on one time axis. Series have one value for each frame, and nodes appear by id. */
export interface AnimationClip {
  readonly clock: Clock;
  readonly durationMs: number;
  readonly frames: number;
  readonly frameMs: number;
  readonly clients: {
    /** The name of the latency, such as `get p99`. */
    readonly label: string;
    readonly p99Ms: readonly (number | null)[];
    /** In a long run, the latency is known only at its windows, and `p99Ms` is empty. */
    readonly windows?: readonly { readonly atMs: number; readonly ms: number }[];
    /** The requests of all operations that failed or had an unknown outcome. */
    readonly failed: readonly number[];
    /** The answered requests in each frame, split into good and slow. Present only if the runs had an incident. */
    readonly answered?: {
      readonly good: readonly number[];
      readonly slow: readonly number[];
      readonly limits: readonly SlowRequestThreshold[];
      /** Whether every request has a latency limit. A request without one counts as good, however long it took. */
      readonly haveAllLimits: boolean;
    };
    readonly objectiveMs: number | null;
  };
  /** The injected faults. `label` is short, such as `crash of data-3`, and `line` has the details. */
  readonly faults: readonly (ClipSpan & {
    readonly kind: string;
    readonly label: string;
    readonly line: string;
    readonly nodes: readonly string[];
  })[];
  /** The phases of the workload, such as a flash crowd. */
  readonly phases: readonly (ClipSpan & { readonly label: string })[];
  readonly moves: readonly (ClipSpan & { readonly from: string; readonly to: string; readonly bytes: number })[];
  /** The time after which moves were left out; null if the clip has all moves. */
  readonly movesUntilMs: number | null;
  readonly movedBytesPerS: readonly number[];
  /** The numbers of partitions that are under-replicated, are unavailable, and have lost data. */
  readonly degraded: readonly number[];
  readonly unavailable: readonly number[];
  readonly lost: readonly number[];
}

/** The tiles of a run. `node` is an index into `nodes`. */
export interface AnimatedNodes {
  /** The time that one value of a node's series covers. */
  readonly stepMs: number;
  readonly nodes: readonly {
    readonly id: string;
    readonly name: string;
    /** The role of a node, the kind of a link, or `shared` for a row of the map that stands for several nodes. */
    readonly role: string;
    readonly busyPercent: readonly (number | null)[];
    readonly queue: readonly number[];
  }[];
  /** What a tile stands for, such as `node` or `host`. */
  readonly tileOf: string;
  readonly blocks: readonly TileGroup[];
  readonly states: readonly (ClipSpan & { readonly node: number; readonly state: string })[];
  readonly hotspots: readonly (ClipSpan & { readonly node: number; readonly cause: string })[];
}

/** Whether the timeline should chart good, slow and lost requests: the runs had an incident that harmed requests. */
export function shouldChartOutcomes(clips: readonly AnimationClip[]): boolean {
  const isHarmed = ({ clients }: AnimationClip) => [...clients.failed, ...(clients.answered?.slow ?? [])].some(Boolean);
  return clips.every(({ clients }) => clients.answered !== undefined) && clips.some(isHarmed);
}

export function frameIndexAt({ frames, frameMs }: Pick<AnimationClip, 'frames' | 'frameMs'>, atMs: number): number {
  return Math.max(0, Math.min(frames - 1, Math.floor(atMs / frameMs)));
}

/** Returns a predicate that tests whether a time span overlaps the frame that contains `atMs`. */
export function frameOverlapFilter(clip: AnimationClip, atMs: number): (span: ClipSpan) => boolean {
  const fromMs = frameIndexAt(clip, atMs) * clip.frameMs;
  return ({ startMs, endMs }) => startMs < fromMs + clip.frameMs && (endMs > fromMs || startMs >= fromMs);
}

export function longestDurationMs(clips: readonly AnimationClip[]): number {
  return Math.max(...clips.map(({ durationMs }) => durationMs));
}

/** Keeps the first `most` moves of a list, and reports the time after which moves are missing. */
export function truncateMoves(
  list: {
    readonly entries: readonly (Omit<AnimationClip['moves'][number], 'endMs'> & { endMs: number | null })[];
    omitted: number;
  },
  most: number,
  durationMs: number,
): Pick<AnimationClip, 'moves' | 'movesUntilMs'> {
  const moves = list.entries.slice(0, most).map(({ startMs, endMs, from, to, bytes }) => ({
    startMs: Math.round(startMs),
    endMs: Math.round(endMs ?? durationMs),
    from,
    to,
    bytes: Number(bytes.toPrecision(3)),
  }));
  const isWhole = list.entries.length + list.omitted === moves.length;
  return { moves, movesUntilMs: isWhole ? null : (moves.at(-1)?.startMs ?? 0) };
}
