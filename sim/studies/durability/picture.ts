import type { TopLevelSpec } from 'vega-lite';
import type { DesignRisk } from './durability.ts';

export function riskChart(
  rows: readonly (Pick<DesignRisk, 'probability' | 'low' | 'high'> & { readonly name: string })[],
  widthPx: number,
): TopLevelSpec {
  const values = rows.map(({ name, probability, low, high }) => ({
    name,
    value: probability ?? high,
    low: low ?? high,
    high,
  }));
  const top = Math.ceil(Math.log10(Math.max(...values.map(({ high }) => high))));
  const decades = Math.max(1, top - Math.floor(Math.log10(Math.min(...values.map(({ low }) => low)))));
  const step = Math.ceil(decades / Math.floor(widthPx / 80));
  const ticks = Array.from({ length: Math.ceil(decades / step) + 1 }, (_, i) =>
    Number(`1e${top - i * step}`),
  ).reverse();
  const x = {
    field: 'value',
    type: 'quantitative' as const,
    title: 'probability of a loss in a year',
    scale: { type: 'log' as const, domain: [Math.min(...ticks), Math.max(...ticks)] },
    axis: { values: ticks, labelExpr: "datum.value == 1 ? '1' : format(datum.value, '.0e')", grid: true },
  };
  const y = {
    field: 'name',
    type: 'nominal',
    title: null,
    scale: { domain: values.map(({ name }) => name) },
    axis: { labelLimit: 0.4 * widthPx },
  } as const;
  const shape = rows[0]?.probability === null ? 'triangle-left' : 'circle';
  return {
    height: 32 * rows.length,
    data: { values },
    layer: [
      {
        data: { values: values.slice(0, 1) },
        mark: { type: 'rule', stroke: 'var(--muted)', strokeDash: [4, 4] },
        encoding: { x },
      },
      {
        mark: { type: 'rule', stroke: 'var(--v0)', strokeWidth: 3 },
        encoding: { x: { ...x, field: 'low' }, x2: { field: 'high' }, y },
      },
      { mark: { type: 'point', shape, filled: true, fill: 'var(--v0)', size: 90, opacity: 1 }, encoding: { x, y } },
    ],
  };
}
