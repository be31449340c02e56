import { sumOf } from '../../../sim/base/collections.ts';
import { roundSeries } from '../../charts/data/bins.ts';
import type { HeatmapData, PageData, VariantData } from '../../charts/data/model.ts';
import { LANES } from '../../charts/run-map/lane-kinds.ts';
import type { AnimatedNodes, AnimationClip } from './clip.ts';

/** The animation of a report plays the data of the run map, so that the two cannot disagree. */

/** A tile for each row of the map, with the row's load, states and hot spans. */
export function nodesOfMap({ rows, hot, width }: HeatmapData, msPerUnit: number): AnimatedNodes {
  const inMs = ({ from, to }: { from: number; to: number }) => ({ startMs: from * msPerUnit, endMs: to * msPerUnit });
  // Groups of hardware part the tiles only if there are no zones, since a block has room for one heading.
  const hasZones = new Set(rows.flatMap(({ heading, section }) => (heading ? section : []))).size > 1;
  const sections = Map.groupBy([...rows.entries()], ([, { heading, section }]) =>
    hasZones ? section : (heading ?? section),
  );
  return {
    stepMs: width * msPerUnit,
    nodes: rows.map(({ name, section, members, load }) => ({
      id: name,
      name,
      role: members > 1 ? 'shared' : (/^((?:up)?link)s$/.exec(section)?.[1] ?? 'node'),
      busyPercent: roundSeries(load.utilisation.map((share) => share && 100 * share)),
      queue: load.queue?.map((mean) => mean ?? 0) ?? [],
    })),
    tileOf: 'node',
    blocks: Array.from(sections, ([section, own]) => ({
      name: sections.size > 1 ? section : '',
      tiles: own.map(([node, { name }]) => ({ name, nodes: [node] })),
    })),
    states: rows.flatMap(({ states }, node) => states.map((span) => ({ ...inMs(span), node, state: span.state }))),
    hotspots: hot.map((span) => ({ ...inMs(span), node: span.row, cause: span.label })),
  };
}

/** The events and lanes of a long run's map. The series of its record cover only one short window. */
export function clipOfLongRunMap({ heat, bands, lanes }: VariantData, page: PageData): AnimationClip {
  const { msPerUnit, end } = page.time;
  const { starts = [0], width = end } = heat['data'] ?? {};
  const frameMs = width * msPerUnit;
  const durationMs = Math.min(end * msPerUnit, starts.length * frameMs);
  const copiedAt = (atMs: number) =>
    sumOf(lanes.copying ?? [], ({ fromMs, toMs, value }) => (fromMs <= atMs && atMs < toMs ? value : 0));
  return {
    clock: 'run',
    durationMs,
    frames: starts.length,
    frameMs,
    clients: {
      label: page.figures.latencyLabel,
      p99Ms: [],
      windows: (lanes.latency ?? []).map(({ fromMs, value }) => ({ atMs: Math.min(durationMs, fromMs), ms: value })),
      failed: [],
      objectiveMs: LANES.latency.limit?.(page) ?? null,
    },
    faults: bands.map(({ start, end: until, isUndone, label }) => {
      const span = { startMs: start * msPerUnit, endMs: (isUndone ? until : start) * msPerUnit };
      return { ...span, kind: label, label, line: label, nodes: [] };
    }),
    phases: [],
    moves: [],
    movesUntilMs: null,
    movedBytesPerS: starts.map((_, frame) => copiedAt((frame + 0.5) * frameMs)),
    degraded: [],
    unavailable: [],
    lost: [],
  };
}
