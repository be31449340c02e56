import type { NodeChange } from '../cluster/node-table.ts';
import { TopK } from '../cluster/top-k.ts';
import { roundTime, roundValue } from '../round.ts';
import type { FaultRecord, Hotspot } from '../schema.ts';
import { HotEpisodeDetector, type HotspotRule, type OngoingHotEpisode } from './hot-episode-detector.ts';

/** The number of keys whose requests are counted for each hot node or partition. */
const MAX_TRACKED_KEYS = 64;
/** The number of keys that the record lists for each hotspot. */
const MAX_LISTED_KEYS = 5;
/** A key with a smaller share of a hotspot's load is not listed. */
const MIN_LISTED_SHARE = 0.01;
/** The top key needs this share of the load for its cooling to be named as the end of an episode. */
const MIN_TOP_KEY_SHARE = 0.3;

/** A finished hotspot episode, with the facts from which {@link endReason} explains its end. */
export interface FinishedHotEpisode extends Omit<Hotspot, 'ended'> {
  /** The partition of a hot key, or the hot partition itself. Undefined for a node. */
  readonly partition?: number | undefined;
  /** The episode's top key, if that key's request rate has since fallen by more than half. */
  readonly cooledKey: string | null;
  /** Whether the whole cluster's load fell below 0.7 of its level during the episode. */
  readonly totalFell: boolean;
}

/** Tracks one node, partition or key that is a hotspot or a candidate for one. */
export class HotspotSubjectTracker {
  readonly subject: Hotspot['subject'];
  readonly id: string;
  /** The subject's requests by key since tracking began. Null if the subject is itself a key. */
  readonly keys: TopK | null;
  readonly #partition: number | undefined;
  readonly #track: HotEpisodeDetector;
  #topKeys: Hotspot['keys'];
  #topKeyRate = 0;
  #hotTotal = 0;
  #hotWindows = 0;
  #topKeyLoadAfter = 0;
  #totalAfter = 0;
  #windowsAfter = 0;

  constructor(subject: Hotspot['subject'], id: string, rule: HotspotRule, partition?: number) {
    this.#partition = partition;
    this.subject = subject;
    this.id = id;
    this.#track = new HotEpisodeDetector(rule);
    this.keys = subject === 'key' ? null : new TopK(MAX_TRACKED_KEYS);
    this.#topKeys = subject === 'key' ? [{ key: id, share: 1 }] : [];
  }

  get isIdle(): boolean {
    return this.#track.isIdle;
  }

  /** The busiest key of the open episode, or null. The caller counts this key's requests over the whole cluster. */
  get topKey(): string | null {
    return this.#track.episode === null ? null : (this.#topKeys[0]?.key ?? null);
  }

  /**
   * Adds a finished window: the subject's load and fair share, the cluster's total load, and the top key's load over
   * the whole cluster. Returns the episode that ended with this window, if any.
   */
  push(load: number, fair: number, total: number, topKeyLoad: number, endMs: number): FinishedHotEpisode | null {
    const ended = this.#track.push(load, fair, endMs);
    const episode = ended ?? this.#track.episode;
    if (episode === null) return null;
    if (episode.hotUntilMs === endMs) this.#onHotWindow(total, topKeyLoad);
    else this.#onCoolWindow(total, topKeyLoad);
    return ended === null ? null : this.#summarise(ended, ended.hotUntilMs);
  }

  /** Returns the episode that is still open at the end of the run, if any. */
  close(): FinishedHotEpisode | null {
    const episode = this.#track.episode;
    return episode === null ? null : this.#summarise(episode, this.#track.isCooling ? episode.hotUntilMs : null);
  }

  #onHotWindow(total: number, topKeyLoad: number): void {
    const before = this.#topKeys[0]?.key;
    if (this.keys !== null) {
      const all = this.keys.total;
      this.#topKeys = this.keys
        .top(MAX_LISTED_KEYS)
        .map(({ key, weight, error }) => ({ key, share: Math.round(((weight - error) / all) * 1e4) / 1e4 }))
        .filter(({ share }) => share >= MIN_LISTED_SHARE);
    }
    const kept = this.#topKeys[0]?.key === before && this.#topKeyRate > 0;
    this.#topKeyRate = kept ? (this.#topKeyRate + topKeyLoad) / 2 : topKeyLoad;
    this.#hotTotal += total;
    this.#hotWindows++;
    this.#topKeyLoadAfter = 0;
    this.#totalAfter = 0;
    this.#windowsAfter = 0;
  }

  #onCoolWindow(total: number, topKeyLoad: number): void {
    this.#topKeyLoadAfter += topKeyLoad;
    this.#totalAfter += total;
    this.#windowsAfter++;
  }

  #summarise(episode: OngoingHotEpisode, endMs: number | null): FinishedHotEpisode {
    const after = Math.max(1, this.#windowsAfter);
    const topKey = this.#topKeys[0];
    const cooled =
      topKey !== undefined && topKey.share >= MIN_TOP_KEY_SHARE && this.#topKeyLoadAfter / after < this.#topKeyRate / 2;
    const fell = this.#totalAfter / after < 0.7 * (this.#hotTotal / Math.max(1, this.#hotWindows));
    this.#hotTotal = 0;
    this.#hotWindows = 0;
    return {
      subject: this.subject,
      id: this.id,
      partition: this.#partition,
      startMs: episode.startMs,
      endMs,
      peakFactor: episode.peakFactor,
      meanFactor: episode.load / episode.fair,
      keys: this.#topKeys,
      cooledKey: cooled ? topKey.key : null,
      totalFell: fell,
    };
  }
}

/** Other events of the run, which may have ended an episode. */
export interface EpisodeEndContext {
  readonly faults: readonly FaultRecord[];
  readonly changes: readonly NodeChange[];
  /**
   * An event can explain an episode's end if it happened at most this long before the end, or a quarter of this after
   * it.
   */
  readonly withinMs: number;
}

/** Converts an episode to the record's form. */
export function toHotspot(episode: FinishedHotEpisode, context: EpisodeEndContext): Hotspot {
  const { subject, id, startMs, endMs, keys } = episode;
  return {
    subject,
    id,
    startMs: roundTime(startMs),
    endMs: endMs === null ? null : roundTime(endMs),
    peakFactor: roundValue(episode.peakFactor),
    meanFactor: roundValue(episode.meanFactor),
    keys,
    ended: endReason(episode, context),
  };
}

/**
 * Says what ended an episode. The candidates, strongest first: the node itself stopped; the top key cooled; a fault
 * ended or another node changed at that time; the total load fell; the load evened out.
 */
export function endReason(episode: FinishedHotEpisode, context: EpisodeEndContext): string {
  const { endMs } = episode;
  if (endMs === null) return 'still hot at the end';
  const near = (atMs: number) => atMs > endMs - context.withinMs && atMs <= endMs + context.withinMs / 4;
  const own = context.changes.find((change) => change.node === episode.id && near(change.atMs));
  if (own !== undefined) return own.text;
  if (episode.cooledKey !== null) return `key ${episode.cooledKey} cooled`;
  const fault = context.faults.find((each) => each.endMs !== null && near(each.endMs));
  if (fault !== undefined) return `fault ended: ${fault.line}`;
  const other = context.changes.find((change) => near(change.atMs));
  if (other !== undefined) return other.text;
  return episode.totalFell ? 'the total load fell' : 'the load evened out';
}
