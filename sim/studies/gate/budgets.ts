import { explainNotPlayed, formatNotice, omissionNoticeOf } from '../../../reports/answer/notices.ts';
import type { JudgedFigure } from '../../../reports/gate/result.ts';
import { judgeRun, passesLimitOnTheWay } from '../../record/schema.ts';
import type { SuiteTrials } from './suite.ts';

const WORST_FIRST = ['missed', 'not-judged', 'met-after-moves', 'met'] as const;

/**
 * Gives each budget the verdict that `run` would give it as an objective. That changes no exit code, so a budget that
 * passes without a plain "met" gets a note.
 */
export function judgeBudgets(rows: readonly JudgedFigure[], runs: readonly SuiteTrials[]) {
  const notes: string[] = [];
  const figures = rows.map((row): JudgedFigure => {
    const { scenario, variant, figure } = row;
    const run = runs.find(({ measurement }) => measurement.scenario === scenario);
    const budget = run?.planned.loaded.scenario.gate[figure];
    if (run === undefined || budget?.kind !== 'budget' || row.policy !== 'budget') return row;
    const [worst] = run.trials.records
      .filter((record) => record.variant.name === variant)
      .map((record) => ({ record, verdict: judgeRun(record, { ...budget, figure }) }))
      .sort((a, b) => WORST_FIRST.indexOf(a.verdict) - WORST_FIRST.indexOf(b.verdict));
    if (worst === undefined) return row;
    const { verdict, record } = worst;
    const { notPlayed } = record.figures[figure] ?? {};
    if (verdict === 'met-after-moves') return { ...row, verdict, why: 'it is met only once the moves are done' };
    const head = `${scenario}, ${variant}: the budget on ${figure}`;
    if (passesLimitOnTheWay(record, { ...budget, figure })) {
      const why = 'a disk passes the limit on the way, and a budget judges only the end';
      notes.push(`${head} would be missed as an objective: ${why}. To fail on that, limit peakDiskFill`);
      return { ...row, verdict, why };
    }
    if (verdict !== 'not-judged' || notPlayed === undefined) return { ...row, verdict };
    const why = explainNotPlayed(notPlayed);
    const omission = omissionNoticeOf(figure, record);
    notes.push(
      `${head} is not judged, as \`run ${run.planned.loaded.file}\` shows. ` +
        (omission === undefined ? why : formatNotice(omission)),
    );
    return { ...row, verdict, why };
  });
  return { figures, notes };
}
