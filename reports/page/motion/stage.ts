import { formatMs, formatSome } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';
import type { Film } from './film.ts';
import { NEARLY_SATURATED_PERCENT, variantPanel } from './panel.ts';
import { faultLabel, type Reel, sceneAt } from './scene.ts';
import { timelineSvg } from './timeline.ts';

/** These three sizes must match the style sheet. */
const STATIC_WIDTH_PX = 830;
const PANEL_GAP_PX = 28;
const STACKED_BELOW_PX = 560;
/** The height available for a panel's nodes, chosen so that the whole picture fits on one screen. */
const ROOM_PX = { beside: 306, stacked: 240 };

/**
 * The animated cluster picture, paused at one time. It can be read without scripts; `browser/player.ts` animates it.
 */
export function clusterPlayerHtml(reels: readonly Reel[], atMs: number, widthPx = STATIC_WIDTH_PX): Html {
  const parts = timeDependentParts(reels, atMs, widthPx);
  return html`<div class="stage"><div class="clock">
<button type="button" data-clock="play" aria-pressed="false">Play</button>
<button type="button" data-clock="before" aria-label="To the event before" title="To the event before">‹</button>
<button type="button" data-clock="next" aria-label="To the next event" title="To the next event">›</button>
<p data-part="moment">${parts.moment}</p><small class="hint">Select a node, or drag along the curve</small></div>
<div class="panels" data-part="panels">${parts.panels}</div>
<div class="timeline"><div data-part="timeline">${parts.timeline}</div><input type="range" aria-label="Moment"></div>
<div class="node-card" hidden><div data-part="card"></div><div class="actions"></div></div>
${playerLegend(reels.map(({ film }) => film))}</div>`;
}

/** The parts of the picture that change with time, keyed by the `data-part` attribute of their elements. */
export function timeDependentParts(reels: readonly Reel[], atMs: number, widthPx: number) {
  const films = reels.map(({ film }) => film);
  const across = widthPx < STACKED_BELOW_PX ? 1 : reels.length;
  const options = {
    atMs,
    widthPx: Math.floor((widthPx + PANEL_GAP_PX) / across - PANEL_GAP_PX),
    roomPx: across < reels.length ? ROOM_PX.stacked : ROOM_PX.beside,
    maxStoredBytes: shouldShowStoredBytes(films) ? maxStoredBytes(films) : Number.POSITIVE_INFINITY,
  };
  const faults = new Set(films.flatMap((film) => sceneAt(film, atMs).faults.map((fault) => faultLabel(fault, film))));
  return {
    moment: html`<b>${formatMs(atMs)}</b> of seed ${films[0]?.seed} <span>${formatSome([...faults], 4)}</span>`,
    panels: html`${reels.map((reel, side) => variantPanel(reel, side, options))}`,
    timeline: timelineSvg(reels, atMs, widthPx),
  };
}

/** Stored bytes are worth showing only if data moves, or if the variants start with different layouts. */
function shouldShowStoredBytes(films: readonly Film[]): boolean {
  if (maxStoredBytes(films) <= 1) return false;
  const layouts = films.map(({ nodes }) => nodes.flatMap(({ isData, storedBytes }) => (isData ? storedBytes[0] : [])));
  return films.some(({ moves }) => moves.length > 0) || new Set(layouts.map(String)).size > 1;
}

function maxStoredBytes(films: readonly Film[]): number {
  return Math.max(1, ...films.flatMap(({ nodes }) => nodes.map(({ storedBytes }) => Math.max(0, ...storedBytes))));
}

/** The legend of the cluster picture. It lists only the marks that occur in these films. */
function playerLegend(films: readonly Film[]): Html | null {
  const [first] = films;
  if (first === undefined) return null;
  const { clients, frameMs } = first;
  const hasMoves = films.some(({ moves }) => moves.length > 0);
  const grouped = films.find(({ tileOf }) => tileOf !== 'node')?.tileOf;
  const marks = {
    busy: 'how busy',
    high: `${NEARLY_SATURATED_PERCENT} % or more`,
    queue: 'queued or in service',
    hot: films.some(({ hotspots }) => hotspots.length > 0) && 'hotspot',
    move: hasMoves && 'a replica, from its old owner to its new',
    moves: hasMoves && 'above the curves: data moves',
    stored: shouldShowStoredBytes(films) && 'data held',
    p99: `${clients.op === 'all' ? '' : `${clients.op} `}p99, peak of each ${formatMs(frameMs)}`,
    objective: clients.objectiveMs !== null && 'objective',
    failed: films.some((film) => film.clients.failed.some((count) => count > 0)) && 'below the axis: requests fail',
  };
  return html`<p class="marks">${Object.entries(marks).map(
    ([mark, text]) => text && html`<span><i class="mark-${mark}"></i>${text}</span>`,
  )}${grouped && html`<span>A tile is a ${grouped}: a column a node, figures of the busiest.</span>`}</p>`;
}
