import type { Notice } from '../notices/notice.ts';
import type { ClosedLoop } from './closed-loop.ts';
import type { RecordedOperation, StoredObject, Streams, TrafficSource } from './request.ts';

/** Response times in a recorded log, of the requests that are replayed from some time on. */
export interface LoggedAnswers {
  /** Speed of the replay, relative to the recording. */
  readonly timeScale: number;
  /** Which part of a request the times cover. */
  readonly covers: string;
  readonly answers: readonly { readonly op: RecordedOperation; readonly tookMs: readonly number[] }[];
}

/** Which part of a recorded trace is replayed, and how fast. */
export interface Replay {
  readonly trace: string;
  /** Start of the replayed part, from the trace's first request, and its length. */
  readonly fromMs: number;
  readonly lengthMs: number;
  /** The replay speed: 60 plays an hour of the trace in a minute. */
  readonly timeScale: number;
  /** How many times the part is replayed; the last time may be partial. */
  readonly times: number;
  /** Requests per second of the played part when it was recorded. */
  readonly recordedPerS: number;
}

/** A log whose first part only warms caches. The rest is played, in one pass or in several. */
export interface SplitLog {
  /** The first part, and then one pass of the rest. */
  readonly whole: LoadPlan;
  /** The length of the first part, and that of one pass, at the speed of the replay. */
  readonly firstPartMs: number;
  readonly passMs: number;
  readonly firstPartRequests: number;
}

export interface RequestRates {
  readonly perS: number;
  /** The requests for the hottest key, where a phase or a log tells. */
  readonly hotKeyPerS: number;
  readonly bytesPerS: number;
  /** Only a log changes its mix over time: its gets, its puts, and its gets of keys that were not read lately. */
  readonly mixPerS?: readonly number[] | undefined;
}

/** The bounds of the bytes that requests add to the store. They differ if a put may or may not be an overwrite. */
export interface NetGrowth {
  readonly least: number;
  readonly most: number;
  /** The most, if generated deletes find their few keys already gone, as they do in an ordinary run. */
  readonly ifDeletesMiss?: number;
  /** The growth if the puts of a mix without inserts were meant as new objects. */
  readonly ifPutsAdd?: number;
}

/** One pass of a log or a profile, from which a long run plays parts. Times are those of the replay. */
export interface Recording {
  readonly passMs: number;
  readonly binMs: number;
  readonly bins: readonly RequestRates[];
  /** Per request. */
  readonly growth: NetGrowth;
  /** A part that does not end within the pass goes on into the next. */
  part(fromMs: number, lengthMs: number): LoadPlan;
  /** A part with about so many requests, or with all that a log has. */
  sample(fromMs: number, lengthMs: number, requests: number): LoadPlan;
  /** For how long it tells which keys are written when: one pass of a log, and not at all in a profile. */
  readonly knownWritesMs: number;
  /** How many different keys are written by so many requests from this time on. */
  writtenKeys(fromMs: number, requests: number): number;
}

/** The objects of a load, each key once. They can be listed any number of times, so a generator is not enough. */
export interface StoredObjects extends Iterable<StoredObject> {
  /** The first `leading` objects and those with these keys, in order. It takes no pass over the others. */
  select?(keys: ReadonlySet<string>, leading: number): Iterable<StoredObject>;
}

/** One load: validated, read from its files, and ready to be played any number of times. Immutable. */
export interface LoadPlan {
  /** No request is issued at or after this time, in ms. */
  readonly durationMs: number;
  /** Mean number of requests over the whole duration; exact for a recorded trace, an upper bound for a closed loop. */
  readonly expectedRequests: number;
  /** Number of objects that `keySpace` lists. */
  readonly keyCount: number;
  /** The objects that must be stored before the traffic starts; each key once. */
  readonly keySpace: StoredObjects;
  /** In a part of a log, the objects that exist but need not be stored, because the part begins by overwriting them. */
  readonly overwritten?: readonly StoredObject[] | undefined;
  /** Absent for an open loop, whose requests do not wait for answers. */
  readonly closedLoop?: ClosedLoop | undefined;
  /**
   * Returns the logged response times from `fromMs` on; absent or undefined if no log holds any. Each time counts once,
   * however often its request is replayed.
   */
  logged?(fromMs: number): LoggedAnswers | undefined;
  /** Absent unless the load is a recorded trace. */
  readonly replay?: Replay | undefined;
  /** Set if this load is the rest of a log. */
  readonly splitLog?: SplitLog | undefined;
  /** Notices about what had to be assumed because the file does not say it. */
  readonly notices?: readonly Notice[];
  /** Creates a new source of requests, which draws from the streams named `traffic:*`. */
  source(streams: Streams): TrafficSource;
  /** A one-line summary: operations, rate, number of keys. */
  describe(): string;
}

/** A log or a profile. With `warmsCaches`, each part of a log brings the requests that precede it. */
export interface RecordedLoad {
  readonly plan: LoadPlan;
  recording(warmsCaches: boolean): Recording;
}

/** The first `leading` objects, and those with these keys. */
export function* selectObjects(
  objects: StoredObjects,
  keys: ReadonlySet<string>,
  leading: number,
): Generator<StoredObject> {
  if (objects.select !== undefined) return yield* objects.select(keys, leading);
  let position = 0;
  for (const object of objects) if (position++ < leading || keys.has(object.key)) yield object;
}
