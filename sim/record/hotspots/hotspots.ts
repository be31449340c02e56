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
  type HeatWindow,
  type Hotspot,
  type HotspotHarm,
  type NodeRecord,
  nonZeroSpans,
  type Overload,
  type ResourceRecord,
  ResourcesByNode,
  type RunRecord,
} from '../schema.ts';
import { dominantTenant } from './cause.ts';
import { measuredDevices } from './devices.ts';
import { HotspotEvidenceCollector } from './diagnosis.ts';
import { HarmedNodeRequestCounter } from './harm.ts';
import { type EpisodeEndContext, type FinishedHotEpisode, toHotspot } from './hotspot-candidate.ts';
import { type KeyspaceInfo, NodeWorkTracker, type ServedEvent } from './node-work.ts';
import { OverShareDetector } from './over-share.ts';
import { bucketsWhileNodeRuns, sumOver } from './peers.ts';
import { findHotSpells, type HotSpell, hotNodeMs, overlapMs } from './spells.ts';

const MAX_HOTSPOTS = 1_000;
/** How many requests are sampled to find causes: in the whole cluster, and at least for each node. */
const SAMPLE_SIZE = { cluster: 32_768, node: 256 };

type RankedHotspot = Hotspot & { readonly harm: HotspotHarm };

/** What is known of a finished run, to explain its heat. */
interface Evidence {
  readonly nodes: readonly NodeRecord[];
  /** The nodes, partitions and keys that were far over their share of the requests. */
  readonly episodes: readonly FinishedHotEpisode[];
  readonly diagnosis: HotspotEvidenceCollector;
  readonly context: EpisodeEndContext;
}

/** Finds the cause and the harm of each hot data node, hot partition or key, uneven load and overload. */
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
    const { hotspot, durationMs, partitions } = scenario;
    this.overShare = new OverShareDetector(hotspot, durationMs, partitions, data);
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

  /** Ranks the hotspots by harm. `hotNodeMs` covers the time after warm-up, and the hotspots that the record omits. */
  finish(all: NodeRecord[], context: EpisodeEndContext, resources: ResourceRecord[] = []) {
    const nodes = all.filter(({ role }) => role === 'data');
    const scenario = this.#scenario;
    const buckets = this.#buckets;
    const diagnosis = new HotspotEvidenceCollector({
      nodes,
      resources: new ResourcesByNode(resources),
      buckets,
      work: this.#work,
      faults: context.faults,
      rangeLength: this.#keys.rangeLength,
    });
    const episodes = this.overShare.finish();
    const evidence = { nodes, episodes, diagnosis, context };
    const spells = findHotSpells(measuredDevices({ scenario, buckets, nodes: all, resources })).filter(
      ({ device }) => device.hasData,
    );
    const ofNodes = spells.flatMap((spell) => {
      const node = spell.isOverload ? undefined : nodeBehind(spell, spells, nodes);
      return node ? this.#hotspotOf(node, spell, evidence) : [];
    });
    const ofKeys = episodes.flatMap((episode) => this.#keyOrPartitionHotspot(episode, diagnosis, context) ?? []);
    const ranked = [...ofNodes, ...ofKeys].sort(byHarm);
    const overloaded = buckets.zeros();
    for (const { device, isOverload, from, to } of spells)
      if (isOverload && device.kind === 'node') overloaded.fill(1, from, to);
    return {
      hotspots: ranked.slice(0, MAX_HOTSPOTS),
      uneven: this.#unevenLoads(spells, evidence),
      omitted: this.overShare.omitted + Math.max(0, ranked.length - MAX_HOTSPOTS),
      hotNodeMs: hotNodeMs(spells, scenario.warmupMs),
      overloads: nonZeroSpans(overloaded).map((span) => this.#overloadOf(span, nodes, diagnosis)),
    };
  }

  /** Adds to the busiest keys of each node their share of its work. */
  withWorkOfKeys(windows: readonly HeatWindow[]): HeatWindow[] {
    return windows.map((window) => ({
      ...window,
      nodes: window.nodes.map((node) => {
        const shareOf = this.#work.get(node.id)?.keySharesIn(this.#spanOf(window));
        return { ...node, keys: node.keys.map((each) => ({ ...each, workShare: shareOf?.(each.key) })) };
      }),
    }));
  }

  #hotspotOf(node: NodeRecord, spell: HotSpell, { nodes, episodes, diagnosis, context }: Evidence): RankedHotspot {
    const found = diagnosis.diagnoseNode(node, spell, spell.device.kind === 'link');
    // Keys are counted only where requests are far over their share, so those episodes know the keys of a spell.
    const during = episodes.filter((episode) => overlapMs(episode, spell) > 0);
    const own = during.findLast(({ subject, id }) => subject === 'node' && id === node.id);
    const source = own ?? during.findLast(({ subject, id }) => subject === 'key' && id === found.cause.firstKey);
    const ending = (source?.endMs ?? Infinity) <= spell.endMs + context.withinMs ? source : undefined;
    const meanFactor = requestsOverFairShare(node, spell, nodes);
    const episode = {
      subject: 'node',
      id: node.id,
      startMs: spell.startMs,
      endMs: spell.to < this.#buckets.count ? spell.endMs : null,
      peakFactor: Math.max(meanFactor, own?.peakFactor ?? 0),
      meanFactor,
      keys: own?.keys ?? [],
      cooledKey: ending?.cooledKey ?? null,
      totalFell: ending?.totalFell ?? false,
    } as const;
    return { ...toHotspot(episode, context), ...found, harm: this.harmed.at(node.id, spell) };
  }

  /** The nodes that got far more than their share of the requests, and had the time for them. */
  #unevenLoads(spells: readonly HotSpell[], { nodes, episodes, diagnosis, context }: Evidence): RankedHotspot[] {
    const uneven = episodes.flatMap((episode) => {
      const node = episode.subject === 'node' ? nodes.find(({ id }) => id === episode.id) : undefined;
      const isHot = spells.some((spell) => spell.device.nodes.includes(episode.id) && overlapMs(spell, episode) > 0);
      if (node === undefined || isHot) return [];
      const span = this.#spanOf(episode);
      const found = diagnosis.diagnoseNode(node, span);
      return { ...toHotspot(episode, context), ...found, harm: this.harmed.at(node.id, span) };
    });
    return uneven.sort(byHarm);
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

  #spanOf({ startMs, endMs }: Pick<Hotspot, 'startMs' | 'endMs'>): BucketSpan {
    const { count, widthMs } = this.#buckets;
    return { from: this.#buckets.at(startMs), to: Math.min(count, Math.ceil((endMs ?? Infinity) / widthMs)) };
  }
}

function byHarm(a: RankedHotspot, b: RankedHotspot): number {
  return b.harm.requests - a.harm.requests || a.startMs - b.startMs || byName(a.id, b.id);
}

/**
 * The data node whose work explains a spell. For a link, that is the node with most of its bytes, unless that node has
 * a spell of its own meanwhile.
 */
function nodeBehind(spell: HotSpell, spells: readonly HotSpell[], nodes: readonly NodeRecord[]) {
  const users = nodes.filter(({ id }) => spell.device.nodes.includes(id));
  if (spell.device.kind === 'node') return users[0];
  const bytesOf = ({ series }: NodeRecord) => sumOver(series.bytes, spell);
  const allBytes = sumSimple(users.map(bytesOf));
  const node = users.find((each) => 2 * bytesOf(each) > allBytes);
  return spells.some((other) => other.device.id === node?.id && overlapMs(other, spell) > 0) ? undefined : node;
}

/** A hot node's load may be below its fair share, since a slow node serves few requests. */
function requestsOverFairShare(node: NodeRecord, span: BucketSpan, nodes: readonly NodeRecord[]): number {
  const shareOf = (value: (each: NodeRecord) => number) => value(node) / sumSimple(nodes.map(value));
  const fair = shareOf((each) => (each.loadWeight ?? each.weight) * bucketsWhileNodeRuns(each, span).length);
  return fair > 0 ? shareOf(({ series }) => sumOver(series.requests, span)) / fair || 0 : 0;
}
