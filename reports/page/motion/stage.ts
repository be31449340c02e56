import { capitalised, formatBytes, formatNumber, formatShortList, formatTimeOn, shorten } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';
import {
  ANIMATION_MODES,
  type AnimationClip,
  frameIndexAt,
  frameOverlapFilter,
  type PlayerPosition,
  shouldChartOutcomes,
} from './clip.ts';
import { columnScaleOf, dataPanelHtml } from './data-panel.ts';
import { playerLegend } from './legend.ts';
import { loadPanelHtml } from './load-panel.ts';
import { type AnimationPanel, panelColourClass } from './scene.ts';
import { timelineSvg } from './timeline.ts';

/** These three sizes must match the style sheet. */
const STATIC_WIDTH_PX = 830;
const PANEL_GAP_PX = 28;
const STACKED_BELOW_PX = 560;
/** The height available for a panel's nodes, chosen so that the whole picture fits on one screen. */
const ROOM_PX = {
  load: { beside: 292, stacked: 240 },
  data: { beside: 150, stacked: 120 },
};
/** The height taken from a panel's nodes when the timeline also shows the stacked charts of requests. */
const GIVEN_TO_STACKS_PX = { load: 54, data: 40 };

/**
 * The animated cluster picture, paused at one time. It can be read without scripts; `browser/player.ts` animates it.
 */
export function clusterPlayerHtml(panels: readonly AnimationPanel[], position: PlayerPosition): Html {
  const parts = timeDependentParts(panels, position, STATIC_WIDTH_PX);
  const subjects = ANIMATION_MODES.map(
    (subject) => html`<button type="button" data-subject="${subject}"
 aria-pressed="${String(subject === position.subject)}">${capitalised(subject)}</button>`,
  );
  const hasData = panels.every(({ film }) => film.data !== null);
  return html`<div class="stage"><div class="clock">
<button type="button" data-clock="play" aria-pressed="false">Play</button>
<button type="button" data-clock="before" aria-label="To the event before" title="To the event before">‹</button>
<button type="button" data-clock="next" aria-label="To the next event" title="To the next event">›</button>
<p data-part="moment">${parts.moment}</p><small class="hint">Select a node or a time</small>
${hasData && html`<div class="subjects" role="group" aria-label="Show">${subjects}</div>`}</div>
<div class="panels" data-part="panels">${parts.panels}</div>
<div class="timeline"><div data-part="timeline">${parts.timeline}</div><input type="range" aria-label="Moment"></div>
<div class="node-card" hidden><div data-part="card"></div><div class="actions"></div></div>
${playerLegend(panels, position.subject)}</div>`;
}

/** The parts of the picture that change with time, keyed by the `data-part` attribute of their elements. */
export function timeDependentParts(
  panels: readonly AnimationPanel[],
  position: PlayerPosition,
  widthPx: number,
  selected?: string,
) {
  const { subject, atMs } = position;
  const across = widthPx < STACKED_BELOW_PX ? 1 : panels.length;
  const size = {
    widthPx: Math.floor((widthPx + PANEL_GAP_PX) / across - PANEL_GAP_PX),
    heightPx:
      ROOM_PX[subject][across < panels.length ? 'stacked' : 'beside'] -
      (shouldChartOutcomes(panels.map(({ film }) => film)) ? GIVEN_TO_STACKS_PX[subject] : 0),
  };
  const scale = subject === 'data' ? columnScaleOf(panels.flatMap(({ film }) => film.data ?? [])) : null;
  const drawn = panels.map((panel, side) => {
    const { film: animation, role } = panel;
    const options = { ...size, atMs, selected };
    const body =
      scale && animation.data
        ? dataPanelHtml(animation.data, animation, animation.variant, { ...options, scale })
        : loadPanelHtml(animation, options);
    const name = shorten(animation.variant, 40);
    return html`<div class="panel ${panelColourClass(panel, side)}">
<p class="who"><b>${name}</b><span>${role}</span>${formatDataMovement(animation, atMs)}</p>${body}</div>`;
  });
  const now = panels.flatMap(({ film: clip }) =>
    [...clip.faults, ...clip.phases].filter(frameOverlapFilter(clip, atMs)).map(({ label }) => label),
  );
  const { seed, clock = 'trial' } = panels[0]?.film ?? {};
  const time = formatTimeOn(clock, atMs);
  return {
    moment: html`<b>${time}</b> of seed ${seed} <span>${formatShortList([...new Set(now)], 4)}</span>`,
    panels: html`${drawn}`,
    timeline: timelineSvg(panels, position, widthPx),
  };
}

function formatDataMovement(clip: AnimationClip, atMs: number): Html | null {
  if (atMs > clip.frames * clip.frameMs) return null;
  const degraded = clip.degraded[frameIndexAt(clip, atMs)] ?? 0;
  const bytesPerS = clip.movedBytesPerS[frameIndexAt(clip, atMs)] ?? 0;
  if (degraded === 0 && bytesPerS === 0) return null;
  const lacking = html`<span class="degraded" title="Under-replicated partitions">
${formatNumber(degraded, 9)} under-replicated${bytesPerS > 0 && ','}</span>`;
  const moving = `${formatBytes(bytesPerS)}/s moving`;
  return html`<span class="moving">${degraded > 0 && lacking} ${bytesPerS > 0 && moving}</span>`;
}
