import { formatMs, formatNumber, formatWhen, shorten } from '../../answer/format.ts';
import { HEAT_COLOUR_STEPS, heatLevel, SHARE_STEPS } from '../../charts/run-map/heat-scale.ts';
import { type Html, html } from '../html.ts';
import type { RunAnimation } from './run-animation.ts';
import {
  busiestNode,
  type ClusterFrame,
  clusterFrameAt,
  describeStateAndLoad,
  type FrameNode,
  isLink,
  isRunning,
  nodesOfTile,
} from './scene.ts';
import { type Box, layOutTiles } from './tile-layout.ts';

const CHARACTER_PX = 6.4;
const DOT_PX = 6;
/** From this step of the colour ramp on, a tile's text takes the colour of the page. */
const FIRST_STRONG_LEVEL = Math.ceil(0.6 * HEAT_COLOUR_STEPS);

interface PanelOptions {
  readonly atMs: number;
  readonly widthPx: number;
  readonly heightPx: number;
  readonly selected: string | undefined;
}

/** The panel of one variant's load at one time: client latency and failures above a tile for each node. */
export function loadPanelHtml(animation: RunAnimation, options: PanelOptions): Html {
  if (options.atMs > Math.max(animation.durationMs, animation.frames * animation.frameMs))
    return html`<p class="felt">This run ended ${formatWhen(animation.clock, animation.durationMs)}.</p>`;
  const scene = clusterFrameAt(animation, options.atMs);
  // A long run measures requests only in its windows.
  const impact = animation.clock !== 'run' && formatClientImpact(scene);
  return html`<p class="felt">${impact}</p>${nodesSvg(animation, scene, options)}`;
}

function formatClientImpact({ p99Ms, failed, slow, nodes }: ClusterFrame): Html {
  const queue = Math.max(0, ...nodes.filter(isRunning).map((node) => node.queue));
  return html`<span>p99 now <b>${p99Ms === null ? '–' : formatMs(p99Ms)}</b></span>
${failed > 0 && html`<span class="bad">${formatNumber(failed, 9)} failed</span>`}
${slow > 0 && html`<span class="slow">${formatNumber(slow, 9)} slow</span>`}
<span>longest queue${nodes.some(isLink) && ' at a node'} <b>${queue}</b></span>`;
}

function nodesSvg(
  animation: RunAnimation,
  scene: ClusterFrame,
  { atMs, widthPx, heightPx: roomPx, selected }: PanelOptions,
): Html {
  const { blocks, heightPx } = layOutTiles(animation.blocks, widthPx, roomPx);
  const tiles = blocks.flatMap((block) => block.tiles).map((tile) => ({ ...tile, members: nodesOfTile(tile, scene) }));
  const boxes = new Map(tiles.flatMap(({ members, box }) => members.map(({ id }) => [id, box])));
  const arcs = scene.moves
    .filter(({ from, to }) => from === selected || to === selected)
    .map(({ from, to, startMs, endMs }) => {
      const done = (atMs - startMs) / Math.max(1, endMs - startMs);
      return moveArrow(boxes.get(from), boxes.get(to), Math.max(0.15, Math.min(0.9, done)));
    });
  const label = `Nodes under ${shorten(animation.variant)}`;
  // The arrows of moves are painted over the tiles' colours, but under the tiles' text.
  return html`<svg viewBox="0 0 ${widthPx} ${heightPx}" role="group" aria-label="${label}">
${blocks.map(({ name, x, y, width }) => html`<text class="zone" x="${x}" y="${y + 11}">${shortenToWidth(name, width)}</text>`)}
${tiles.map(({ members, box }) => tileGround(members, box))}<g class="arcs">${arcs}</g>
${tiles.map(({ name, members, box }) => tileSvg(name, members, box, selected))}</svg>`;
}

function tileGround(members: readonly FrameNode[], box: Box): Html {
  return html`<g transform="translate(${box.x},${box.y})">
${members.some(isRunning) && html`<rect class="ground" width="${box.width}" height="${box.height}" rx="3"/>`}
${loadColumns(members, box)}</g>`;
}

function tileSvg(name: string, members: readonly FrameNode[], box: Box, selected: string | undefined): Html | null {
  const lead = busiestNode(members);
  if (lead === undefined) return null;
  const { x, y, width, height } = box;
  const hot = members.find((node) => node.hotspot !== undefined && isRunning(node));
  const isHot = hot !== undefined;
  const isOneNode = isHot && hot.role !== 'shared' && !isLink(hot);
  const isLeader = members.length === 1 && lead.isLeader;
  const latest = members.flatMap(({ faults }) => faults).at(-1)?.kind;
  const struck = members.filter(({ faults }) => faults.some(({ kind }) => kind === latest)).length;
  const part = latest && struck < members.length && `${struck}/${members.length}`;
  const fault = part ? `${part} ${latest}` : latest;
  const label = [`${shorten(name)}: ${describeStateAndLoad(lead)}`, isLeader && 'leader', isHot && 'hot', fault]
    .filter(Boolean)
    .join(', ');
  const kind = isRunning(lead) ? isHot && ' hot' : ` off ${lead.state}`;
  const isStrong = isRunning(lead) && members.every((node) => levelOf(node) >= FIRST_STRONG_LEVEL);
  const tag = hot?.hotspot?.cause || (part && `${fault}`.length * CHARACTER_PX > width ? part : fault);
  const inset = width < 64 ? 3 : 7;
  return html`<g class="tile${kind}${isStrong && ' strong'}${members.some(({ id }) => id === selected) && ' selected'}"
 data-node="${lead.id}"${isOneNode && html` data-hot="${hot.id}"`} transform="translate(${x},${y})">
<title>${label}</title><rect class="edge" width="${width}" height="${height}" rx="3"/>
${isHot && html`<path class="corner" d="M${width},${height}h-12l12,-12z"/>`}
${isLeader && html`<path class="leader" d="M${width - 9},${height - 14}l5,5l-5,5l-5,-5z"/>`}
<text x="${inset}" y="${height < 40 ? 14 : 18}">${shortenToWidth(name, width - inset)}</text>
${loadLabels(lead, box, inset)}${tag !== undefined && causeTag(tag, width)}</g>`;
}

/** A column for each node of a tile, in the colour that the run map gives its load. */
function loadColumns(members: readonly FrameNode[], { width, height }: Box): (Html | false)[] {
  const step = width / members.length;
  const columnPx = step - (members.length > 1 && step > 4 ? 1 : 0);
  return members.map((node, i) => {
    const place = html`x="${(i * step).toFixed(1)}" width="${columnPx.toFixed(1)}" height="${height}" rx="3"`;
    if (node.state === 'down' && members.some(isRunning)) return html`<rect class="gap" ${place}/>`;
    return isRunning(node) && node.busyPercent !== null && html`<rect fill="var(--h${levelOf(node)})" ${place}/>`;
  });
}

function levelOf({ busyPercent }: FrameNode): number {
  return heatLevel((busyPercent ?? 0) / 100, SHARE_STEPS);
}

/**
 * Writes a node's utilisation and queue length if the tile has room, and draws a dot for each queued request that fits.
 */
function loadLabels(node: FrameNode, { width, height }: Box, inset: number): Html {
  const hasLine = height >= 48;
  if (!isRunning(node)) {
    const state = height >= 34 && shortenToWidth(describeStateAndLoad(node), width);
    return html`<text x="${inset}" y="${hasLine ? 35 : 30}">${state}</text>`;
  }
  const queued = Math.round(node.queue);
  const perRow = Math.max(1, Math.floor((width - 2 * inset) / DOT_PX));
  const maxRows = Math.max(1, Math.floor((height - (hasLine ? 43 : 22)) / DOT_PX));
  const rows = Array.from({ length: Math.min(maxRows, Math.ceil(queued / perRow)) }, (_, row) => {
    const dots = Math.min(perRow, queued - row * perRow);
    return `M${inset + 2},${height - 6 - row * DOT_PX}h${(dots - 1) * DOT_PX + 1}`;
  });
  const hasCount = hasLine && node.queue > perRow && width >= 84;
  const busy = node.busyPercent === null ? '–' : `${node.busyPercent}\u202f%`;
  return html`${hasLine && html`<text class="busy" x="${inset}" y="35">${busy}</text>`}
${hasCount && html`<text class="count" x="${width - inset}" y="35">${node.queue}</text>`}
${rows.length > 0 && html`<path class="queue" d="${rows.join('')}"/>`}`;
}

function causeTag(text: string, tilePx: number): Html {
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
  return html`<path class="arc open" d="M${at(a)}Q${at(bend)} ${at(b)}"/>
<path d="M5,0l-9,4v-8z" transform="translate(${at(between(tail, head))})rotate(${degrees})"/>`;
}

function shortenToWidth(text: string, widthPx: number): string {
  return shorten(text, Math.max(4, Math.floor(widthPx / CHARACTER_PX)));
}
