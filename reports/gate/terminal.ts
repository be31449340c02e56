import pc from 'picocolors';
import { ruledTable } from '../export/terminal.ts';
import type { GateResult } from './result.ts';
import { describeDivergence, describeRace, describeViolation, headline, type Row, rowsOf } from './words.ts';

const HEAD = ['', 'where', 'figure', 'baseline → now', 'worse by', 'how sure', 'allowed'];

/** What a reader at a terminal needs: each figure that is not the same, what can't be judged and why, and the verdict last. */
export function terminal(result: GateResult): string {
  const { judged, unjudged } = rowsOf(result);
  return [
    ...(judged.length === 0 ? [] : [ruledTable(HEAD, judged.map(cellsOf))]),
    ...judged.flatMap(({ where, figure, note }) => (note === '' ? [] : [`${where}, ${figure}: ${note}`])),
    ...unjudged.map((why) => `${pc.red('?')} ${why}`),
    ...describeRace(result),
    ...result.divergences.map((divergence) => `why     ${describeDivergence(divergence)}`),
    ...result.violated.map((violation) => `${pc.red('violated')} ${describeViolation(violation)}`),
    ...result.notes.map((note) => `note    ${note}`),
    ...result.reports.map((path) => `report  ${path}`),
    headline(result),
    '',
  ].join('\n');
}

function cellsOf({ judgement, where, figure, before, now, worse, sure, allowed }: Row): string[] {
  return [colour(judgement), where, figure, `${before} → ${now}`, worse, sure, allowed];
}

function colour(judgement: Row['judgement']): string {
  if (judgement === 'regressed') return pc.red(judgement);
  return judgement === 'improved' ? pc.green(judgement) : judgement;
}
