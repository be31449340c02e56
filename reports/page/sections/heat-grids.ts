import { groupBy } from '../../../sim/collections.ts';
import { formatMs, formatSome, shorten } from '../../answer/format.ts';
import type { HeatGrid } from '../../charts/data/heat-grid.ts';
import type { PageData } from '../../charts/data/model.ts';
import { heatLevel, heatSteps } from '../../charts/heatmap.ts';
import { heatRamp } from '../figures/figure.ts';
import { type Html, html } from '../html.ts';

/** The heatmaps of all variants side by side, on one scale. Null for records without `heat`. */
export function heatGridsFigure(page: PageData): Html | null {
  const [first] = page.heatGrids;
  if (first === undefined || page.heatGrids.some(({ windows }) => windows.length === 0)) return null;
  const steps = heatSteps(page, 'data', 'utilisation');
  const isPart = page.variants.some(({ heat }) => (heat['data']?.nodes ?? 0) > first.rows.length);
  const equals = [...groupBy(page.heatGrids, ({ rows }) => JSON.stringify(rows)).values()];
  // If all variants have the same grid, the larger heatmap below already shows it.
  if (equals.length === 1 && page.heatGrids.length > 1) return null;
  const panels = equals.map((grids) => {
    const [grid = first] = grids;
    const names = grids.map(({ variant }) => shorten(variant, 32));
    return heatGridPanel(grid, page.heatGrids.indexOf(grid), formatSome(names, 4), steps);
  });
  return html`<figure id="heat-grids"><h2>Which nodes are hot under each variant?</h2>
<p class="look">How busy ${isPart ? `the ${first.rows.length} busiest` : 'the'} data nodes are over time, on seed
${page.seed}. Select a cell, by pointer or arrow keys, to see its partitions and keys.</p>
<div class="legend series"><span class="ramp">idle${heatRamp()}100 % busy</span></div>
<div class="heat-grids">${panels}</div>
<output class="heat-cell"></output></figure>`;
}

function heatGridPanel({ rows, windows }: HeatGrid, index: number, name: string, steps: readonly number[]): Html {
  const cell = (busy: number | null) => html`<i class="${busy === null ? 'off' : `h${heatLevel(busy, steps)}`}"></i>`;
  return html`<div class="heat-grid" data-grid="${index}" tabindex="0" role="group"
 aria-label="Heatmap of ${name}"><b>${name}</b>
${rows.map((row) => html`<div><span>${shorten(row.name, 24)}</span>${row.cells.map(({ busy }) => cell(busy))}</div>`)}
<p><span>0</span><span>${formatMs(windows.at(-1)?.endMs ?? 0)}</span></p></div>`;
}
