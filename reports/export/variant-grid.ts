import { shorten } from '../answer/format.ts';
import {
  type Answer,
  type FigureColumn,
  formatColumnValue,
  formatSweptName,
  markOf,
  NO_VALUE,
} from '../compare/answer.ts';
import { describeStabilityBySeed } from '../compare/statistics/run-states.ts';
import { cellOf } from '../compare/statistics/scorecard.ts';
import { REMARK_TITLE } from './terminal.ts';

/** A table of plain text. */
export interface Grid {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

interface GridOptions {
  readonly maxNameLength?: number;
  /** Adds to the text of a cell, such as its difference to the baseline. */
  readonly decorate?: (text: string, column: FigureColumn, variant: string) => string;
}

/** The table of variants for the terminal and for Markdown: a row with the limits, and a row for each variant. */
export function variantGrid(
  { scorecard, remarks, comparison }: Answer,
  variants: readonly string[],
  figures: readonly FigureColumn[],
  { maxNameLength = Infinity, decorate = (text) => text }: GridOptions = {},
): Grid {
  const { scenario, baseline, states, dropped, rows, isSweep } = scorecard;
  const hasBaseline = scorecard.variants.length > 1 && !isSweep;
  const name = (variant: string) =>
    isSweep
      ? formatSweptName(comparison.sweep, variant)
      : shorten(variant, maxNameLength) + (hasBaseline && variant === baseline ? ' (baseline)' : '');
  const seeds = (variant: string) => String(rows[0] && cellOf(rows[0], variant)?.trials);
  const state = (variant: string) => {
    const own = states.find((each) => each.variant === variant);
    return own?.states.some((each) => each.state !== null) ? describeStabilityBySeed(own) : NO_VALUE;
  };
  const remark = (variant: string) => remarks.find((each) => each.variant === variant)?.text ?? '';
  const isAnyUnstable = states.some((each) => each.states.some(({ state }) => state !== null && state !== 'stable'));
  const columns = [
    { title: shorten(scenario, maxNameLength), limit: 'your limit', text: name },
    ...figures.map((column) => ({
      title: column.label,
      limit: column.limits.join(', '),
      text: (variant: string) => decorate(valueAndMark(column, variant), column, variant),
    })),
    ...(dropped.length > 0 ? [{ title: 'Seeds', limit: '', text: seeds }] : []),
    ...(isAnyUnstable ? [{ title: 'Run state', limit: '', text: state }] : []),
    ...(variants.some(remark) ? [{ title: REMARK_TITLE, limit: '', text: remark }] : []),
  ];
  const hasLimits = figures.some(({ limits }) => limits.length > 0);
  const grid = {
    head: columns.map(({ title }) => title),
    rows: [
      ...(hasLimits ? [columns.map(({ limit }) => limit)] : []),
      ...variants.map((variant) => columns.map(({ text }) => text(variant))),
    ],
  };
  // With one variant, the table is a list of the objectives.
  if (scorecard.variants.length > 1 || !hasLimits) return grid;
  return { head: ['Objective', 'Your limit', 'Result'], rows: turned(grid).rows };
}

/** Swaps a table's rows and columns. */
export function turned({ head, rows }: Grid): Grid {
  const [first = [], ...others] = head.map((title, i) => [title, ...rows.map((row) => row[i] ?? '')]);
  return { head: first, rows: others };
}

function valueAndMark(column: FigureColumn, variant: string): string {
  const { samples = 0, trials = 0 } = (column.row && cellOf(column.row, variant)) ?? {};
  const mark = markOf(column, variant);
  // A mark counts its own seeds.
  const part = mark === undefined && samples > 0 && samples < trials && `(${samples} of ${trials} seeds)`;
  return [formatColumnValue(column, variant), part, mark?.sign, mark?.share].filter(Boolean).join(' ');
}
