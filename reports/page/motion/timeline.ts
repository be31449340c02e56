import { formatMs, shorten } from '../../answer/format.ts';
import { runsOfEqualValues } from '../../charts/data/bins.ts';
import { placeLabels } from '../../charts/data/event-labels.ts';
import { CLOCK_STEPS_MS, clockTicks } from '../../charts/data/time-axis.ts';
import { type Html, html } from '../html.ts';
import { type AnimationClip, longestDurationMs, type PlayerPosition, shouldChartOutcomes } from './clip.ts';
import { type TimelineChart, timelineCharts } from './lanes.ts';
import { requestOutcomeCharts } from './request-stacks.ts';
import type { RunAnimation } from './run-animation.ts';
import { type AnimationPanel, panelColourClass } from './scene.ts';

const TOP_PX = 18;
const LABEL_ROW_PX = 13;
const MAX_LABEL_ROWS = 3;
/** The width of the lanes' labels at the left, which must match the style sheet. */
const MARGIN_PX = 50;
/** The approximate total height of the timeline's lanes, including their titles. */
const LANES_PX = { load: 112, data: 216 };
/** In an incident, the request charts are `stacks` pixels high, and the other lanes shrink by `given` pixels in all. */
const INCIDENT_PX = { stacks: 96, given: 36 };
const MIN_LANE_PX = 38;
const MAX_LANE_PX = 112;
const TITLE_PX = 18;
/** Curves are drawn in a view box of this width, which the browser stretches to the page. */
const VIEW_BOX_WIDTH = 1_000;
const MIN_TICK_PX = 90;
const MIN_LABEL_GAP_PX = 12;
const TICK_STEPS_MS = [20, 50, 100, 200, 500, ...CLOCK_STEPS_MS];
const CHARACTER_PX = 6.4;

/** The time axis that all lanes share. */
interface Axis {
  readonly endMs: number;
  /** Maps a time to its x position, as a percentage of the width. */
  readonly x: (ms: number) => string;
}

/** The timeline below the cluster picture: lanes of curves, with faults, phases of traffic and the current time. */
export function timelineSvg(
  panels: readonly AnimationPanel[],
  { subject, atMs, window }: PlayerPosition,
  widthPx: number,
): Html {
  const animations = panels.map(({ film }) => film);
  const endMs = longestDurationMs(animations);
  const x = (ms: number) => `${((100 * Math.min(ms, endMs)) / endMs).toFixed(2)}%`;
  const axis = { endMs, x };
  const lanes = timelineCharts(animations, subject);
  const isIncident = shouldChartOutcomes(animations);
  const stackPx = INCIDENT_PX.stacks / panels.length;
  const labelled = labelledBands(animations, widthPx - MARGIN_PX);
  const top = TOP_PX + LABEL_ROW_PX * Math.max(0, ...labelled.map(({ label }) => label?.row ?? 0));
  const lanesTop = top + (isIncident ? INCIDENT_PX.stacks : 0);
  const lanesPx = LANES_PX[subject] - (isIncident ? INCIDENT_PX.given : 0);
  const lanePx = Math.max(MIN_LANE_PX, Math.min(MAX_LANE_PX, Math.floor(lanesPx / Math.max(1, lanes.length))));
  const bottom = lanesTop + lanes.length * lanePx;
  const bands = labelled.map(({ kind, startMs, endMs: untilMs, label }) => {
    const area = html`<rect class="band" x="${x(startMs)}" width="${x(Math.min(untilMs, endMs) - startMs)}"
 y="${top}" height="${bottom - top}"/>`;
    const labelY = 12 + LABEL_ROW_PX * (label?.row ?? 0);
    const [dx, anchor] = label?.align === 'right' ? [-3, 'end'] : [3, 'start'];
    return html`<g class="${kind}">${untilMs > startMs && area}
<line class="strike" x1="${x(startMs)}" x2="${x(startMs)}" y1="${label ? labelY - 9 : top}" y2="${bottom}"/>
${label && html`<text x="${x(startMs)}" dx="${dx}" y="${labelY}" text-anchor="${anchor}">${label.text}</text>`}</g>`;
  });
  const times =
    animations[0]?.clock === 'run'
      ? runClockLabels(axis, widthPx - MARGIN_PX, bottom)
      : timeLabels(axis, widthPx, bottom);
  const below = panels.map((panel, side) => {
    const clip = panel.film;
    const movesTop = top + (isIncident ? stackPx * side + 2 : 5 * side);
    const failed = !isIncident && bars('failed', clip, clip.clients.failed, bottom + 2 + 4 * side, axis);
    return html`<g class="${panelColourClass(panel, side)}">${failed}</g>
${subject === 'load' && bars('moves', clip, clip.movedBytesPerS, movesTop, axis)}`;
  });
  const shade = (fromMs: number, toMs: number) =>
    html`<rect class="outside" x="${x(fromMs)}" width="${x(Math.max(0, toMs - fromMs))}" y="${top}"
 height="${bottom - top}"/>`;
  const titles = [...(isIncident ? ['good, slow and failed requests'] : []), ...lanes.map(({ title }) => title)];
  return html`<svg width="100%" height="${bottom + 26}" role="img"
 aria-label="Over time: ${titles.join('; ')}">
${window && [shade(0, window.startMs), shade(window.endMs, endMs)]}${bands}${times}${below}
${isIncident && requestOutcomeCharts(panels, { top, heightPx: stackPx, endMs })}
${lanes.map((lane, i) => laneSvg(lane, panels, { top: lanesTop + i * lanePx, heightPx: lanePx }, axis))}
<line class="now" x1="${x(atMs)}" x2="${x(atMs)}" y1="${top}" y2="${bottom}"/>
<circle class="now" cx="${x(atMs)}" cy="${bottom}" r="5"/></svg>`;
}

function laneSvg(
  lane: TimelineChart,
  panels: readonly AnimationPanel[],
  { top, heightPx }: { readonly top: number; readonly heightPx: number },
  { endMs, x }: Axis,
): Html {
  const bottom = top + heightPx;
  const y = (value: number) => Number((bottom - (heightPx - TITLE_PX - 2) * lane.shareOf(value)).toFixed(1));
  const level = (kind: string, atPx: number) => html`<line class="${kind}" x2="100%" y1="${atPx}" y2="${atPx}"/>`;
  let freePx = Infinity;
  const ticks = lane.ticks.map(({ value, label }) => {
    if (y(value) > freePx) return null;
    freePx = y(value) - MIN_LABEL_GAP_PX;
    return html`${level('grid', y(value))}<text x="-7" y="${y(value) + 3}" text-anchor="end">${label}</text>`;
  });
  const curves = panels.map((panel, side) => {
    const { frameMs } = panel.film;
    const at = (frame: number) =>
      Math.min(VIEW_BOX_WIDTH, Math.round((VIEW_BOX_WIDTH * (frame + 0.5) * frameMs) / endMs));
    const values = lane.curves[side] ?? [];
    const isAlone = (i: number) => values[i - 1] == null && values[i + 1] == null;
    const points = (wanted: boolean) =>
      values.map((value, i) => {
        if (value === null || isAlone(i) !== wanted) return '';
        return values[i - 1] == null ? `M${at(i)},${y(value)}h0` : `L${at(i)},${y(value)}`;
      });
    const measured = lane.dots?.[side]?.map(
      ({ atMs, ms }) => `M${Math.round((VIEW_BOX_WIDTH * atMs) / endMs)},${y(ms)}h0`,
    );
    const dots = [...points(true), ...(measured ?? [])].join('');
    return html`<g class="${panelColourClass(panel, side)}"><path class="curve ${lane.kind}" d="${points(false)}"/>
${dots !== '' && html`<path class="dots" d="${dots}"/>`}</g>`;
  });
  const ends = panels.map((panel, side) => {
    const ending = panel.film.data?.ending;
    if (lane.kind !== 'left' || ending?.kind !== 'done') return null;
    return html`<circle class="done ${panelColourClass(panel, side)}" cx="${x(ending.atMs)}" cy="${bottom}" r="3.5"/>`;
  });
  return html`${level('grid', bottom)}${ticks}${lane.objective != null && level('objective', y(lane.objective))}
<svg viewBox="0 0 ${VIEW_BOX_WIDTH} ${bottom}" height="${bottom}" preserveAspectRatio="none">${curves}</svg>${ends}
<text class="title" x="100%" y="${top + TITLE_PX - 3}">${lane.title}</text>`;
}

/** A thin bar for each period in which a series is above zero. */
function bars(kind: string, { frameMs }: AnimationClip, values: readonly number[], y: number, { x }: Axis): Html[] {
  const runs = runsOfEqualValues(values.map((value) => value > 0)).filter(({ value }) => value);
  return runs.map(
    ({ from, to }) =>
      html`<rect class="${kind}" x="${x(from * frameMs)}" width="${x((to - from) * frameMs)}" y="${y}" height="3"/>`,
  );
}

function timeLabels({ endMs, x }: Axis, widthPx: number, bottom: number): Html[] {
  const stepMs = TICK_STEPS_MS.find((ms) => (ms / endMs) * widthPx >= MIN_TICK_PX) ?? endMs;
  return Array.from({ length: Math.floor(endMs / stepMs) + 1 }, (_, i) => i * stepMs).map((ms) => {
    const anchor = ms > 0.95 * endMs ? 'end' : 'middle';
    return html`<text x="${x(ms)}" y="${bottom + 22}" text-anchor="${anchor}">${ms && formatMs(ms)}</text>`;
  });
}

function runClockLabels({ endMs, x }: Axis, widthPx: number, bottom: number): Html[] {
  return clockTicks('run', 0, endMs, widthPx).map(
    ({ atMs, label }) => html`<line class="tick" x1="${x(atMs)}" x2="${x(atMs)}" y1="${bottom}" y2="${bottom + 22}"/>
<text x="${x(atMs)}" dx="4" y="${bottom + 22}">${label}</text>`,
  );
}

/**
 * The faults and traffic phases of all runs, with labels. A label names its variant unless all runs share the event.
 */
function labelledBands(animations: readonly RunAnimation[], widthPx: number) {
  const endMs = longestDurationMs(animations);
  const bands = animations.map(({ faults, phases }) => [
    ...faults.map((fault) => ({ ...fault, kind: 'fault', key: `${fault.line} ${fault.startMs}` })),
    ...phases.map((phase) => ({ ...phase, kind: 'phase', key: JSON.stringify(phase) })),
  ]);
  const all = animations.flatMap((animation, side) =>
    (bands[side] ?? []).flatMap((band) => {
      const isShared = bands.every((others) => others.some(({ key }) => key === band.key));
      const label = `${band.label}${isShared ? '' : ` (${shorten(animation.variant, 20)})`}`;
      return (isShared && side > 0) || band.startMs >= endMs ? [] : { ...band, label: shorten(label, 44) };
    }),
  );
  all.sort((a, b) => a.startMs - b.startMs);
  const labels = placeLabels(
    all.map(({ startMs, label }) => ({ xPx: (widthPx * startMs) / endMs, label })),
    { widthPx, rows: MAX_LABEL_ROWS, characterPx: CHARACTER_PX },
  );
  return all.map((band, i) => ({ ...band, label: labels[i] }));
}
