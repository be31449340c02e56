import { type Clock, formatBytes, formatNumber, formatTimeOn, formatWhen, shorten } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';
import { type AnimationClip, frameIndexAt, frameOverlapFilter } from './clip.ts';
import { type ColumnHeights, type ColumnScale, columnChart, type NodeColumn, storedHeight } from './columns.ts';
import type { DataAnimation, DataNodeSeries, MovesOutcome } from './data-animation.ts';

export interface DataPanelOptions {
  readonly atMs: number;
  readonly widthPx: number;
  readonly heightPx: number;
  readonly scale: ColumnScale;
  readonly selected: string | undefined;
}

/** The panel of one variant's stored data at one time: summary figures above a column for each node. */
export function dataPanelHtml(
  data: DataAnimation,
  clip: AnimationClip,
  variant: string,
  options: DataPanelOptions,
): Html {
  const { atMs, selected } = options;
  const frame = frameIndexAt(clip, atMs);
  const columns = columnsInFrame(data, frame);
  const imbalance = data.imbalance[frame] ?? null;
  const leftBytes = data.leftBytes[frame] ?? 0;
  const ending = describeEnding(data.ending, (frame + 1) * clip.frameMs, clip.clock);
  const arrows = selected === undefined ? [] : arrowsOf(clip, selected, atMs);
  return html`<p class="felt">${imbalance !== null && html`<span>imbalance <b>${formatNumber(imbalance)}</b></span>`}
${leftBytes > 0 && html`<span>left <b>${formatBytes(leftBytes)}</b></span>`}
<span class="ending ${data.ending.kind}">${ending}</span></p>
${columns.length > 0 && columnChart(columns, { ...options, arrows, label: `Data under ${shorten(variant)}` })}`;
}

export function columnHeightsInFrame({ nodes }: DataAnimation, frame: number): ColumnHeights[] {
  return nodes.map((node) => heightsOf(node, frame));
}

function heightsOf(node: DataNodeSeries, frame: number): Required<ColumnHeights> {
  return {
    kept: node.kept[frame] ?? 0,
    gained: node.gained[frame] ?? 0,
    given: node.given[frame] ?? 0,
    fair: node.fair[frame] ?? 0,
    isDown: node.state[frame] === 'down',
  };
}

export function columnsInFrame(data: DataAnimation, frame: number): NodeColumn[] {
  return data.nodes.map((node) => {
    const heights = heightsOf(node, frame);
    const { kept, gained, given, fair } = heights;
    const state = node.state[frame];
    const facts = [
      state !== 'up' && (state === 'absent' ? 'not joined' : state),
      kept + gained > 0 && `holds ${formatBytes(kept + gained)}`,
      gained > 0 && `gained ${formatBytes(gained)}`,
      given > 0 && `gave up ${formatBytes(given)}`,
      fair > 0 && `fair share ${formatBytes(fair)}`,
    ];
    const { id, name, group } = node;
    return { ...heights, id, name, group, facts: facts.filter(Boolean).join(', ') || 'empty' };
  });
}

/** One scale for all variants and frames, so that columns can be compared. */
export function columnScaleOf(animations: readonly DataAnimation[]): ColumnScale {
  const tops = animations.flatMap(({ nodes }) =>
    nodes.map((node) => {
      const columns = node.kept.map((_, frame) => heightsOf(node, frame));
      return Math.max(...node.fair, ...columns.map((column) => storedHeight(column) + column.given));
    }),
  );
  const top = Math.max(1, ...tops);
  const decade = 10 ** Math.floor(Math.log10(top / 3.5));
  const step = [1, 2, 5].map((n) => n * decade).find((bytes) => top / bytes < 3.5) ?? 10 * decade;
  const values = [step, 2 * step, 3 * step].filter((bytes) => bytes <= top);
  return { top, ticks: values.map((value) => ({ value, label: formatBytes(value) })), limit: null };
}

function describeEnding(ending: MovesOutcome, nowMs: number, clock: Clock): string {
  switch (ending.kind) {
    case 'done':
      return `${ending.atMs <= nowMs ? 'done' : 'ends'} ${formatWhen(clock, ending.atMs)}`;
    case 'cut-short':
      return `not done by ${formatTimeOn(clock, ending.atMs)}`;
    case 'none':
      return 'nothing moves';
    case 'unfinished':
      return 'does not finish';
  }
}

/** The moves to and from a node that have begun by this time. */
export function nodeMovesSoFar(clip: AnimationClip, id: string, atMs: number): AnimationClip['moves'] {
  const untilMs = (frameIndexAt(clip, atMs) + 1) * clip.frameMs;
  return clip.moves.filter(({ from, to, startMs }) => (from === id || to === id) && startMs < untilMs);
}

function arrowsOf(clip: AnimationClip, id: string, atMs: number) {
  const byPair = Map.groupBy(nodeMovesSoFar(clip, id, atMs), ({ from, to }) => JSON.stringify([from, to]));
  return [...byPair.values()].flatMap((moves) =>
    moves.slice(0, 1).map(({ from, to }) => ({ from, to, isOpen: moves.some(frameOverlapFilter(clip, atMs)) })),
  );
}
