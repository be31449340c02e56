import { formatValue, shorten, withNoBreakUnits } from '../../answer/format.ts';
import type { KeyFigure, StudyRankingChart } from '../../answer/study.ts';
import { colourClass } from '../colours.ts';
import { type Html, html } from '../html.ts';
import { axisEndLabels, dotAxis, dotPlot } from './dots.ts';

/** The list of key figures to the left of the picture on a study's first screen. */

export function keyFiguresHtml(figures: readonly KeyFigure[] = []): Html | null {
  if (figures.length === 0) return null;
  const items = figures.map(
    ({ label, value, note, isBad }) => html`<div><dt>${label}</dt>
<dd><b class="${isBad && 'bad'}">${withNoBreakUnits(value)}</b>${note && withNoBreakUnits(note)}</dd></div>`,
  );
  return html`<dl class="key-figures">${items}</dl>`;
}

/** A study's ranking table, in the same style as the ranking of a comparison. */
export function studyRankingTable({ title, note, unit, rows }: StudyRankingChart): Html {
  const axis = dotAxis(
    rows.flatMap(({ bySeed }) => bySeed),
    unit,
  );
  const format = (value: number) => formatValue(value, unit);
  const lines = rows.map(
    ({ name, bySeed, value, colour, isBest }) => html`<tr class="${colourClass(colour)}${isBest && ' best'}">
<th scope="row">${shorten(name, 40)}</th><td class="dots">${dotPlot(bySeed, axis, format)}</td>
<td class="value">${value}</td></tr>`,
  );
  return html`<table class="ranking"><caption>${title}
<small>${note}${axis.isLog && ', log scale'}</small></caption>
<tbody>${lines}</tbody><tfoot><tr><td></td><td>${axisEndLabels(axis, format)}</td></tr></tfoot></table>
<p class="key">A dot is a seed, a stroke their mean.</p>`;
}
