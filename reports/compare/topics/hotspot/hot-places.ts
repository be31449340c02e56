import { sum } from 'simple-statistics';
import { isDataHardware } from '../../../../sim/notices/resources.ts';
import {
  type HarmedRequestsRecord,
  type HarmSpan,
  isAbout,
  isTail,
  type Overload,
  type RunRecord,
  requestScopeOf,
} from '../../../../sim/record/schema.ts';
import { CLUSTER_OVERLOAD_THRESHOLD } from '../../../answer/messages/hotspot.ts';
import type { RequestScope } from '../../statistics/harm/slow-limits.ts';
import { type Bottleneck, explainsSymptom, findBottlenecks, findNotableBottlenecks } from './bottlenecks.ts';
import { groupHotspots, type HotNodePeriod, type HotspotGroup, isMostlyHotDuring, spanOfEpisodes } from './groups.ts';
import { patternExplainsCause } from './hot-nodes.ts';
import { isHarmfulOverload } from './overload.ts';

/** One row of what was hot: the hotspots of one cause, an overload of all data nodes, or other saturated resources. */
export interface HotspotTableRow extends Omit<HotspotGroup, 'episodes'> {
  readonly overload?: Overload;
  readonly bottleneck?: Bottleneck;
  /** The number of client requests that were lost at this place, or exceeded a latency limit of the scenario there. */
  readonly harmed: number;
  /** Set for a resource that was full, but too briefly or mildly for a hotspot. */
  readonly mild?: { readonly isHarmless: boolean };
}

/**
 * Finds what was hot in a run, the most harmful first. Each harmed request is charged only once, to the first place
 * that was hot at its node while it was sent.
 */
export function hotspotTableRows(record: RunRecord): HotspotTableRow[] {
  const { overloads = [], scenario } = record;
  const places = [
    ...groupHotspots(record).map((group) => ({ ...group, cause: withKnownKeys(group.cause, record) })),
    ...overloads.map((overload) => ({
      overload,
      cause: undefined,
      episodes: [overload],
      names: [],
      span: spanOfEpisodes([overload], scenario.durationMs),
      busyShare: overload.busyShare,
      resource: overload.resource,
      ended: '',
      endsInWarmUp: overload.endMs <= scenario.warmupMs,
    })),
  ].map((place) => ({ ...place, harmed: 0 }));
  const measured = places.filter(({ endsInWarmUp }) => !endsInWarmUp);
  const bottlenecks = findNotableBottlenecks(record);
  const full = bottlenecks
    .filter((bottleneck) => !measured.some((place) => covers(place, bottleneck)))
    .map(bottleneckRow);
  for (const symptom of distinctHarm(record).flatMap(({ causes }) => causes)) {
    if (symptom.how === 'no-space') continue;
    const onTheWay = full.find(({ bottleneck }) => explainsSymptom(bottleneck, symptom, record));
    const rivals = measured.filter(
      (place) => symptom.role === 'data' && (!onTheWay || bottlenecks.some((each) => covers(place, each))),
    );
    const charge = (node: string | null, count: number, span: HarmSpan) => {
      const place = rivals.find(({ episodes }) => isMostlyHotDuring(episodes, node, span)) ?? onTheWay;
      if (place !== undefined) place.harmed += count;
    };
    for (const [i, { id, count }] of symptom.nodes.entries()) charge(id, count, symptom.nodeSpans?.[i] ?? symptom);
    // Only an overload is known to cover the nodes that the symptom does not list.
    charge(null, symptom.requests - sum(symptom.nodes.map(({ count }) => count)), symptom);
  }
  return [...full, ...places].sort((a, b) => b.harmed - a.harmed || Number(a.endsInWarmUp) - Number(b.endsInWarmUp));
}

/**
 * The rows that the page shows. If nothing was hot, the resource that was full for longest gets a row all the same,
 * since the run map shows it dark.
 */
export function notableHotspotRows(record: RunRecord): HotspotTableRow[] {
  const rows = hotspotTableRows(record).filter(isNotable);
  if (rows.length > 0) return rows;
  return findBottlenecks(record)
    .filter(({ isMostlySyncing }) => !isMostlySyncing)
    .slice(0, 1)
    .map((bottleneck) => ({ ...bottleneckRow(bottleneck), mild: { isHarmless: harmedNobody(bottleneck, record) } }));
}

/** Without a latency limit, a record does not say whether requests were slow. */
function harmedNobody({ nodes, span }: Bottleneck, record: RunRecord): boolean {
  const meanwhile = distinctHarm(record)
    .flatMap(({ causes }) => causes)
    .filter(({ fromMs, toMs }) => fromMs <= span.endMs && toMs >= span.startMs);
  return hasExplicitLatencyLimit(record) && !meanwhile.some((each) => each.nodes.some(({ id }) => nodes.includes(id)));
}

/** There is nothing to act on in a popular key whose nodes stay idle, or in a harmless time near the limit. */
function isNotable({ overload, names, harmed }: HotspotTableRow): boolean {
  if (overload === undefined) return names.length > 0;
  return harmed > 0 || isHarmfulOverload(overload) || overload.busyShare >= CLUSTER_OVERLOAD_THRESHOLD;
}

function bottleneckRow(bottleneck: Bottleneck) {
  return { ...bottleneck, bottleneck, cause: undefined, ended: '', endsInWarmUp: false, harmed: 0 };
}

/** Whether a hotspot or an overload already stands for these resources. */
function covers(
  { overload, resource, episodes }: HotspotTableRow & { episodes: readonly HotNodePeriod[] },
  bottleneck: Bottleneck,
): boolean {
  if (overload !== undefined) return isDataHardware(bottleneck);
  return resource === bottleneck.resource && episodes.some(({ id = '' }) => bottleneck.nodes.includes(id));
}

/** Replaces a hot range's ends, which a node only samples, by those of the key map, so that they match the answer. */
function withKnownKeys(cause: HotspotTableRow['cause'], { keyMap }: RunRecord): HotspotTableRow['cause'] {
  if (cause?.kind !== 'range') return cause;
  const range = keyMap?.patterns.find((each) => each.kind === 'range' && patternExplainsCause(each, cause));
  const { firstKey, lastKey } = range ?? cause;
  return { ...cause, firstKey, lastKey };
}

/** Whether the scenario sets a latency limit. Without one, a record does not say where requests were slow. */
export function hasExplicitLatencyLimit({ scenario: { slo, slowAboveMs } }: RunRecord): boolean {
  return slowAboveMs !== undefined || slo.some(({ figure, max }) => isTail(figure) && max !== undefined);
}

/** Picks records of harm that share no request, since a request is recorded under every figure that covers it. */
function distinctHarm({ harmed = [], scenario, sent }: RunRecord): HarmedRequestsRecord[] {
  const ofAllLoads = harmed.filter(({ figure }) => requestScopeOf(figure).load === '');
  if (scenario.slowAboveMs !== undefined) return ofAllLoads.filter(({ figure }) => isAbout(figure, 'losses', 'harm'));
  const slow: HarmedRequestsRecord[] = [];
  for (const harm of harmed.filter(({ figure }) => isTail(figure)).sort((a, b) => b.requests - a.requests)) {
    const scope = requestScopeOf(harm.figure);
    const maxMs = scenario.slo.find(({ figure }) => figure === harm.figure)?.max ?? 0;
    // A more specific objective may allow some of these requests more time.
    const isTooStrict = sent?.groups.some((group) => shareRequests(group, scope) && (group.slowAboveMs ?? 0) > maxMs);
    if (!isTooStrict && !slow.some(({ figure }) => shareRequests(requestScopeOf(figure), scope))) slow.push(harm);
  }
  return [...ofAllLoads.filter(({ figure }) => isAbout(figure, 'losses')), ...slow];
}

function shareRequests(a: RequestScope, b: RequestScope): boolean {
  return (a.load === b.load || a.load === '' || b.load === '') && (a.op === b.op || a.op === 'all' || b.op === 'all');
}
