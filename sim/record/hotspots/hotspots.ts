import { sumSimple } from 'simple-statistics';
import { itemAt, meanOf } from '../../base/collections.ts';
import { byName } from '../../base/names.ts';
import type { Compacted } from '../../store/background-work.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { TimeBuckets } from '../buckets.ts';
import type { TrackedNode } from '../cluster/node-table.ts';
import { roundValue } from '../round.ts';
import {
  type BucketSpan,
  type Hotspot,
  isSameCause,
  type NodeRecord,
  type Overload,
  type ResourceRecord,
  ResourcesByNode,
  type RunRecord,
} from '../schema.ts';
import { dominantTenant } from './cause.ts';
import { HotspotEvidenceCollector } from './diagnosis.ts';
import { HeatLevels } from './extent.ts';
import { HarmedNodeRequestCounter } from './harm.ts';
import { type EpisodeEndContext, type FinishedHotEpisode, toHotspot } from './hotspot-candidate.ts';
import { episodeOver, mergeOverlapping, type NodeEpisode } from './node-episodes.ts';
import { type KeyspaceInfo, NodeWorkTracker, type ServedEvent } from './node-work.ts';
import { OverShareDetector } from './over-share.ts';
import { bucketsWhileNodeRuns } from './peers.ts';
import { findLinkHotspots, findSaturation } from './saturation.ts';

const MAX_HOTSPOTS = 1_000;
/** How many requests are sampled to find causes: in the whole cluster, and at least for each node. */
const SAMPLE_SIZE = { cluster: 32_768, node: 256 };

interface EpisodesOfNode {
  readonly node: NodeRecord;
  readonly episodes: readonly NodeEpisode[];
}

/**
 * Finds the nodes, partitions and keys that are saturated or far over their share, with the cause and the harm to
 * requests.
 */
export class HotspotDetector {
  readonly overShare: OverShareDetector;
  readonly harmed: HarmedNodeRequestCounter;
  readonly #scenario: RunRecord['scenario'];
  readonly #buckets: TimeBuckets;
  readonly #keys: KeyspaceInfo;
  readonly #work: ReadonlyMap<string, NodeWorkTracker>;

  constructor(
    scenario: RunRecord['scenario'],
    data: readonly TrackedNode[],
    buckets: TimeBuckets,
    keys: KeyspaceInfo = {},
  ) {
    const { hotspot, durationMs, partitions, warmupMs } = scenario;
    this.overShare = new OverShareDetector(hotspot, durationMs, partitions, data, warmupMs);
    this.harmed = new HarmedNodeRequestCounter(scenario, buckets);
    this.#scenario = scenario;
    this.#buckets = buckets;
    this.#keys = keys;
    const sampleSize = Math.max(SAMPLE_SIZE.node, SAMPLE_SIZE.cluster / data.length);
    this.#work = new Map(data.map(({ info }) => [info.id, new NodeWorkTracker(info, buckets, keys, sampleSize)]));
  }

  served(node: TrackedNode, event: ServedEvent, bucket: number): void {
    this.overShare.served(node, event.key, event.partition);
    this.#work.get(node.info.id)?.served(event, bucket);
  }

  copied(to: string, { from, sizeBytes }: Extract<StoreEvent, { kind: 'copied' }>, bucket: number): void {
    this.#work.get(from)?.copied('read', sizeBytes, bucket);
    this.#work.get(to)?.copied('write', sizeBytes, bucket);
  }

  compacted(node: string, event: Compacted, bucket: number): void {
    this.#work.get(node)?.compacted(event, bucket);
  }

  /**
   * Ranks the hotspots by harm. `hotNodeMs` sums the time after warm-up for which nodes were hot, including episodes
   * that the record omits.
   */
  finish(all: readonly NodeRecord[], context: EpisodeEndContext, recorded: readonly ResourceRecord[] = []) {
    const resources = new ResourcesByNode(recorded);
    const nodes = all.filter(({ role }) => role === 'data');
    const buckets = this.#buckets;
    const diagnosis = new HotspotEvidenceCollector({
      nodes,
      resources,
      buckets,
      work: this.#work,
      faults: context.faults,
      rangeLength: this.#keys.rangeLength,
    });
    const episodes = this.overShare.finish();
    const overShare = episodes.filter(({ subject }) => subject === 'node');
    const { hot, overloaded } = findSaturation(nodes, buckets);
    const fullLinks = findLinkHotspots(nodes, resources, buckets);
    const overThreshold = hot.map(({ node, spans }) => {
      const ofLink = fullLinks.flatMap(({ id, span }) => (id === node.id ? span : []));
      const saturated = [...spans, ...ofLink].map((span) => ({
        ...episodeOver(node, span, nodes, buckets),
        isSaturated: true,
      }));
      return { node, episodes: [...overShare.filter(({ id }) => id === node.id), ...saturated] };
    });
    const levels = new HeatLevels(nodes, resources, buckets);
    const ofNodes = this.#toFullExtent(overThreshold, levels, diagnosis).flatMap(({ node, episodes }) =>
      episodes.map((episode) => this.#nodeHotspot(node, episode, diagnosis, context)),
    );
    const ofKeys = episodes.flatMap((episode) => this.#keyOrPartitionHotspot(episode, diagnosis, context) ?? []);
    const ranked: Hotspot[] = [...ofNodes, ...ofKeys].sort(
      (a, b) => b.harm.requests - a.harm.requests || a.startMs - b.startMs || byName(a.id, b.id),
    );
    return {
      hotspots: ranked.slice(0, MAX_HOTSPOTS),
      omitted: this.overShare.omitted + Math.max(0, ranked.length - MAX_HOTSPOTS),
      hotNodeMs: this.overShare.hotNodeMs - this.#measuredMs(overShare) + this.#measuredMs(ofNodes),
      overloads: overloaded.map((span) => this.#overloadOf(span, nodes, diagnosis)),
    };
  }

  /** Extends each episode while its load lasts, and adds the nodes that are as busy meanwhile for the same cause. */
  #toFullExtent(
    overThreshold: readonly EpisodesOfNode[],
    levels: HeatLevels,
    diagnosis: HotspotEvidenceCollector,
  ): EpisodesOfNode[] {
    const nodes = overThreshold.map(({ node }) => node);
    const merged = (episodes: readonly NodeEpisode[]) => mergeOverlapping(episodes, this.#scenario.durationMs);
    const extended = overThreshold.map(({ node, episodes }) => ({
      node,
      episodes: merged(merged(episodes).map((episode) => this.#extend(node, episode, nodes, levels))),
    }));
    const causeOf = (node: NodeRecord, span: BucketSpan) => diagnosis.diagnoseNode(node, span, false).cause;
    const leads = extended.flatMap(({ node, episodes }) =>
      episodes.map((episode) => {
        const span = this.#spanOf(episode);
        return { episode, span, level: levels.of(node, span), cause: causeOf(node, span) };
      }),
    );
    return extended.map(({ node, episodes }) => {
      const all = [...episodes];
      for (const { episode, span, level, cause } of leads) {
        if (all.some((own) => coversMostOf(this.#spanOf(own), span))) continue;
        const shared = level.match(node, span);
        if (shared === undefined || !isSameCause(causeOf(node, shared), cause)) continue;
        const { cooledKey, totalFell } = episode;
        all.push({ ...episodeOver(node, shared, nodes, this.#buckets), cooledKey, totalFell });
      }
      return { node, episodes: merged(all) };
    });
  }

  #extend(node: NodeRecord, episode: NodeEpisode, nodes: readonly NodeRecord[], levels: HeatLevels): NodeEpisode {
    const found = this.#spanOf(episode);
    const span = levels.of(node, found).extend(node, found);
    if (span.from === found.from && span.to === found.to) return episode;
    const { startMs, endMs, meanFactor } = episodeOver(node, span, nodes, this.#buckets);
    return {
      ...episode,
      // An end that stays keeps its time, which is finer than a bucket.
      ...(span.from < found.from && { startMs }),
      ...(span.to > found.to && { endMs }),
      meanFactor,
      peakFactor: Math.max(episode.peakFactor, meanFactor),
    };
  }

  #nodeHotspot(
    node: NodeRecord,
    episode: NodeEpisode,
    diagnosis: HotspotEvidenceCollector,
    context: EpisodeEndContext,
  ) {
    const span = this.#spanOf(episode);
    const found = diagnosis.diagnoseNode(node, span, episode.isSaturated === true);
    return { ...toHotspot(episode, context), ...found, harm: this.harmed.at(node.id, span) };
  }

  /** Converts the episode of a key or partition to a hotspot. Returns undefined for a node's episode. */
  #keyOrPartitionHotspot(episode: FinishedHotEpisode, diagnosis: HotspotEvidenceCollector, context: EpisodeEndContext) {
    const { subject, id, partition } = episode;
    if (partition === undefined) return undefined;
    const span = this.#spanOf(episode);
    const cause = subject === 'key' ? { kind: subject, firstKey: id } : diagnosis.diagnosePartition(partition, span);
    return { ...toHotspot(episode, context), cause, harm: this.harmed.at(partition, span) };
  }

  #overloadOf(span: BucketSpan, nodes: readonly NodeRecord[], diagnosis: HotspotEvidenceCollector): Overload {
    const shares = nodes.flatMap((node) =>
      bucketsWhileNodeRuns(node, span).map((i) => itemAt(node.series.utilisation, i)),
    );
    return {
      startMs: this.#buckets.startMs(span.from),
      endMs: Math.min(this.#scenario.durationMs, this.#buckets.startMs(span.to)),
      busyShare: roundValue(meanOf(shares) ?? 1),
      ...diagnosis.overloadedResource(span),
      harm: this.harmed.at(null, span),
      ...dominantTenant(diagnosis.sampledRequests(nodes, span)),
      ...(diagnosis.hasColdCaches(span) && { hasColdCaches: true as const }),
    };
  }

  #spanOf({ startMs, endMs }: FinishedHotEpisode): BucketSpan {
    const { count, widthMs } = this.#buckets;
    return { from: this.#buckets.at(startMs), to: Math.min(count, Math.ceil((endMs ?? Infinity) / widthMs)) };
  }

  #measuredMs(episodes: readonly Pick<Hotspot, 'startMs' | 'endMs'>[]): number {
    const { warmupMs, durationMs } = this.#scenario;
    return sumSimple(
      episodes.map(({ startMs, endMs }) => Math.max(0, (endMs ?? durationMs) - Math.max(warmupMs, startMs))),
    );
  }
}

function coversMostOf(own: BucketSpan, { from, to }: BucketSpan): boolean {
  return 2 * (Math.min(own.to, to) - Math.max(own.from, from)) > to - from;
}
