import { trendSpec } from '../charts/trend.ts';
import { counted, inSentence, withWholeQuantities } from '../compare/format.ts';
import { html } from '../page/html.ts';
import { type Study, studyFigure, studyTable } from '../page/study.ts';
import { staticPage } from '../page/style.ts';
import type { Measurement } from './measurement.ts';
import type { GateResult, JudgedFigure } from './result.ts';
import { describeDivergence, describeViolation, type Row, rowsOf } from './words.ts';

/** What a scenario measured, by the name of its line in a chart. */
interface Sides {
  readonly baseline: Measurement | undefined;
  readonly now: Measurement;
}

/**
 * The page of a scenario that fails the gate. It compares each variant with its own past; the report that it links
 * compares the variants with each other.
 */
export async function failurePage(result: GateResult, sides: Sides, reportFile: string): Promise<string> {
  const { scenario } = sides.now;
  const isOwn = (row: { readonly scenario: string }) => row.scenario === scenario;
  const figures = result.figures.filter(isOwn);
  const regressed = figures.filter(({ judgement }) => judgement === 'regressed');
  const { judged, unjudged } = rowsOf({ figures });
  const [first = '', ...others] = [
    ...result.violated.filter(isOwn).map(describeViolation),
    ...judged.slice(0, Math.min(1, regressed.length)).map((row) => describeRegression(row, regressed.length - 1)),
    ...unjudged,
  ];
  const causes = [
    ...result.divergences
      .filter(isOwn)
      .map(describeDivergence)
      .map(({ heading, rows }) => html`<p>${heading}</p><pre class="study">${rows.join('\n')}</pre>`),
    ...result.notes.map((text) => html`<p>${text}</p>`),
  ];
  return staticPage(
    `${scenario} fails the gate against ${result.against}`,
    html`<p class="answer">${withWholeQuantities(first)}</p>${others.map((text) => html`<p>${text}</p>`)}
${judged.length > 0 && studyTable(tableOf(judged))}
${await Promise.all(regressed.map((row) => studyFigure(seedBySeed(row, sides))))}
<h2>Find the cause</h2>${causes}
<p>The <a href="${reportFile}">report of this run</a> shows its nodes and requests. It ranks the variants against each
other, not against the baseline.</p>`,
  );
}

function describeRegression({ variant, figure, before, now, change, allowed, note }: Row, others: number): string {
  const why = change === '' ? note : `${change}; allowed: ${allowed}`;
  const more = others === 0 ? '' : ` The table has ${counted(others, 'more regression')}.`;
  return `${variant} regressed in ${inSentence(figure)}: from ${before} to ${now}, ${why}.${more}`;
}

function tableOf(rows: readonly Row[]): Study['table'] {
  return {
    head: ['variant and figure', 'result', 'before', 'after', 'change [95 %]', 'allowed'],
    rows: rows.map(({ variant, figure, judgement, before, now, change, allowed }) => [
      `${variant}: ${figure}`,
      ...[judgement, before, now, change, allowed],
    ]),
  };
}

function seedBySeed({ variant, figure, label, unit, note }: JudgedFigure, sides: Sides): Study['picture'] {
  const { seeds } = sides.now;
  const lines = ['baseline', 'now'] as const;
  const points = lines.flatMap((line) => {
    const { values = [], cutShort = [] } = sides[line]?.variants[variant]?.figures[figure] ?? {};
    return seeds.flatMap((seed, i) => {
      const value = values[i] ?? null;
      return value === null ? [] : { step: String(seed), line, value, atLeast: cutShort.includes(seed) };
    });
  });
  const trend = { over: 'seed', steps: seeds.map(String), lines, unit: unit ?? 'count', points };
  return {
    title: `${variant}: ${label}, seed by seed`,
    caption: note || 'Both sides get the same traffic on a seed.',
    spec: (widthPx) => trendSpec(trend, widthPx),
  };
}
