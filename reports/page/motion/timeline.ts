import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../sim/units.ts';
import { formatMs, shorten } from '../../answer/format.ts';
import { runsOfEqualValues } from '../../charts/data/bins.ts';
import { type Html, html } from '../html.ts';
import type { Film } from './film.ts';
import { colourClassOf, faultLabel, type Reel } from './scene.ts';

const TOP_PX = 18;
const PLOT_PX = 96;
const BOTTOM_PX = TOP_PX + PLOT_PX;
/** Curves are drawn in a view box of this width, which the browser stretches to the page. */
const VIEW_BOX_WIDTH = 1_000;
const MIN_TICK_PX = 90;
const TICK_STEPS_MS = [20, SECOND_MS, MINUTE_MS, HOUR_MS].flatMap((ms) => [1, 2, 5, 10, 20].map((n) => n * ms));
const MIN_MS = 0.01;
const CHARACTER_PX = 6.4;

export function longestDurationMs(films: readonly Film[]): number {
  return Math.max(...films.map(({ durationMs }) => durationMs));
}

/**
 * The timeline below the cluster picture: each film's client p99 on a logarithmic axis, with faults, failures and the
 * current time.
 */
export function timelineSvg(reels: readonly Reel[], atMs: number, widthPx: number): Html {
  const films = reels.map(({ film }) => film);
  const endMs = longestDurationMs(films);
  const x = (ms: number) => `${((100 * Math.min(ms, endMs)) / endMs).toFixed(2)}%`;
  const { y, ticks } = latencyAxis(films);
  const objectiveMs = films[0]?.clients.objectiveMs ?? null;
  const level = (kind: string, ms: number) => html`<line class="${kind}" x2="100%" y1="${y(ms)}" y2="${y(ms)}"/>`;
  const faults = labelledFaults(films, widthPx).map(
    ({ startMs, endMs: untilMs, label, labelMs }) => html`
<rect class="band" x="${x(startMs)}" width="${x(Math.min(untilMs, endMs) - startMs)}"
 y="${TOP_PX}" height="${PLOT_PX}"/>
<line class="strike" x1="${x(startMs)}" x2="${x(startMs)}" y1="${TOP_PX}" y2="${BOTTOM_PX}"/>
<text class="fault" x="${x(labelMs)}" y="12">${label}</text>`,
  );
  const times = timeTicks(endMs, widthPx).map((ms) => {
    const anchor = ms > 0.95 * endMs ? 'end' : 'middle';
    return html`<text x="${x(ms)}" y="${BOTTOM_PX + 22}" text-anchor="${anchor}">${ms && formatMs(ms)}</text>`;
  });
  return html`<svg width="100%" height="${BOTTOM_PX + 26}" role="img" aria-label="The p99 of clients over time">
${faults}${times}${films.map((film, side) => movementBars(film, side, x))}
${objectiveMs !== null && level('objective', objectiveMs)}
${ticks.map((ms) => html`${level('grid', ms)}<text x="-7" y="${y(ms) + 4}" text-anchor="end">${formatMs(ms)}</text>`)}
<svg viewBox="0 0 ${VIEW_BOX_WIDTH} ${BOTTOM_PX}" height="${BOTTOM_PX}" preserveAspectRatio="none">
${reels.map((reel, side) => latencyAndFailureLines(reel, side, endMs, y))}</svg>
<line class="grid" x2="100%" y1="${BOTTOM_PX}" y2="${BOTTOM_PX}"/>
<line class="now" x1="${x(atMs)}" x2="${x(atMs)}" y1="${TOP_PX}" y2="${BOTTOM_PX}"/>
<circle class="now" cx="${x(atMs)}" cy="${BOTTOM_PX}" r="5"/></svg>`;
}

/** A bar at the top of the plot for each period in which data moves. */
function movementBars({ movedBytesPerS, frameMs }: Film, side: number, x: (ms: number) => string): Html[] {
  const runs = runsOfEqualValues(movedBytesPerS.map((bytes) => bytes > 0)).filter(({ value }) => value);
  return runs.map(
    ({ from, to }) => html`<rect class="moves" x="${x(from * frameMs)}" width="${x((to - from) * frameMs)}"
 y="${TOP_PX + 5 * side}" height="4"/>`,
  );
}

function timeTicks(endMs: number, widthPx: number): number[] {
  const stepMs = TICK_STEPS_MS.find((ms) => (ms / endMs) * widthPx >= MIN_TICK_PX) ?? endMs;
  return Array.from({ length: Math.floor(endMs / stepMs) + 1 }, (_, i) => i * stepMs);
}

/** The latency axis. It spans at least a factor of 10, so that small fluctuations do not look dramatic. */
function latencyAxis(films: readonly Film[]) {
  const logOf = (ms: number) => Math.log10(Math.max(MIN_MS, ms));
  const values = films.flatMap(({ clients }) => [...clients.p99Ms, clients.objectiveMs].filter((ms) => ms !== null));
  const logs = values.length === 0 ? [0] : values.map(logOf);
  const low = Math.min(...logs) - 0.1;
  const high = Math.max(low + 1, ...logs) + 0.1;
  const decades = Array.from({ length: Math.ceil(high) - Math.floor(low) }, (_, i) => 10 ** (Math.floor(low) + i));
  return {
    y: (ms: number) => Math.round(10 * (BOTTOM_PX - (PLOT_PX * (logOf(ms) - low)) / (high - low))) / 10,
    ticks: decades
      .flatMap((ms) => (high - low < 2 ? [ms, 3 * ms] : ms))
      .filter((ms) => Math.log10(ms) >= low && Math.log10(ms) <= high),
  };
}

function latencyAndFailureLines(reel: Reel, side: number, endMs: number, y: (ms: number) => number) {
  const { frameMs, clients } = reel.film;
  const { p99Ms, failed } = clients;
  const x = (frame: number) => Math.min(VIEW_BOX_WIDTH, Math.round((VIEW_BOX_WIDTH * frame * frameMs) / endMs));
  const latency = p99Ms.map((ms, i) => {
    if (ms === null) return '';
    return p99Ms[i - 1] == null ? `M${x(i + 0.5)},${y(ms)}h0` : `L${x(i + 0.5)},${y(ms)}`;
  });
  const failures = failed.map((count, i) => (count > 0 ? `M${x(i)},${BOTTOM_PX + 3 + 4 * side}H${x(i + 1)}` : ''));
  return html`<g class="${colourClassOf(reel, side)}">
<path class="p99" d="${latency}"/><path class="failed" d="${failures}"/></g>`;
}

/**
 * The faults of all films, with labels. A fault that not all films share names its variant. Labels that would overlap
 * are left out.
 */
function labelledFaults(films: readonly Film[], widthPx: number) {
  const endMs = longestDurationMs(films);
  const all = films.flatMap((film, side) =>
    film.faults.flatMap((fault) => {
      const isShared = films.every(({ faults }) => faults.some(({ line }) => line === fault.line));
      const label = `${faultLabel(fault, film)}${isShared ? '' : ` (${shorten(film.variant, 20)})`}`;
      return (isShared && side > 0) || fault.startMs >= endMs ? [] : { ...fault, label: shorten(label, 44) };
    }),
  );
  let freeMs = 0;
  return all
    .sort((a, b) => a.startMs - b.startMs)
    .map((fault) => {
      const lengthMs = ((fault.label.length + 1) * CHARACTER_PX * endMs) / widthPx;
      const labelMs = Math.max(0, Math.min(fault.startMs, endMs - lengthMs));
      if (labelMs < freeMs) return { ...fault, labelMs, label: '' };
      freeMs = labelMs + lengthMs;
      return { ...fault, labelMs };
    });
}
