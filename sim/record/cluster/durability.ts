import { itemAt, recordOf } from '../../base/collections.ts';
import type { Notice } from '../../notices/notice.ts';
import type { TimeBuckets } from '../buckets.ts';
import { roundTime } from '../round.ts';
import type { RunRecord } from '../schema.ts';
import { CappedList } from './capped-list.ts';
import { prolongedRepairNotices } from './crowding.ts';
import type { ActualReplicaState } from './replica-truth.ts';

type Span = RunRecord['durability']['spans'][number];

/** The durations of reduced redundancy, from which the redundancy figures are computed. */
export type ReducedRedundancyTimes = ReturnType<RedundancyTracker['finish']>['redundancy'];

const LEVELS = ['underReplicated', 'unavailable', 'lost'] as const;
/** `unrepaired` goes on while rebuilt copies share a host. It gives the time to repair, and has no series or spans. */
const TRACKS = [...LEVELS, 'unrepaired'] as const;

type Track = (typeof TRACKS)[number];

interface LevelTrack {
  readonly series: number[];
  open: Span | null;
  openSinceMs: number;
  /** The span that was closed most recently; `closedMs` is its end. */
  closed: Span | null;
  closedMs: number;
  /** Whether redundancy was still reduced when the traffic ended. */
  outlastsTraffic: boolean;
  reducedMs: number;
  longestMs: number | null;
  longestInTrafficMs: number;
}

/** Series and spans of reduced redundancy, updated after each change of replicas and at the end of each bucket. */
export class RedundancyTracker {
  readonly #truth: ActualReplicaState;
  readonly #buckets: TimeBuckets;
  readonly #durationMs: number;
  readonly #levels: Record<Track, LevelTrack>;
  readonly spans = new CappedList<Span>(500);

  constructor(truth: ActualReplicaState, buckets: TimeBuckets, durationMs: number) {
    this.#truth = truth;
    this.#buckets = buckets;
    this.#durationMs = durationMs;
    this.#levels = recordOf(TRACKS, () => ({
      series: buckets.zeros(),
      open: null,
      openSinceMs: 0,
      closed: null,
      closedMs: 0,
      outlastsTraffic: false,
      reducedMs: 0,
      longestMs: null,
      longestInTrafficMs: 0,
    }));
  }

  /** Updates series and spans. Call it whenever the state of a replica may have changed. */
  update(nowMs: number): void {
    const inAxis = nowMs < this.#buckets.count * this.#buckets.widthMs;
    for (const level of TRACKS) {
      const track = this.#levels[level];
      const partitions = level === 'unrepaired' ? this.#truth.unrepaired.size : this.#truth[level];
      if (inAxis) {
        const bucket = this.#buckets.at(nowMs);
        track.series[bucket] = Math.max(track.series[bucket] ?? 0, partitions);
      }
      if (partitions > 0) {
        track.open ??= this.#openSpan(level, nowMs);
        track.open.peakPartitions = Math.max(track.open.peakPartitions, partitions);
      } else if (track.open !== null) {
        track.open.endMs = roundTime(nowMs);
        track.closed = track.open;
        track.open = null;
        this.#closeSpan(track, nowMs);
      }
    }
  }

  /** Carries the current state into a new bucket, so that it counts there even if nothing changes. */
  startBucket(index: number): void {
    if (index >= this.#buckets.count) return;
    for (const level of LEVELS) {
      const { series } = this.#levels[level];
      series[index] = Math.max(itemAt(series, index), this.#truth[level]);
    }
  }

  /** Closes open spans at the end of the observation, and returns series and totals. Call it once. */
  finish(observedUntilMs: number) {
    for (const track of Object.values(this.#levels)) if (track.open !== null) this.#closeSpan(track, observedUntilMs);
    const { underReplicated, unavailable, unrepaired } = this.#levels;
    return {
      durability: { ...recordOf(LEVELS, (level) => this.#levels[level].series), spans: this.spans.entries },
      redundancy: {
        underReplicatedMs: underReplicated.reducedMs,
        unavailableMs: unavailable.reducedMs,
        /**
         * Whether redundancy was still reduced when the traffic ended, where the totals of reduced time stop counting.
         */
        endedUnderReplicated: underReplicated.outlastsTraffic || unavailable.outlastsTraffic,
        endedUnavailable: unavailable.outlastsTraffic,
        endedUnrepaired: unrepaired.outlastsTraffic || unavailable.outlastsTraffic,
        /**
         * The longest time until full redundancy, even past the end of the traffic. It is a lower bound if
         * `stillUnrepaired`.
         */
        longestUnrepairedMs: unrepaired.longestMs,
        longestInTrafficMs: unrepaired.longestInTrafficMs,
        stillUnderReplicated: underReplicated.open !== null,
        stillUnrepaired: unrepaired.open !== null,
        lostPartitions: this.#truth.withLostData,
      },
    };
  }

  /** Call it after `finish`. */
  notices(): Notice[] {
    const { unrepaired, underReplicated } = this.#levels;
    const repairMs = unrepaired.open === null ? (unrepaired.longestMs ?? 0) : undefined;
    return prolongedRepairNotices(repairMs, underReplicated.longestMs ?? 0);
  }

  #openSpan(name: Track, nowMs: number): Span {
    const track = this.#levels[name];
    // If one partition recovers at the instant at which another loses a replica, the previous span continues.
    if (track.closed !== null && track.closedMs === nowMs) {
      track.closed.endMs = null;
      return track.closed;
    }
    track.openSinceMs = nowMs;
    track.outlastsTraffic ||= nowMs >= this.#durationMs && this.#truth.hasUnreachableOwner;
    const level = name === 'lost' || name === 'unavailable' ? name : 'under-replicated';
    const span: Span = { level, startMs: roundTime(nowMs), endMs: null, peakPartitions: 0 };
    if (name !== 'unrepaired') this.spans.add(span);
    return span;
  }

  #closeSpan(track: LevelTrack, endMs: number): void {
    const startMs = track.openSinceMs;
    track.reducedMs += Math.max(0, Math.min(this.#durationMs, endMs) - Math.max(startMs, track.closedMs));
    track.closedMs = endMs;
    // The last write can leave a replica behind after the traffic, without any fault.
    const { underReplicated, unrepaired } = this.#levels;
    const isLateWrite = [underReplicated, unrepaired].includes(track) && startMs >= this.#durationMs;
    track.outlastsTraffic ||= !isLateWrite && endMs >= this.#durationMs;
    track.longestInTrafficMs = Math.max(track.longestInTrafficMs, Math.min(this.#durationMs, endMs) - startMs);
    track.longestMs = Math.max(track.longestMs ?? 0, endMs - startMs);
  }
}
