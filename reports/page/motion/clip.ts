import type { SlowLimit } from '../../compare/statistics/harm/slow-limits.ts';

/** What the picture of the cluster shows: how busy the nodes are, or the data that they hold. */
export type Subject = 'load' | 'data';

/** What the picture shows, and at which time on that subject's axis. */
export interface Shot {
  readonly subject: Subject;
  readonly atMs: number;
}

export interface Span {
  readonly startMs: number;
  readonly endMs: number;
}

/** What happened on one time axis, with one value for each frame. Nodes are named by their ids. */
export interface Clip {
  readonly durationMs: number;
  readonly frames: number;
  readonly frameMs: number;
  readonly clients: {
    readonly op: string;
    readonly p99Ms: readonly (number | null)[];
    /** The requests of all operations that failed or had an unknown outcome. */
    readonly failed: readonly number[];
    /** The other requests; present in an incident. */
    readonly answered?: {
      readonly good: readonly number[];
      readonly slow: readonly number[];
      readonly limits: readonly SlowLimit[];
      /** Requests without a limit are among the good ones, however long they took. */
      readonly haveAllLimits: boolean;
    };
    readonly objectiveMs: number | null;
  };
  /** `label` is short, such as `crash of data-3`; `line` has the details. */
  readonly faults: readonly (Span & {
    readonly kind: string;
    readonly label: string;
    readonly line: string;
    readonly nodes: readonly string[];
  })[];
  /** Phases of the traffic. */
  readonly phases: readonly (Span & { readonly label: string })[];
  readonly moves: readonly (Span & { readonly from: string; readonly to: string; readonly bytes: number })[];
  /** The time after which moves were left out; null if the clip has all moves. */
  readonly movesUntilMs: number | null;
  readonly movedBytesPerS: readonly number[];
  /** The numbers of partitions that are under-replicated, are unavailable, and have lost data. */
  readonly degraded: readonly number[];
  readonly unavailable: readonly number[];
  readonly lost: readonly number[];
}

/** The time axis on which a film shows this subject. Only the data of a long run has an axis of its own. */
export function clipOf(film: Clip & { readonly data: { readonly long: Clip | null } | null }, subject: Subject): Clip {
  return (subject === 'data' && film.data?.long) || film;
}

/** Whether the timeline of these clips stacks their good, slow and lost requests. */
export function showsIncident(clips: readonly Clip[]): boolean {
  const isHarmed = ({ clients }: Clip) => [...clients.failed, ...(clients.answered?.slow ?? [])].some(Boolean);
  return clips.every(({ clients }) => clients.answered !== undefined) && clips.some(isHarmed);
}

export function frameAt({ frames, frameMs }: Pick<Clip, 'frames' | 'frameMs'>, atMs: number): number {
  return Math.max(0, Math.min(frames - 1, Math.floor(atMs / frameMs)));
}

/** A test of whether a span touches the frame that contains this time. */
export function isInFrameAt(clip: Clip, atMs: number): (span: Span) => boolean {
  const fromMs = frameAt(clip, atMs) * clip.frameMs;
  return ({ startMs, endMs }) => startMs < fromMs + clip.frameMs && (endMs > fromMs || startMs >= fromMs);
}

export function longestDurationMs(clips: readonly Clip[]): number {
  return Math.max(...clips.map(({ durationMs }) => durationMs));
}

/** The first `most` moves of a list, and the time until which they are complete. */
export function firstMoves(
  list: {
    readonly entries: readonly (Omit<Clip['moves'][number], 'endMs'> & { endMs: number | null })[];
    omitted: number;
  },
  most: number,
  durationMs: number,
): Pick<Clip, 'moves' | 'movesUntilMs'> {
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
