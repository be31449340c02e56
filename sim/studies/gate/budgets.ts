import { formatValue } from '../../../reports/answer/format.ts';
import { explainNotPlayed, formatNotice, omissionNoticeOf } from '../../../reports/answer/notices.ts';
import { failsGate, type JudgedFigure } from '../../../reports/gate/result.ts';
import { judgedValue, judgeRun, passesLimitOnTheWay } from '../../record/schema.ts';
import type { SuiteTrials } from './suite.ts';

const WORST_FIRST = ['missed', 'not-judged', 'met-after-moves', 'met'] as const;

/**
 * Judges each budget as `run` would judge it as an objective. A measurement has only the final values, but a record
 * also knows how full the disks were on the way, and what a long run did not play.
 */
export function judgeBudgets(rows: readonly JudgedFigure[], runs: readonly SuiteTrials[]): JudgedFigure[] {
  return rows.map((row): JudgedFigure => {
    const { scenario, variant, figure, unit } = row;
    const run = runs.find(({ measurement }) => measurement.scenario === scenario);
    const budget = run?.planned.loaded.scenario.gate[figure];
    if (run === undefined || budget?.kind !== 'budget' || row.policy !== 'budget' || unit === null) return row;
    // Only a variant that met all its budgets has the digest of its inputs in the baseline.
    if (run.unchanged.includes(variant)) return { ...row, verdict: 'met' };
    const objective = { ...budget, figure };
    const [worst] = (run.trials?.records ?? [])
      .filter((record) => record.variant.name === variant)
      .map((record) => ({ record, verdict: judgeRun(record, objective), value: judgedValue(record, objective) }))
      .sort(
        (a, b) => WORST_FIRST.indexOf(a.verdict) - WORST_FIRST.indexOf(b.verdict) || (b.value ?? 0) - (a.value ?? 0),
      );
    if (worst === undefined) return row;
    const { verdict, record, value } = worst;
    if (verdict === 'met-after-moves') return { ...row, verdict, why: 'it is met only once the moves are done' };
    if (passesLimitOnTheWay(record, objective)) {
      const why = 'a disk passes the limit on the way';
      const note =
        `must be at most ${formatValue(budget.max ?? null, unit)}, ` +
        `but a disk reaches ${formatValue(value, unit)} on the way with seed ${record.seed}`;
      return { ...row, ...(row.judgement !== 'regressed' && { judgement: 'regressed', note }), verdict, why };
    }
    const { notPlayed } = record.figures[figure] ?? {};
    if (verdict !== 'not-judged' || notPlayed === undefined) return { ...row, verdict };
    const why = explainNotPlayed(notPlayed, record.workLeft);
    const omission = omissionNoticeOf(figure, record);
    const subject = record.longRun ? 'a long run' : 'the run';
    const note = `${subject} leaves its budget open. ${omission === undefined ? why : formatNotice(omission)}`;
    return { ...row, ...(!failsGate(row) && { judgement: 'cannot-judge', note }), verdict, why };
  });
}
