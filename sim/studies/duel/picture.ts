import type { TopLevelSpec } from 'vega-lite';
import { shorten } from '../../../reports/answer/format.ts';
import { variantColour } from '../../../reports/charts/parts/layers.ts';
import type { DuelJson } from './verdict.ts';

/** A chart with a row for each case and a mark for each run. `colours` is in the order of `names`. */
export function duelChart(
  points: readonly { readonly title: string; readonly variant: string; readonly value: number }[],
  names: readonly string[],
  colours: readonly number[],
  { label, unit }: DuelJson['figure'],
  widthPx: number,
): TopLevelSpec {
  const values = points.map(({ value }) => value);
  const isWide = Math.min(...values) > 0 && Math.max(...values) > 10 * Math.min(...values);
  const variant = { field: 'variant', type: 'nominal' } as const;
  const domain = [...names];
  const legend = { direction: widthPx < 500 ? 'vertical' : 'horizontal', labelLimit: 300 } as const;
  return {
    data: { values: [...points] },
    height: 300,
    mark: { type: 'point', filled: true, size: 70, opacity: 0.7 },
    encoding: {
      x: {
        field: 'value',
        type: 'quantitative',
        title: `${shorten(label)} (${unit}${isWide ? ', logarithmic' : ''})`,
        scale: { type: isWide ? 'log' : 'linear', zero: false, nice: false, padding: 16 },
        axis: { tickCount: 5, labelOverlap: 'greedy', labelSeparation: 8, format: unit === 'bytes' ? '~s' : '~r' },
      },
      y: {
        field: 'title',
        type: 'nominal',
        sort: null,
        title: null,
        scale: { paddingInner: 0.55, paddingOuter: 0.35 },
        // A case's label is drawn above its marks, so that a long label takes no width from the plot.
        axis: {
          labelAlign: 'left',
          labelPadding: -4,
          labelOffset: -30,
          labelLimit: widthPx - 20,
          labelFontSize: 13,
          labelColor: 'var(--ink)',
          minExtent: 0,
          ticks: false,
          domain: false,
          grid: false,
        },
      },
      yOffset: { ...variant, scale: { domain } },
      color: { ...variant, scale: { domain, range: colours.map(variantColour) }, legend },
      shape: { ...variant, scale: { domain, range: ['circle', 'diamond'] }, legend },
    },
  };
}
