import {
  type FaultRecord,
  isBusyNodeHotspot,
  isOperatorQuery,
  type NodeRecord,
  type PartialRecord,
} from '../../../sim/record/schema.ts';
import { shorten } from '../../answer/format.ts';
import { describeCause, formatKey } from '../../answer/messages/hotspot.ts';
import { nameFault, nameKindOfFault } from '../../answer/messages/script.ts';
import {
  type Bins,
  chooseBins,
  fillGapsWithZero,
  MAX_TIME_BINS,
  maxPerBin,
  meanPerBin,
} from '../../charts/data/bins.ts';
import { busierDirection, fullLinks } from '../../charts/data/link-series.ts';
import { trafficPhaseLabel } from '../../charts/data/names.ts';
import { nodeStateSpans } from '../../charts/data/node-states.ts';
import type { Incident } from '../../compare/statistics/harm/incident.ts';
import { seriesClockOf } from '../../compare/statistics/long-runs.ts';
import { type MainOperation, mainOperationOf } from '../../compare/statistics/main-operation.ts';
import { clientSeries } from './client-series.ts';
import { type AnimationClip, truncateMoves } from './clip.ts';
import { dataAnimationOf } from './data-animation.ts';
import { groupNodesIntoTiles } from './tiles.ts';

const MIN_FRAMES = 25;
/** Size limits that all animations of a page share, which keep the page small. */
const MAX_IN_PAGE = { nodeFrames: 16_000, moves: 6_000, decisions: 1_800, nodesWithKeys: 144 };
/**
 * A role other than data is drawn only if one of its nodes has a fault, loses leadership, or reaches this utilisation.
 */
const MIN_NOTABLE_BUSY = 0.8;

const NONE = { entries: [], omitted: 0 };

/** One run, reduced for the animated cluster picture. It is plain JSON with one value for each frame. */
export type RunAnimation = ReturnType<typeof animationOf>;

interface AnimationOptions {
  /** The number of animations on the page. Frames and lists are reduced so that all of them fit. */
  readonly animationCount?: number;
  /** The deciding figure. The animation shows the latency of that figure's operation, or else that of `operation`. */
  readonly figure?: string;
  readonly operation?: MainOperation;
  /** The incident found across all compared runs, so that all animations use the same limits for slow requests. */
  readonly incident?: Incident | null;
}

/** Reduces a run's record to the frames of the cluster animation. */
export function animationOf(
  record: PartialRecord,
  { animationCount = 2, figure = '', incident = null, operation = mainOperationOf([record]) }: AnimationOptions = {},
) {
  const { scenario, buckets, ledger = NONE, hotspots = [], decisions: log = NONE, longRun } = record;
  const most = (what: keyof typeof MAX_IN_PAGE) => Math.floor(MAX_IN_PAGE[what] / animationCount);
  const nodes = nodesToDraw(record);
  const links = fullLinks(record);
  const maxFrames = Math.max(
    MIN_FRAMES,
    Math.min(MAX_TIME_BINS, Math.floor(most('nodeFrames') / (nodes.length + links.length))),
  );
  const bins = chooseBins(buckets.count, MAX_TIME_BINS);
  const nodeBins = chooseBins(bins.count, maxFrames);
  const indexes = new Map(nodes.map(({ id }, i) => [id, i]));
  const indexOf = (id: string) => indexes.get(id) ?? -1;
  const spanOf = ({ startMs, endMs }: { startMs: number; endMs: number | null }) => ({
    startMs: Math.round(startMs),
    endMs: Math.round(endMs ?? scenario.durationMs),
  });
  // A long run's decisions are timed from the start of the whole run, so they do not fit the axis of its short window.
  const decisions = longRun === undefined ? log.entries.slice(0, most('decisions')) : [];
  const clip: AnimationClip = {
    clock: seriesClockOf(record),
    durationMs: scenario.durationMs,
    frames: bins.count,
    frameMs: bins.merged * buckets.widthMs,
    clients: clientSeries(record, figure, bins, incident, operation),
    faults: record.faults
      .filter((fault) => !isOperatorQuery(fault))
      .map((fault) => ({ ...spanOf(fault), ...describeFault(fault, nodes) })),
    phases: (scenario.trafficPhases ?? []).map((phase) => ({ ...spanOf(phase), label: trafficPhaseLabel(phase) })),
    ...truncateMoves(ledger, most('moves'), scenario.durationMs),
    movedBytesPerS: movedBytesPerS(record, bins),
    degraded: fillGapsWithZero(maxPerBin(record.durability?.underReplicated ?? [], bins)),
    unavailable: fillGapsWithZero(maxPerBin(record.durability?.unavailable ?? [], bins)),
    lost: fillGapsWithZero(maxPerBin(record.durability?.lost ?? [], bins)),
  };
  const data = dataAnimationOf(record, clip, { frames: maxFrames, moves: most('moves') });
  return {
    ...clip,
    variant: record.variant.name,
    seed: record.seed,
    command: record.command,
    /** Whether the replay command accepts `--at`. */
    canStop: true,
    /** For a long run, the time in the whole run at which the animated window was simulated; otherwise null. */
    windowAtMs: longRun?.windowAtMs ?? null,
    isBySending: record.sent !== undefined,
    warmupMs: scenario.warmupMs,
    /** The series of the drawn nodes, followed by those of saturated links, which get tiles too. */
    nodes: [
      ...nodes.map((node) => nodeSeries(node, bins, nodeBins)),
      ...links.map((link) => linkSeries(link, bins, nodeBins)),
    ],
    ...groupNodesIntoTiles(nodes, links),
    leaders: leadersOf(record, nodes),
    states: nodeStateSpans(nodes, bins),
    data,
    hotspots: hotspots
      .filter(isBusyNodeHotspot)
      .map((spot) => ({ ...spanOf(spot), node: indexOf(spot.id), cause: spot.cause ? describeCause(spot.cause) : '' })),
    decisions: decisions.map(({ atMs, by, subject, chose, why }) => ({
      atMs: Math.round(atMs),
      nodes: `${subject} ${chose}`.split(/,? /).flatMap((word) => indexes.get(word) ?? []),
      text: shorten(`${by}, ${subject}: ${chose}; ${why}`, 200),
    })),
    /** The time after which decisions were left out of the animation; null if it has all decisions. */
    decisionsUntilMs: log.entries.length + log.omitted > decisions.length ? (decisions.at(-1)?.atMs ?? 0) : null,
    keys: busiestKeysByWindow(record, most('nodesWithKeys')),
  };
}

function describeFault(fault: FaultRecord, drawn: readonly NodeRecord[]) {
  const refused = fault.refused === undefined ? '' : ', refused';
  const targeted = drawn.filter(({ id }) => fault.targets.includes(id));
  const targets = fault.targets.map((target) => targeted.find(({ id }) => id === target)?.name ?? target);
  return {
    kind: `${nameKindOfFault(fault.kind)}${refused}`,
    label: `${nameFault({ ...fault, targets })}${refused}`,
    line: shorten(fault.line, 160),
    nodes: targeted.map(({ id }) => id),
  };
}

/** The mean of a series in each frame. In a large cluster several frames share one mean, which keeps the page small. */
function meansByFrame(values: readonly number[], bins: Bins, { count, merged }: Bins): number[] {
  const coarse = meanPerBin(values, { count, merged: merged * bins.merged });
  return Array.from({ length: bins.count }, (_, frame) => coarse[Math.floor(frame / merged)] ?? 0);
}

function nodeSeries({ id, name = id, role, series }: NodeRecord, bins: Bins, coarse: Bins) {
  return {
    id,
    name,
    role,
    busyPercent: meansByFrame(series.utilisation, bins, coarse).map((share) => Math.round(100 * share)),
    queue: meansByFrame(series.queueMean, bins, coarse).map(Math.round),
  };
}

function linkSeries({ directions, ...link }: ReturnType<typeof fullLinks>[number], bins: Bins, coarse: Bins) {
  const shares = meansByFrame(busierDirection(directions), bins, coarse);
  return { ...link, busyPercent: shares.map((share) => Math.round(100 * share)), queue: [] };
}

/** The rate at which data moves in each frame, summed over all causes. */
function movedBytesPerS({ ledger, buckets }: PartialRecord, bins: Bins): number[] {
  const byCause = Object.values<readonly number[]>(ledger?.movedBytes ?? {}).map((bytes) => meanPerBin(bytes, bins));
  return Array.from({ length: bins.count }, (_, frame) =>
    Math.round((1_000 * byCause.reduce((sum, bytes) => sum + (bytes[frame] ?? 0), 0)) / buckets.widthMs),
  );
}

/** The history of metadata leaders. Empty unless several metadata nodes are drawn. */
function leadersOf({ leaders = [] }: PartialRecord, drawn: readonly NodeRecord[]) {
  return drawn.filter(({ role }) => role === 'metadata').length > 1 ? leaders : [];
}

function nodesToDraw({ nodes, faults, leaders = [] }: PartialRecord): NodeRecord[] {
  const deposed = leaders.slice(0, -1).map(({ node }) => node);
  const targeted = new Set([...faults.flatMap(({ targets }) => targets), ...deposed]);
  const isNotable = ({ id, role, series }: NodeRecord) =>
    (targeted.has(id) && role !== 'client') || series.utilisation.some((share) => share >= MIN_NOTABLE_BUSY);
  const roles = new Set(nodes.filter(isNotable).map(({ role }) => role));
  return nodes.filter(({ role }) => role === 'data' || roles.has(role));
}

/**
 * The busiest keys in each time window, for at most `most` nodes. Hot nodes come first, then the busiest other nodes.
 */
function busiestKeysByWindow({ heat = [], hotspots = [] }: PartialRecord, most: number) {
  const hot = new Set(hotspots.map(({ id }) => id));
  return heat.map(({ startMs, endMs, nodes }) => ({
    startMs,
    endMs,
    isWhole: nodes.length <= most,
    nodes: nodes
      .toSorted((a, b) => Number(hot.has(b.id)) - Number(hot.has(a.id)) || b.requests - a.requests)
      .slice(0, most)
      .map(({ id, requests, keys }) => ({
        id,
        requests,
        keys: keys.map(({ key, requests }) => [formatKey(key), requests] as const),
      })),
  }));
}
