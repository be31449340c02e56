import { itemAt } from '../../base/collections.ts';
import { byName } from '../../base/names.ts';
import { CappedList } from '../cluster/capped-list.ts';
import { NodeRequestCounter, type NodeRequestsAndWeight } from '../cluster/node-load-counter.ts';
import type { TrackedNode } from '../cluster/node-table.ts';
import { TopK } from '../cluster/top-k.ts';
import type { HotspotRule } from './hot-episode-detector.ts';
import { type FinishedHotEpisode, HotspotSubjectTracker } from './hotspot-candidate.ts';

/** The minimum duration of a hotspot is divided into this many windows. */
const WINDOWS_PER_MIN_DURATION = 8;
const MIN_WINDOW_MS = 10;
const MAX_WINDOWS_PER_RUN = 100_000;
const MAX_TRACKED_KEYS = 64;
/** How many of a hot partition's busiest keys are tested for being hot in each window. */
const MAX_CANDIDATE_KEYS = 8;

/**
 * Finds unevenly loaded data nodes, and hot partitions and keys, from the requests that data nodes answered. Its
 * windows are an eighth of an episode's minimum duration, whatever the width of the record's buckets.
 *
 * A node's fair share is proportional to its load weight among the live nodes. A partition or key is measured against
 * the fair share of an average *node*, because no placement can even out a partition that alone exceeds a node's share.
 * Measured against other partitions, every popular object would be a hotspot.
 *
 * Keys are counted only on nodes and in partitions that are hot or recently were, since a key cannot be hotter than its
 * partition. So without hotspots a request costs one addition.
 */
export class OverShareDetector {
  readonly #rule: HotspotRule;
  readonly #span: NodeRequestCounter;
  readonly #nodes: (HotspotSubjectTracker | undefined)[] = [];
  readonly #partitions = new Map<number, { readonly subject: HotspotSubjectTracker; readonly window: TopK }>();
  readonly #keys = new Map<string, { readonly subject: HotspotSubjectTracker; readonly partition: number }>();
  /** This window's requests for the top key of each open episode, counted over all nodes. */
  #topKeyRequests = new Map<string, number>();
  readonly #counts: Uint32Array;
  /** Partitions with requests in this window. */
  readonly #touched: number[] = [];
  readonly #episodes = new CappedList<FinishedHotEpisode>(1_000);
  #window = 1;

  constructor(
    hotspot: { readonly factor: number; readonly forMs: number },
    durationMs: number,
    partitions: number,
    dataNodes: readonly TrackedNode[],
  ) {
    const windowMs = Math.max(
      hotspot.forMs / WINDOWS_PER_MIN_DURATION,
      MIN_WINDOW_MS,
      durationMs / MAX_WINDOWS_PER_RUN,
    );
    this.#rule = { factor: hotspot.factor, windowMs, windows: Math.max(1, Math.ceil(hotspot.forMs / windowMs)) };
    this.#counts = new Uint32Array(partitions);
    this.#span = new NodeRequestCounter(dataNodes);
  }

  /** End of the current window. */
  get nextEndMs(): number {
    return this.#window * this.#rule.windowMs;
  }

  /** Number of episodes that were not kept. */
  get omitted(): number {
    return this.#episodes.omitted;
  }

  /** Counts a request that a data node has answered. */
  served(node: TrackedNode, key: string, partition: number): void {
    const before = this.#counts[partition];
    if (before === undefined) return;
    if (before === 0) this.#touched.push(partition);
    this.#counts[partition] = before + 1;
    this.#nodes[node.index]?.keys?.add(key);
    if (this.#partitions.size > 0) {
      const hot = this.#partitions.get(partition);
      if (hot !== undefined) {
        hot.subject.keys?.add(key);
        hot.window.add(key);
      }
    }
    if (this.#topKeyRequests.size > 0) {
      const count = this.#topKeyRequests.get(key);
      if (count !== undefined) this.#topKeyRequests.set(key, count + 1);
    }
  }

  closeWindow(nowMs: number): void {
    const loads = this.#span.loads(nowMs);
    const total = loads.reduce((sum, load) => sum + load.requests, 0);
    this.#closeNodes(loads, total, nowMs);
    const fair = loads.length === 0 ? 0 : total / loads.length;
    this.#closePartitions(fair, total, nowMs);
    this.#closeKeys(fair, total, nowMs);
    this.#startWindow(nowMs);
  }

  /** All episodes in order of their start. */
  finish(): FinishedHotEpisode[] {
    for (const subject of this.#subjects()) this.#addEpisode(subject.close());
    return this.#episodes.entries.toSorted((a, b) => a.startMs - b.startMs || byName(a.id, b.id));
  }

  #closeNodes(loads: readonly NodeRequestsAndWeight[], total: number, nowMs: number): void {
    const weight = loads.reduce((sum, load) => sum + load.weight, 0);
    const live = new Map(loads.map((load) => [load.node.index, load]));
    for (const { node, requests, weight: own } of loads) {
      if (requests > (this.#rule.factor * total * own) / weight) {
        this.#nodes[node.index] ??= new HotspotSubjectTracker('node', node.info.id, this.#rule);
      }
    }
    for (const [index, subject] of this.#nodes.entries()) {
      if (subject === undefined) continue;
      const load = live.get(index);
      const fair = load === undefined ? 0 : (total * load.weight) / weight;
      this.#pushWindow(subject, load?.requests ?? 0, fair, total, nowMs);
      if (subject.isIdle) this.#nodes[index] = undefined;
    }
  }

  #closePartitions(fair: number, total: number, nowMs: number): void {
    for (const partition of this.#touched) {
      const load = itemAt(this.#counts, partition);
      if (load > this.#rule.factor * fair && !this.#partitions.has(partition)) {
        const subject = new HotspotSubjectTracker('partition', String(partition), this.#rule, partition);
        this.#partitions.set(partition, { subject, window: new TopK(MAX_TRACKED_KEYS) });
      }
    }
    for (const [partition, { subject }] of this.#partitions) {
      this.#pushWindow(subject, itemAt(this.#counts, partition), fair, total, nowMs);
    }
  }

  #closeKeys(fair: number, total: number, nowMs: number): void {
    for (const [partition, { window }] of this.#partitions) {
      for (const { key, weight, error } of window.top(MAX_CANDIDATE_KEYS)) {
        if (weight - error <= this.#rule.factor * fair || this.#keys.has(key)) continue;
        this.#keys.set(key, { subject: new HotspotSubjectTracker('key', key, this.#rule, partition), partition });
      }
    }
    for (const [key, { subject, partition }] of this.#keys) {
      this.#pushWindow(subject, this.#partitions.get(partition)?.window.minWeightOf(key) ?? 0, fair, total, nowMs);
      if (subject.isIdle) this.#keys.delete(key);
    }
  }

  #pushWindow(subject: HotspotSubjectTracker, load: number, fair: number, total: number, nowMs: number): void {
    const topKey = subject.topKey;
    const topKeyLoad = topKey === null ? 0 : (this.#topKeyRequests.get(topKey) ?? 0);
    this.#addEpisode(subject.push(load, fair, total, topKeyLoad, nowMs));
  }

  #addEpisode(episode: FinishedHotEpisode | null): void {
    if (episode !== null) this.#episodes.add(episode);
  }

  #startWindow(nowMs: number): void {
    for (const partition of this.#touched) this.#counts[partition] = 0;
    this.#touched.length = 0;
    for (const [partition, { subject, window }] of this.#partitions) {
      window.clear();
      if (subject.isIdle) this.#partitions.delete(partition);
    }
    this.#topKeyRequests = new Map();
    for (const { topKey } of this.#subjects()) if (topKey !== null) this.#topKeyRequests.set(topKey, 0);
    this.#span.restart(nowMs);
    while (this.nextEndMs <= nowMs) this.#window++;
  }

  #subjects(): HotspotSubjectTracker[] {
    const others = [...this.#partitions.values(), ...this.#keys.values()].map(({ subject }) => subject);
    return [...this.#nodes.filter((subject) => subject !== undefined), ...others];
  }
}
