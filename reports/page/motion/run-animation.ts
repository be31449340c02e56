import type { NodeRecord, PartialRecord } from '../../../sim/record/schema.ts';
import { shorten } from '../../answer/format.ts';
import { formatKey, labelHeat } from '../../answer/messages/hotspot.ts';
import { nameKindOfFault } from '../../answer/messages/script.ts';
import {
  type Bins,
  chooseBins,
  fillGapsWithZero,
  MAX_TIME_BINS,
  maxPerBin,
  meanPerBin,
} from '../../charts/data/bins.ts';
import { hotLinksOf } from '../../charts/data/link-series.ts';
import { nodeStateSpans } from '../../charts/data/node-states.ts';
import type { Incident } from '../../compare/statistics/harm/incident.ts';
import { type MainOperation, mainOperationOf } from '../../compare/statistics/main-operation.ts';
import type { RunEvent } from '../../run/events.ts';
import { hotSpellsOf } from '../../run/spells.ts';
import { viewOf } from '../../run/view.ts';
import { clientSeries } from './client-series.ts';
import { type AnimatedNodes, type AnimationClip, type ClipSpan, truncateMoves } from './clip.ts';
import { dataAnimationOf } from './data-animation.ts';
import { groupNodesIntoTiles } from './tiles.ts';

/** Size limits that all animations of a page share, which keep the page small. */
const MAX_IN_PAGE = { moves: 6_000, decisions: 1_800, nodesWithKeys: 144 };
/**
 * A role other than data is drawn only if one of its nodes has a fault, loses leadership, or reaches this utilisation.
 */
const MIN_NOTABLE_BUSY = 0.8;

const NONE = { entries: [], omitted: 0 };

/** One run, reduced for the animated cluster picture. It is plain JSON with one value for each frame. */
export type RunAnimation = ReturnType<typeof animationOf>;

interface AnimationOptions {
  /** The number of animations on the page. Lists are reduced so that all of them fit. */
  readonly animationCount?: number;
  /** The deciding figure. The animation shows the latency of that figure's operation, or else that of `operation`. */
  readonly figure?: string;
  readonly operation?: MainOperation;
  /** The incident found across all compared runs, so that all animations use the same limits for slow requests. */
  readonly incident?: Incident | null;
}

/** What an animation has besides its nodes. A report takes those from its run map. */
export type RunFilm = ReturnType<typeof filmOf>;

/** Reduces the record of an ordinary run, which may still be in progress, to the playground's animation. */
export function animationOf(record: PartialRecord, options: AnimationOptions = {}) {
  const film = filmOf(record, options);
  return { ...film, ...recordedNodes(record, film), data: dataAnimationOf(record, film) };
}

/** @param ofLongRun - The clip of a whole long run, whose record has series, keys and leaders only for one window. */
export function filmOf(record: PartialRecord, options: AnimationOptions, ofLongRun?: AnimationClip) {
  const { animationCount = 2 } = options;
  const most = (what: keyof typeof MAX_IN_PAGE) => Math.floor(MAX_IN_PAGE[what] / animationCount);
  const trial = ofLongRun ? undefined : record;
  const log = trial?.decisions ?? NONE;
  const decisions = log.entries.slice(0, most('decisions'));
  const ids = new Set(record.nodes.map(({ id }) => id));
  const hasElections = record.nodes.filter(({ role }) => role === 'metadata').length > 1;
  return {
    ...(ofLongRun ?? recordedClip(record, options, most('moves'))),
    variant: record.variant.name,
    seed: record.seed,
    command: record.command,
    /** Whether the replay command accepts `--at`. */
    canStop: true,
    isBySending: record.sent !== undefined,
    warmupMs: trial?.scenario.warmupMs ?? 0,
    leaders: (hasElections && trial?.leaders) || [],
    decisions: decisions.map(({ atMs, by, subject, chose, why }) => ({
      atMs: Math.round(atMs),
      nodes: `${subject} ${chose}`.split(/,? /).filter((word) => ids.has(word)),
      text: shorten(`${by}, ${subject}: ${chose}; ${why}`, 200),
    })),
    /** The time after which decisions were left out of the animation; null if it has all decisions. */
    decisionsUntilMs: log.entries.length + log.omitted > decisions.length ? (decisions.at(-1)?.atMs ?? 0) : null,
    keys: trial ? busiestKeysByWindow(trial, most('nodesWithKeys')) : [],
  };
}

function recordedClip(record: PartialRecord, options: AnimationOptions, maxMoves: number): AnimationClip {
  const { figure = '', incident = null, operation = mainOperationOf([record]) } = options;
  const { scenario, buckets, ledger = NONE } = record;
  const { events } = viewOf(record);
  const bins = chooseBins(buckets.count, MAX_TIME_BINS);
  return {
    clock: 'trial',
    durationMs: scenario.durationMs,
    frames: bins.count,
    frameMs: bins.merged * buckets.widthMs,
    clients: clientSeries(record, figure, bins, incident, operation),
    faults: events.filter(({ isTraffic }) => !isTraffic).map((fault) => describeFault(fault, record)),
    phases: events
      .filter(({ isTraffic }) => isTraffic)
      .map((phase) => ({ ...spanOf(phase, scenario), label: phase.what })),
    ...truncateMoves(ledger, maxMoves, scenario.durationMs),
    movedBytesPerS: movedBytesPerS(record, bins),
    degraded: fillGapsWithZero(maxPerBin(record.durability?.underReplicated ?? [], bins)),
    unavailable: fillGapsWithZero(maxPerBin(record.durability?.unavailable ?? [], bins)),
    lost: fillGapsWithZero(maxPerBin(record.durability?.lost ?? [], bins)),
  };
}

/** The nodes to draw, followed by the hot links, which get tiles too. */
function recordedNodes(record: PartialRecord, { frameMs }: AnimationClip): AnimatedNodes {
  const { buckets } = record;
  const nodes = nodesToDraw(record);
  const links = hotLinksOf(record).map(({ id, name, kind, busy }) => ({ id, name, role: kind, busy }));
  const bins = chooseBins(buckets.count, MAX_TIME_BINS);
  const means = (values: readonly number[], factor = 1) =>
    meanPerBin(values, bins).map((mean) => Math.round(factor * (mean ?? 0)));
  const drawn = [...nodes, ...links].map(({ id }) => id);
  return {
    stepMs: frameMs,
    nodes: [
      ...nodes.map(({ id, name = id, role, series }) => {
        return { id, name, role, busyPercent: means(series.utilisation, 100), queue: means(series.queueMean) };
      }),
      ...links.map(({ busy, ...link }) => ({ ...link, busyPercent: means(busy, 100), queue: [] })),
    ],
    ...groupNodesIntoTiles(nodes, links),
    states: nodeStateSpans(nodes, bins).map(({ row, from, to, state }) => {
      return { node: row, startMs: from * frameMs, endMs: to * frameMs, state };
    }),
    hotspots: hotSpellsOf(record).flatMap((spell) => {
      const node = drawn.indexOf(spell.device.id);
      return node < 0 ? [] : { startMs: spell.startMs, endMs: spell.endMs, node, cause: labelHeat(spell) };
    }),
  };
}

function spanOf({ startMs, endMs }: { startMs: number; endMs: number | null }, run: { durationMs: number }): ClipSpan {
  return { startMs: Math.round(startMs), endMs: Math.round(endMs ?? run.durationMs) };
}

function describeFault(fault: RunEvent, { nodes, scenario }: PartialRecord) {
  return {
    ...spanOf(fault, scenario),
    kind: `${nameKindOfFault(fault.kind)}${fault.refused === undefined ? '' : ', refused'}`,
    label: fault.what,
    line: shorten(fault.line ?? fault.what, 160),
    nodes: nodes.map(({ id }) => id).filter((id) => fault.targets.includes(id)),
  };
}

/** The rate at which data moves in each frame, summed over all causes. */
function movedBytesPerS({ ledger, buckets }: PartialRecord, bins: Bins): number[] {
  const byCause = Object.values<readonly number[]>(ledger?.movedBytes ?? {}).map((bytes) => meanPerBin(bytes, bins));
  return Array.from({ length: bins.count }, (_, frame) =>
    Math.round((1_000 * byCause.reduce((sum, bytes) => sum + (bytes[frame] ?? 0), 0)) / buckets.widthMs),
  );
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
