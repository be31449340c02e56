import { mean, sum } from 'simple-statistics';
import { groupBy } from '../../../../sim/collections.ts';
import {
  type FaultRecord,
  type HarmCause,
  type HotspotCause,
  isLatency,
  isQuestion,
  type RunRecord,
} from '../../../../sim/record/schema.ts';
import type { Scorecard } from '../../statistics/scorecard.ts';

/** What was happening at the affected nodes while requests were lost or slow, such as a fault or an overload. */
export type Circumstance =
  | { readonly kind: 'fault'; readonly fault: string; readonly targets: readonly string[]; readonly isAfter: boolean }
  | { readonly kind: 'clients-among-servers'; readonly fault: string }
  | { readonly kind: 'hot'; readonly cause: HotspotCause }
  | { readonly kind: 'overload' | 'moves' }
  | { readonly kind: 'busy'; readonly share: number };

export interface Cause extends Pick<HarmCause, 'role' | 'how'> {
  /** This cause's share of the lost or slow requests, over all seeds that the explanation covers. */
  readonly share: number;
  /** The affected nodes, by the user's names. Empty unless a few nodes account for most of the requests. */
  readonly nodes: readonly string[];
  /** When the requests were harmed. Null for a long run, which plays requests only in a short window. */
  readonly span: { readonly fromMs: number; readonly toMs: number } | 'throughout' | null;
  readonly circumstance: Circumstance | null;
  /** The seed that `nodes`, `span` and `circumstance` come from; null if all seeds point to the same nodes. */
  readonly seed: number | null;
}

/** Why a variant lost requests, or answered them more slowly than an objective allows. */
export interface Harm {
  readonly variant: string;
  readonly figure: string;
  /** The latency limit that the requests exceeded; null for lost requests. */
  readonly limitMs: number | null;
  readonly isMissedObjective: boolean;
  /** The commonest cause, and also the second commonest unless the first explains two thirds of the requests. */
  readonly causes: readonly Cause[];
}

const LOST_REQUEST_FIGURES = /(^|\.)(availability|failed|unknown|goodputPerS)$/;
/** Figures of the windows before and after a long run's moves. The record keeps no requests of those windows. */
const CALM_WINDOW_FIGURES = ['getP99BeforeMs', 'getP99AfterMs'];
/** Lost requests explain a missed goodput objective only if they make up at least this share of the shortfall. */
const MIN_GOODPUT_SHARE = 0.5;
const MIN_DOMINANT_SHARE = 2 / 3;
const MAX_NAMED = 3;
/**
 * Harm lasts "throughout the run" if its span covers this share of the run. A span holds only nine in ten harmed
 * requests.
 */
const MIN_WHOLE_RUN_SHARE = 0.75;
/**
 * Slack around a fault: a harmed request may be sent just before the fault, and harm may begin shortly after its end.
 */
const BEFORE_FAULT_MS = 1_000;
const AFTER_FAULT_MS = 5_000;

/**
 * Explains the objectives that were missed through slow or lost requests, then lost requests that no objective covers.
 * Within each group the baseline comes first.
 */
export function findHarms(records: readonly RunRecord[], card: Scorecard): Harm[] {
  const ran = (name: string) => records.filter(({ variant }) => variant.name === name);
  const missed = card.slos.flatMap(({ variant, figure, failedSeeds, max, min }) => {
    const failed = ran(variant).filter(({ seed }) => failedSeeds.includes(seed));
    if (isLatency(figure)) return explainHarm(failed, figure, max) ?? [];
    if (!isHurtByLostRequests(figure)) return [];
    const lost = figure.replace(LOST_REQUEST_FIGURES, '$1availability');
    const explained = figure.endsWith('goodputPerS')
      ? failed.filter((each) => lossesExplainGoodput(each, figure, lost, min))
      : failed;
    return explainHarm(explained, lost, null) ?? [];
  });
  const distinct = [...groupBy(missed, ({ variant, figure }) => `${variant}\n${figure}`).values()].flatMap((same) =>
    same.slice(0, 1),
  );
  const isJudged = card.slos.some(({ figure }) => isHurtByLostRequests(figure));
  const lost = (isJudged ? [] : card.variants).flatMap((name) => explainHarm(ran(name), 'availability', null) ?? []);
  const isOfBaseline = ({ variant }: Harm) => Number(variant === card.baseline);
  return [distinct, lost.map((harm) => ({ ...harm, isMissedObjective: false }))].flatMap((harms) =>
    harms.sort((a, b) => isOfBaseline(b) - isOfBaseline(a)),
  );
}

export function isHurtByLostRequests(figure: string): boolean {
  return LOST_REQUEST_FIGURES.test(figure);
}

function lossesExplainGoodput(record: RunRecord, figure: string, lost: string, min: number | null): boolean {
  const goodput = record.figures[figure]?.value;
  if (goodput == null) return false;
  const offered = goodput / (record.figures[lost]?.value ?? 1);
  return goodput === 0 || min === null || offered - goodput >= MIN_GOODPUT_SHARE * (min - goodput);
}

function explainHarm(records: readonly RunRecord[], figure: string, limitMs: number | null): Harm | undefined {
  // A long run takes its availability from the outages of partitions, and not from the requests of its window.
  const found = records
    .filter(({ longRun }) => longRun === undefined || (limitMs !== null && !CALM_WINDOW_FIGURES.includes(figure)))
    .flatMap((record) =>
      (record.harmed ?? []).filter((each) => each.figure === figure).map((each) => ({ record, ...each })),
    );
  const all = sum(found.map(({ requests }) => requests));
  const ofSeeds = found.flatMap(({ record, causes }) => causes.map((cause) => ({ record, cause })));
  const [first, second] = [...groupBy(ofSeeds, ({ cause }) => cause.role + cause.how).values()]
    .flatMap((same) => mergeCauseOverSeeds(same, all) ?? [])
    .sort((a, b) => b.share - a.share);
  const variant = found[0]?.record.variant.name;
  if (first === undefined || variant === undefined) return undefined;
  const causes = first.share >= MIN_DOMINANT_SHARE || second === undefined ? [first] : [first, second];
  return { variant, figure, limitMs, isMissedObjective: true, causes };
}

interface CauseInRun {
  readonly record: RunRecord;
  readonly cause: HarmCause;
}

function mergeCauseOverSeeds(seen: readonly CauseInRun[], all: number): Cause | undefined {
  const [worst] = seen.toSorted((a, b) => b.cause.requests - a.cause.requests);
  if (worst === undefined) return undefined;
  const { record, cause } = worst;
  const { durationMs, warmupMs } = record.scenario;
  const ids = mostAffectedNodes(worst);
  const toMs = Math.min(durationMs, cause.toMs);
  const isThroughout = toMs - cause.fromMs >= MIN_WHOLE_RUN_SHARE * (durationMs - warmupMs);
  const isAlike = seen.every((other) => String(mostAffectedNodes(other).toSorted()) === String(ids.toSorted()));
  return {
    role: cause.role,
    how: cause.how,
    share: sum(seen.map((each) => each.cause.requests)) / all,
    nodes: nodeNames(record, ids),
    span: record.longRun ? null : isThroughout ? 'throughout' : { fromMs: cause.fromMs, toMs },
    circumstance: findCircumstance(worst, ids),
    seed: isAlike || ids.length === 0 ? null : record.seed,
  };
}

/**
 * The smallest set of nodes that accounts for most of a cause's requests. Empty if the harm is spread over many nodes.
 */
function mostAffectedNodes({ record, cause }: CauseInRun): string[] {
  const peers = record.nodes.filter(({ role }) => role === cause.role).length;
  for (let count = 1; count <= Math.min(MAX_NAMED, cause.nodes.length); count++) {
    const share = sum(cause.nodes.slice(0, count).map((node) => node.count)) / cause.requests;
    const isNextAlike = 2 * (cause.nodes[count]?.count ?? 0) > (cause.nodes[count - 1]?.count ?? 0);
    if (share >= MIN_DOMINANT_SHARE && !isNextAlike && (count < peers || peers === 1))
      return cause.nodes.slice(0, count).map(({ id }) => id);
  }
  return [];
}

export function nodeNames({ nodes }: RunRecord, ids: readonly string[]): string[] {
  return ids.map((id) => nodes.find((node) => node.id === id)?.name ?? id);
}

function findCircumstance({ record, cause }: CauseInRun, ids: readonly string[]): Circumstance | null {
  const { fromMs, toMs } = cause;
  const peers = record.nodes.filter(({ role }) => role === cause.role).map(({ id }) => id);
  const coversHalf = (span: { readonly startMs: number; readonly endMs: number | null }) =>
    2 * (Math.min(toMs, span.endMs ?? toMs) - Math.max(fromMs, span.startMs - BEFORE_FAULT_MS)) >= toMs - fromMs;
  const beginsWith = ({ startMs, endMs }: FaultRecord) =>
    fromMs >= startMs - BEFORE_FAULT_MS && fromMs <= (endMs ?? startMs) + AFTER_FAULT_MS;
  const strikesThem = ({ targets }: FaultRecord) => {
    const struck = (ids.length > 0 ? ids : peers).filter((id) => targets.includes(id)).length;
    return ids.length > 0 || cause.nodeCount === 0 ? struck > 0 : 2 * struck >= cause.nodeCount;
  };
  // Ignore the faults in a long run's window: they only recreate the cluster's state at that moment.
  const faults = record.longRun
    ? []
    : record.faults.filter((fault) => !isQuestion(fault) && fault.effects > 0).toReversed();
  const ofFault = (fault: FaultRecord): Circumstance => {
    const isOfServers = cause.role === 'client' && fault.targets.some((id) => !peers.includes(id));
    if (isOfServers) return { kind: 'clients-among-servers', fault: fault.kind };
    return { kind: 'fault', fault: fault.kind, targets: nodeNames(record, fault.targets), isAfter: !coversHalf(fault) };
  };
  const own = faults.filter(strikesThem);
  const direct = own.find(coversHalf) ?? own.find(beginsWith);
  if (direct !== undefined) return ofFault(direct);
  if (cause.role === 'data') {
    const hot = record.hotspots.find((each) => each.subject === 'node' && ids.includes(each.id) && coversHalf(each));
    if (hot?.cause !== undefined) return { kind: 'hot', cause: hot.cause };
  }
  // Blame a fault on other nodes only if it is the only one that coincides; among several, any may be harmless.
  const [coinciding, ...others] = faults.filter((fault) => beginsWith(fault) && fault.startMs > 0);
  if (coinciding !== undefined && others.length === 0) return ofFault(coinciding);
  if (record.overloads?.some(coversHalf)) return { kind: 'overload' };
  if (record.ledger.entries.some(coversHalf)) return { kind: 'moves' };
  if (cause.how !== 'slow' || cause.role === 'none') return null;
  return utilisationDuring(record, cause, ids.length > 0 ? ids : peers);
}

/** The mean utilisation of these nodes while a cause harmed requests, as a circumstance; null if it is not known. */
function utilisationDuring(
  record: RunRecord,
  { fromMs, toMs, role }: HarmCause,
  ids: readonly string[],
): Circumstance | null {
  const within = (series: readonly number[]) =>
    series.slice(fromMs / record.buckets.widthMs, toMs / record.buckets.widthMs);
  const busy = record.nodes.filter(({ id }) => ids.includes(id)).flatMap(({ series }) => within(series.utilisation));
  // Only the leader of metadata is busy, so a mean over its members would mislead.
  return busy.length === 0 || role === 'metadata' ? null : { kind: 'busy', share: mean(busy) };
}
