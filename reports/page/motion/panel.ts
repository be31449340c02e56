import { meanOf } from '../../../sim/collections.ts';
import { formatBytes, formatMs, formatNumber, shorten } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';
import type { Film } from './film.ts';
import { type Box, floorPlan } from './floor-plan.ts';
import {
  busiestNode,
  colourClassOf,
  describeState,
  isRunning,
  nodesOfTile,
  type Reel,
  type Scene,
  type SceneNode,
  sceneAt,
} from './scene.ts';

const CHARACTER_PX = 6.4;
const DOT_PX = 6;
const MAX_ARCS = 40;
/** A hotspot below this utilisation is drawn paler, so that it does not distract from a saturated node. */
const MILD_BELOW_PERCENT = 60;
/** Above this utilisation, queues grow quickly. */
export const NEARLY_SATURATED_PERCENT = 85;

export interface PanelOptions {
  readonly atMs: number;
  readonly widthPx: number;
  readonly roomPx: number;
  /** The most bytes that any node of either panel ever stores. Infinity hides the bars of stored data. */
  readonly maxStoredBytes: number;
}

/** The panel of one variant at one time, with its clients' latency and failures above the picture of its nodes. */
export function variantPanel(reel: Reel, side: number, options: PanelOptions): Html {
  const { film, role } = reel;
  const isOver = options.atMs > Math.max(film.durationMs, film.frames * film.frameMs);
  const scene = sceneAt(film, options.atMs);
  return html`<div class="panel ${colourClassOf(reel, side)}" data-side="${side}">
<p class="who"><b>${shorten(film.variant, 40)}</b><span>${role}</span>${!isOver && formatDataMovement(film, scene)}</p>
<p class="felt">${isOver ? `This run ended at ${formatMs(film.durationMs)}.` : formatClientImpact(scene)}</p>
${!isOver && nodesSvg(film, scene, options)}</div>`;
}

function formatClientImpact({ p99Ms, failed, nodes }: Scene): Html {
  const queue = Math.max(0, ...nodes.filter(isRunning).map((node) => node.queue));
  return html`<span>p99 now <b>${p99Ms === null ? '–' : formatMs(p99Ms)}</b></span>
${failed > 0 && html`<span class="bad">${formatNumber(failed, 9)} failed</span>`}
<span>longest queue <b>${queue}</b></span>`;
}

function formatDataMovement({ movesUntilMs }: Film, { moves, movedBytesPerS, degraded, toMs }: Scene): Html | null {
  const isPart = moves.length > MAX_ARCS || (movesUntilMs !== null && toMs > movesUntilMs);
  const facts = [
    degraded > 0 && `${formatNumber(degraded, 9)} degraded`,
    movedBytesPerS > 0 && `${formatBytes(movedBytesPerS)}/s${isPart ? ', not all drawn' : ' moving'}`,
  ].filter(Boolean);
  if (facts.length === 0) return null;
  return html`<span class="moving" title="A degraded partition lacks a replica">${facts.join(', ')}</span>`;
}

function nodesSvg(film: Film, scene: Scene, { atMs, widthPx, roomPx, maxStoredBytes }: PanelOptions): Html {
  const { blocks, heightPx } = floorPlan(film.blocks, widthPx, roomPx);
  const tiles = blocks.flatMap((block) => block.tiles);
  const boxes = new Map(tiles.flatMap(({ nodes, box }) => nodes.map((node) => [node, box])));
  const arcs = scene.moves.slice(0, MAX_ARCS).map(({ from, to, startMs, endMs }) => {
    const done = (atMs - startMs) / Math.max(1, endMs - startMs);
    return moveArrow(boxes.get(from), boxes.get(to), Math.max(0.15, Math.min(0.9, done)));
  });
  return html`<svg viewBox="0 0 ${widthPx} ${heightPx}" role="group" aria-label="Nodes under ${shorten(film.variant)}">
${blocks.map(({ name, x, y, width }) => html`<text class="zone" x="${x}" y="${y + 11}">${shortenToWidth(name, width)}</text>`)}
${tiles.map((each) => tileSvg(each.name, nodesOfTile(each, scene), each.box, maxStoredBytes))}
<g class="arcs">${arcs}</g></svg>`;
}

function tileSvg(name: string, members: readonly SceneNode[], box: Box, maxStoredBytes: number): Html | null {
  const lead = busiestNode(members);
  if (lead === undefined) return null;
  const { x, y, width, height } = box;
  const isHot = members.some((node) => node.hotspot !== undefined && isRunning(node));
  const fault = members.flatMap(({ faults }) => faults).at(-1)?.kind;
  const label = [`${shorten(name)}: ${describeState(lead)}`, isHot && 'hotspot', fault].filter(Boolean).join(', ');
  const storedPx = (width * (meanOf(members.map(({ storedBytes }) => storedBytes)) ?? 0)) / maxStoredBytes;
  const heat = lead.busyPercent < MILD_BELOW_PERCENT ? 'hot mild' : 'hot';
  const kind = isRunning(lead) ? isHot && heat : `off ${lead.state}`;
  const inset = width < 64 ? 3 : 7;
  return html`<g class="tile ${kind}" data-node="${lead.index}"
 transform="translate(${x},${y})"><title>${label}</title>
<rect class="ground" width="${width}" height="${height}" rx="3"/>${utilisationBars(members, box)}
<rect class="edge" width="${width}" height="${height}" rx="3"/>
${storedPx > 0 && html`<path class="stored" d="M0,${height + 2.5}h${Math.round(storedPx)}"/>`}
<text x="${inset}" y="${height < 40 ? 14 : 18}">${shortenToWidth(name, width - inset)}</text>
${loadLabels(lead, box, inset)}${fault !== undefined && faultTag(fault, width)}</g>`;
}

/** A bar for each node of a tile, whose height shows the node's utilisation. */
function utilisationBars(members: readonly SceneNode[], { width, height }: Box): Html[] {
  const step = width / members.length;
  const columnPx = step - (members.length > 1 && step > 4 ? 1 : 0);
  return members.map((node, i) => {
    const isGap = node.state === 'down' && members.some(isRunning);
    const px = isGap ? height / 2 : isRunning(node) ? Math.round((height * node.busyPercent) / 100) : 0;
    const kind = isGap ? 'gap' : node.hotspot ? 'hot' : node.busyPercent >= NEARLY_SATURATED_PERCENT ? 'high' : 'low';
    const outline = `M${(i * step).toFixed(1)},${height}v${-px}h${columnPx.toFixed(1)}v${px}`;
    return html`<path class="level ${kind}" d="${outline}"/>`;
  });
}

/**
 * Writes a node's utilisation and queue length if the tile has room, and draws a dot for each queued request that fits.
 */
function loadLabels(node: SceneNode, { width, height }: Box, inset: number): Html {
  const hasLine = height >= 48;
  if (!isRunning(node)) {
    const state = height >= 34 && shortenToWidth(describeState(node), width);
    return html`<text x="${inset}" y="${hasLine ? 35 : 30}">${state}</text>`;
  }
  const perRow = Math.max(1, Math.floor((width - 2 * inset) / DOT_PX));
  const maxRows = Math.max(1, Math.floor((height - (hasLine ? 43 : 22)) / DOT_PX));
  const rows = Array.from({ length: Math.min(maxRows, Math.ceil(node.queue / perRow)) }, (_, row) => {
    const dots = Math.min(perRow, node.queue - row * perRow);
    return `M${inset + 2},${height - 6 - row * DOT_PX}h${(dots - 1) * DOT_PX + 1}`;
  });
  const hasCount = hasLine && node.queue > perRow && width >= 84;
  return html`${hasLine && html`<text class="busy" x="${inset}" y="35">${node.busyPercent}\u202f%</text>`}
${hasCount && html`<text class="count" x="${width - inset}" y="35">${node.queue}</text>`}
${rows.length > 0 && html`<path class="queue" d="${rows.join('')}"/>`}`;
}

function faultTag(text: string, tilePx: number): Html {
  const shown = shortenToWidth(text, tilePx);
  const width = Math.round(shown.length * 5.6 + 10);
  return html`<g class="tag" transform="translate(${tilePx - width},-9)"><rect width="${width}" height="14" rx="7"/>
<text x="${width / 2}" y="10.5">${shown}</text></g>`;
}

/** Draws a move as a curve from the old owner to the new owner. The arrowhead's position shows the move's progress. */
function moveArrow(from: Box | undefined, to: Box | undefined, done: number): Html | null {
  if (from === undefined || to === undefined || from === to) return null;
  const portOf = ({ x, y, width, height }: Box) => ({ x: x + 0.75 * width, y: y + 0.58 * height });
  const a = portOf(from);
  const b = portOf(to);
  // The curve bends downwards, which keeps it clear of the numbers in the tiles.
  const bend = { x: (a.x + b.x) / 2 + (b.y - a.y) / 6, y: (a.y + b.y) / 2 + Math.abs(b.x - a.x) / 9 };
  const between = (p: typeof a, q: typeof a) => ({ x: p.x + done * (q.x - p.x), y: p.y + done * (q.y - p.y) });
  const tail = between(a, bend);
  const head = between(bend, b);
  const degrees = Math.round((Math.atan2(head.y - tail.y, head.x - tail.x) * 180) / Math.PI);
  const at = ({ x, y }: typeof a) => `${Math.round(x)},${Math.round(y)}`;
  return html`<path class="arc" d="M${at(a)}Q${at(bend)} ${at(b)}"/>
<path d="M5,0l-9,4v-8z" transform="translate(${at(between(tail, head))})rotate(${degrees})"/>`;
}

function shortenToWidth(text: string, widthPx: number): string {
  return shorten(text, Math.max(4, Math.floor(widthPx / CHARACTER_PX)));
}
