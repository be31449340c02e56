import { sum } from 'simple-statistics';
import { meanOf } from '../../../../sim/base/collections.ts';
import {
  type HeatWindow,
  NODE_STATES,
  type NodeRecord,
  ResourcesByNode,
  type RunRecord,
} from '../../../../sim/record/schema.ts';
import type { HotNodeLoad } from '../../../answer/messages/hotspot.ts';
import { viewOf } from '../../../run/view.ts';
import { timeBucketRange } from './bottlenecks.ts';
import { groupHotspots, spanOfPeriods } from './groups.ts';

export interface Span {
  readonly startMs: number;
  readonly endMs: number;
}

/** The key that makes nodes hot in one run. All figures cover the span in which it was hot, after warm-up. */
export interface HotKey extends Span {
  readonly key: string;
  readonly partition: number;
  readonly requestsPerS: number;
  /** The key's share of all requests to data nodes. */
  readonly share: number;
  /** The nodes that serve the key, the busiest first. */
  readonly nodes: readonly { readonly name: string; readonly busyShare: number }[];
  /** The part of the busiest node's `busyShare` that the key causes, and whether that explains its lead over others. */
  readonly causedShare: number;
  readonly explainsLoad: boolean;
  /** The resource, such as disk or link, that the `busyShare` values refer to. */
  readonly resource: HotNodeLoad['resource'];
  /** The mean utilisation of the data nodes that do not serve the key; null if there are none. */
  readonly othersBusyShare: number | null;
  /**
   * The nodes that this key turned into hotspots, with their own span, and the other nodes' utilisation in that span.
   */
  readonly hotspot: (HotNodeLoad & Pick<HotKey, 'othersBusyShare'>) | null;
}

/** A key with fewer requests than this may stand out by chance. */
const MIN_REQUESTS = 100;
/** A key explains a hot node if the key makes up this share of the node's requests. */
const MIN_SHARE_OF_NODE = 1 / 3;
/** A node counts as hot from this multiple of the mean number of requests per node. */
const MIN_NODE_LOAD = 1.4;
/**
 * A replica serves a key if it gets this share of the busiest replica's requests for the key. Others take only writes.
 */
const MIN_SERVING_SHARE = 0.2;

/** Finds the key that makes nodes hot. Undefined if no key stands out, or if the record is too old to have `heat`. */
export function findHotKey(record: RunRecord): HotKey | undefined {
  const measured = (record.heat ?? []).filter(({ startMs }) => startMs >= record.scenario.warmupMs);
  const [key] = sumRequestsBy(keyCountsIn(measured), (count) => count.key)[0] ?? [];
  if (key === undefined) return undefined;
  const windows = windowsAroundPeak(measured, key);
  const counted = {
    startMs: Math.min(...windows.map(({ startMs }) => startMs)),
    endMs: Math.max(...windows.map(({ endMs }) => endMs)),
  };
  const group = groupHotspots(record).find(({ cause }) => cause?.kind === 'key' && cause.firstKey === key);
  const { warmupMs, durationMs } = record.scenario;
  const episodes = record.hotspots.flatMap(({ subject, id, startMs, endMs }) =>
    subject === 'key' && id === key && (endMs ?? Infinity) > warmupMs ? { startMs, endMs: endMs ?? durationMs } : [],
  );
  // The windows are coarse, so a key that comes or goes takes the times of its own episodes.
  const span = episodes.length > 0 && !group && windows.length < measured.length ? spanOfPeriods(episodes) : counted;
  const counts = keyCountsIn(windows, key);
  const requests = sumRequests(counts);
  const cells = windows.flatMap(({ nodes }) => nodes);
  const byNode = sumRequestsBy(counts, ({ id }) => id);
  const serving = new Map(byNode.filter(([, own]) => own >= MIN_SERVING_SHARE * (byNode[0]?.[1] ?? 0)));
  const resource =
    group?.resource ?? new ResourcesByNode(record.resources).busiest([...serving.keys()], bucketsIn(record, span));
  const running = nodesByUtilisation(record, span, resource);
  const heatsNode = sumRequestsBy(cells, ({ id }) => id).some(
    ([id, all]) =>
      all * running.length >= MIN_NODE_LOAD * sumRequests(cells) && (serving.get(id) ?? 0) >= MIN_SHARE_OF_NODE * all,
  );
  const isHotspot = episodes.some(({ endMs }) => endMs > span.startMs);
  const nodes = running.filter(({ id }) => serving.has(id)).map(({ name, busyShare }) => ({ name, busyShare }));
  const [partition] = sumRequestsBy(counts, (count) => count.partition)[0] ?? [];
  if (partition === undefined || requests < MIN_REQUESTS || nodes.length === 0 || !(heatsNode || isHotspot))
    return undefined;
  const othersIn = (time: Span, hot: readonly string[] = []) =>
    meanOf(
      nodesByUtilisation(record, time, resource)
        .filter(({ id, name }) => !serving.has(id) && !hot.includes(name))
        .map(({ busyShare }) => busyShare),
    );
  const othersBusyShare = othersIn(span);
  const { id: busiest, busyShare = 0 } = running.find(({ id }) => serving.has(id)) ?? {};
  const causedShare =
    busyShare *
    workShareOf(
      key,
      cells.filter(({ id }) => id === busiest),
    );
  return {
    key,
    partition,
    ...span,
    requestsPerS: (1_000 * requests) / (counted.endMs - counted.startMs),
    share: shareOfKey(key, windowsInPhase(windows, record)),
    nodes,
    resource,
    causedShare,
    explainsLoad: group !== undefined || 2 * causedShare >= busyShare - (othersBusyShare ?? 0),
    othersBusyShare,
    hotspot: group
      ? {
          names: group.names,
          busyShare: group.busyShare,
          span: group.span,
          resource,
          othersBusyShare: othersIn(viewOf(record).measured.isWhole ? group.span : span, group.names),
        }
      : null,
  };
}

/** A key's share of one node's work in these windows. An older record has only its share of the requests. */
function workShareOf(key: string, cells: HeatWindow['nodes']): number {
  const shares = cells.map(({ keys, requests }) => {
    const own = keys.find((each) => each.key === key);
    return own === undefined ? 0 : (own.workShare ?? own.requests / requests);
  });
  return meanOf(shares) ?? 0;
}

/** The data nodes that ran in this span, the busiest first: by disk or CPU, or by link if `resource` is `link`. */
export function nodesByUtilisation(record: RunRecord, span: Span, resource?: HotNodeLoad['resource']) {
  const links = resource === 'link' ? new ResourcesByNode(record.resources) : undefined;
  return record.nodes
    .flatMap((node) => {
      const own = node.role === 'data' ? meanUtilisation(node, record, span) : null;
      if (own === null) return [];
      const busyShare = links?.busyShare([node.id], 'link', bucketsIn(record, span)) ?? own;
      return { id: node.id, name: node.name ?? node.id, busyShare };
    })
    .sort((a, b) => b.busyShare - a.busyShare);
}

function bucketsIn(record: RunRecord, { startMs, endMs }: Span) {
  return timeBucketRange(record, { fromMs: startMs, toMs: endMs });
}

const RUNNING_STATES = [NODE_STATES.indexOf('up'), NODE_STATES.indexOf('draining')];

/** A node's mean utilisation while it was running within the span; null if the node did not run then. */
function meanUtilisation({ series }: NodeRecord, { buckets }: RunRecord, { startMs, endMs }: Span): number | null {
  const isWithin = (i: number) => i * buckets.widthMs >= startMs && i * buckets.widthMs < endMs;
  return meanOf(series.utilisation.filter((_, i) => isWithin(i) && RUNNING_STATES.includes(series.state[i] ?? -1)));
}

/** The windows that lie within a phase of the traffic, or all if none does. The others would dilute its hot key. */
function windowsInPhase(windows: readonly HeatWindow[], { scenario }: RunRecord): readonly HeatWindow[] {
  const within = windows.filter(({ startMs, endMs }) =>
    scenario.trafficPhases?.some((phase) => phase.startMs <= startMs && endMs <= phase.endMs),
  );
  return within.length > 0 ? within : windows;
}

function shareOfKey(key: string, windows: readonly HeatWindow[]): number {
  return sumRequests(keyCountsIn(windows, key)) / sumRequests(windows.flatMap(({ nodes }) => nodes));
}

/** The windows from the first to the last in which the key has at least half of its peak rate. */
function windowsAroundPeak(windows: readonly HeatWindow[], key: string): readonly HeatWindow[] {
  const rates = windows.map((window) => sumRequests(keyCountsIn([window], key)) / (window.endMs - window.startMs));
  const isHigh = (rate: number) => 2 * rate >= Math.max(...rates);
  return windows.slice(rates.findIndex(isHigh), rates.findLastIndex(isHigh) + 1);
}

function keyCountsIn(windows: readonly HeatWindow[], only?: string) {
  return windows
    .flatMap(({ nodes }) => nodes.flatMap(({ id, keys }) => keys.map((count) => ({ id, ...count }))))
    .filter(({ key }) => only === undefined || key === only);
}

interface Counted {
  readonly requests: number;
}

function sumRequests(counts: readonly Counted[]): number {
  return sum(counts.map(({ requests }) => requests));
}

/** Sums the requests of each group, and sorts the largest sum first. */
function sumRequestsBy<T extends Counted, Group>(counts: readonly T[], groupOf: (count: T) => Group) {
  return Array.from(Map.groupBy(counts, groupOf), ([group, own]) => [group, sumRequests(own)] as const).sort(
    (a, b) => b[1] - a[1],
  );
}
