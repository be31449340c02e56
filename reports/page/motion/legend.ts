import { describeSlowLimits } from '../../compare/statistics/harm/limit-text.ts';
import { legendHtml } from '../chart-legend.ts';
import { BLUE_INDEX, colourClass } from '../colours.ts';
import { type Html, html } from '../html.ts';
import { type AnimationClip, type AnimationMode, shouldChartOutcomes } from './clip.ts';
import { columnLegendEntries, columnLegendNote } from './columns.ts';
import { columnHeightsInFrame } from './data-panel.ts';
import type { RunAnimation } from './run-animation.ts';
import { type AnimationPanel, panelColourClass } from './scene.ts';

/** The legend text of each mark, by the mark's CSS class; false for a mark that does not occur. */
type Marks = Readonly<Record<string, string | false>>;

/** These marks get a swatch for each variant that is shown. */
const IN_VARIANT_COLOUR = ['kept', 'gained', 'done'];

/** The legend of the cluster picture. It lists only the marks that occur in these animations. */
export function playerLegend(panels: readonly AnimationPanel[], subject: AnimationMode): Html {
  const animations = panels.map(({ film }) => film);
  const { marks, notes } = { load: loadLegend, data: dataLegend }[subject](animations);
  const shared = {
    objective: animations.some(({ clients }) => clients.objectiveMs !== null) && 'objective',
    ...requestMarks(animations),
  };
  const ramp = subject === 'load' ? legendHtml([['ramp', '', '100 % busy']]) : undefined;
  return swatchLegendHtml({ ...marks, ...shared }, notes, panels.map(panelColourClass), ramp);
}

function requestMarks(clips: readonly AnimationClip[]): Marks {
  const hasLost = clips.some(({ clients }) => clients.failed.some(Boolean));
  if (!shouldChartOutcomes(clips)) return { failed: hasLost && 'below the axis: requests fail' };
  const limits = clips[0]?.clients.answered?.limits ?? [];
  return {
    good: clips.every(({ clients }) => clients.answered?.haveAllLimits) ? 'good' : 'good, or without a limit',
    slow: limits.length > 0 && `slow: ${describeSlowLimits(limits)}`,
    lost: hasLost && 'failed',
  };
}

export function swatchLegendHtml(
  marks: Marks,
  notes: readonly (string | false)[],
  colours = [colourClass(BLUE_INDEX)],
  ramp?: Html,
): Html {
  const swatches = (mark: string) =>
    IN_VARIANT_COLOUR.includes(mark)
      ? colours.map((colour) => html`<i class="mark-${mark} ${colour}"></i>`)
      : html`<i class="mark-${mark}"></i>`;
  const entries = Object.entries(marks).map(([mark, text]) => text && html`<span>${swatches(mark)}${text}</span>`);
  return html`<p class="marks">${ramp}${entries}${notes.map((note) => note && html`<span>${note}</span>`)}</p>`;
}

function loadLegend(animations: readonly RunAnimation[]): { marks: Marks; notes: (string | false)[] } {
  const grouped = animations.find(({ tileOf }) => tileOf !== 'node')?.tileOf;
  const has = (test: (animation: RunAnimation) => unknown) => animations.some(test);
  return {
    marks: {
      queue: has(({ nodes }) => nodes.some(({ queue }) => queue.length > 0)) && 'queued or in service',
      hot: has(({ hotspots }) => hotspots.length > 0) && 'hot',
      leader:
        has(({ leaders, nodes }) => leaders.some(({ node }) => nodes.some(({ id }) => id === node))) &&
        'leader of metadata',
      moves: has(({ movedBytesPerS }) => movedBytesPerS.some(Boolean)) && 'above the curves: data moves',
    },
    notes: [
      grouped !== undefined && `A tile is a ${grouped}: a column a node, figures of the busiest.`,
      has(({ nodes }) => nodes.some(({ role }) => role === 'shared')) &&
        'A tile with × shows the busiest of its nodes.',
    ],
  };
}

function dataLegend(animations: readonly RunAnimation[]): { marks: Marks; notes: (string | false)[] } {
  const all = animations.flatMap(({ data }) => data ?? []);
  const [first] = all;
  if (first === undefined || first.nodes.length === 0) return { marks: {}, notes: [] };
  const charts = all.flatMap((data) =>
    data.leftBytes.map((_, frame) => ({ columns: columnHeightsInFrame(data, frame), limit: null })),
  );
  return {
    marks: {
      ...columnLegendEntries(charts),
      done: all.some(({ ending }) => ending.kind === 'done') && 'last byte moved',
    },
    notes: [
      columnLegendNote(first.nodes.length, 'node'),
      first.isOfDisks && 'It shows disk usage, which writes raise too.',
      first.isStandIn && 'A small sample stands in for your data.',
    ],
  };
}
