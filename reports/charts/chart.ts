import type { TopLevelSpec } from 'vega-lite';
import { shorten } from '../answer/format.ts';
import type { Choice, PageData } from './data/model.ts';

export type Cell = string | number | null;
export type Row = Readonly<Record<string, Cell>>;
export type DataSets = Readonly<Record<string, readonly Row[]>>;

/**
 * One chart of the report: a pure function of the page's data. `spec` is compiled when the report is written and holds
 * no data; `data` fills it, both when the static picture is drawn and when the reader switches or zooms.
 */
export interface Chart {
  readonly id: string;
  /** A question. */
  title(page: PageData, choice: Choice): string;
  /** One sentence on what to look for. */
  look(page: PageData, choice: Choice): string;
  legend?(page: PageData, choice: Choice): readonly LegendEntry[];
  /** Whether its x axis is virtual time, so that it takes part in zoom and linked hover. */
  readonly timed: boolean;
  /** Whether it shows the chosen window of time although its x axis is another. */
  readonly windowed?: true;
  /** The sum of the left and right margins. */
  readonly marginPx: number;
  /** What long names add to the left margin. */
  extraPx?(page: PageData): number;
  /** Whether it draws the chosen variant only. */
  readonly ofOneVariant?: true;
  /** Switches of {@link Choice} that it follows, and what they offer. */
  switches(page: PageData): readonly Switch[];
  /** False if the records hold nothing to draw. An empty chart is never shown. */
  drawable(page: PageData): boolean;
  /** The note that says why the chart is missing. */
  readonly absent: string;
  spec(page: PageData): TopLevelSpec;
  data(page: PageData, choice: Choice): DataSets;
  /** The data set that the table behind the chart shows, and the column title of each field. */
  readonly table: { readonly from: string; readonly columns: Readonly<Record<string, string>> };
}

/** `colour` names a CSS custom property, such as `accent`. */
export type LegendEntry = readonly [
  shape: 'area' | 'shade' | 'line' | 'dashes' | 'dots',
  colour: string,
  label: string,
];

/** A row of buttons that sets one member of {@link Choice}. */
export interface Switch {
  readonly name: 'heat' | 'role' | 'imbalance' | 'operation';
  readonly label: string;
  readonly options: readonly { readonly value: string; readonly label: string }[];
}

/** The switch between operations; empty where there is only one. */
export function operationSwitch(page: PageData): Switch[] {
  if (page.operations.length < 2) return [];
  return [{ name: 'operation', label: 'Operation', options: page.operations.map((op) => ({ value: op, label: op })) }];
}

export function legendEntryIf(isShown: boolean, ...entry: LegendEntry): LegendEntry[] {
  return isShown ? [entry] : [];
}

export function totalMarginPx(chart: Chart, page: PageData): number {
  return chart.marginPx + (chart.extraPx?.(page) ?? 0);
}

/** The title, with the variant if the chart draws one of several. */
export function chartTitle(chart: Chart, page: PageData, choice: Choice): string {
  const name = chart.ofOneVariant && page.variants.length > 1 && page.variants[choice.variant]?.name;
  return `${chart.title(page, choice)}${name ? ` · ${shorten(name)}` : ''}`;
}
