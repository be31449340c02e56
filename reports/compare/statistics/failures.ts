import {
  type CheckResult,
  hasNothingToJudge,
  hasTag,
  isRefusedChange,
  isUnexpectedViolation,
  judgedValue,
  judgeRun,
  passesLimitOnTheWay,
  type RunRecord,
} from '../../../sim/record/schema.ts';
import { explainNotPlayed } from '../../answer/notices.ts';
import { violationClockOf } from '../../run/time.ts';
import { viewOf } from '../../run/view.ts';
import { findFirstOverLimit } from './fill.ts';
import type { Trials } from './trials.ts';
import { describeFirstViolation } from './witness.ts';

/** The results of one check over all trials of a variant. */
export type CheckOutcome = ReturnType<typeof checkOutcomes>[number];

/** One variant's results for one objective. */
export type SloOutcome = ReturnType<typeof sloOutcomes>[number];

/** Identifies an objective across variants. */
export function sloKey({ figure, max, min }: SloOutcome): string {
  return `${figure} ${max} ${min}`;
}

/** Whether an objective was met on every seed. A seed without a sample might have missed it, so it counts against. */
export function isMetOnEverySeed(slo: SloOutcome): boolean {
  return slo.metSeeds > 0 && slo.metSeeds === countSeeds(slo);
}

/** Whether an objective is missed only until a heat rebalancer has worked, and on no seed for good. */
export function isMetAfterMoves(slo: SloOutcome): boolean {
  return slo.metAfterMovesSeeds > 0 && slo.metSeeds + slo.metAfterMovesSeeds === countSeeds(slo);
}

export function countJudgedSeeds({ metSeeds, metAfterMovesSeeds, failedSeeds }: SloOutcome): number {
  return metSeeds + metAfterMovesSeeds + failedSeeds.length;
}

export function countSeeds(slo: SloOutcome): number {
  return countJudgedSeeds(slo) + slo.unjudgedSeeds.length;
}

/** Whether an objective is neither met on every seed, nor missed on any. */
export function isSloMissingSamples(slo: SloOutcome): boolean {
  return slo.failedSeeds.length === 0 && slo.unjudgedSeeds.length > 0;
}

/** Counts the seeds that have no verdict although there was something to judge, as with a lower bound. */
export function countOpenSeeds({ unjudgedSeeds, nothingToJudgeSeeds }: SloOutcome): number {
  return unjudgedSeeds.length - nothingToJudgeSeeds.length;
}

/** Whether an objective lets its variant pass: no seed missed it, and none left it open. */
export function isPassed(slo: SloOutcome): boolean {
  return slo.failedSeeds.length === 0 && countOpenSeeds(slo) === 0;
}

/** What the scenario ordered and the metadata service refused for good, if anything. */
export function refusedChangeOf(record: RunRecord): 'drain' | 'change of copies' | undefined {
  const refused = viewOf(record).script.find((fault) => fault.effects === 0 && isRefusedChange(fault));
  return refused && (hasTag(refused.kind, 'departs') ? 'drain' : 'change of copies');
}

/**
 * A run's check results, with `faults-fired` not judged if only refused changes violated it. A gate must fail on such a
 * change, but an answer reports the refusal as a finding, not as a bug in the store.
 */
export function checkResultsToReport(record: RunRecord): readonly CheckResult[] {
  const idle = viewOf(record).script.filter(({ effects }) => effects === 0);
  if (idle.length === 0 || !idle.every(isRefusedChange)) return record.checks;
  return record.checks.map((check) =>
    check.id === 'faults-fired' && isUnexpectedViolation(check) ? { ...check, verdict: 'not-judged' } : check,
  );
}

/** The outcome of each check under each variant, in the order in which the records list the checks. */
export function checkOutcomes(trials: Trials) {
  return trials.variants.flatMap((variant) => {
    const records = trials.ran(variant);
    const ids = [...new Set(records.flatMap((record) => record.checks.map((check) => check.id)))];
    return ids.flatMap((id) => {
      const results = records.flatMap((record) =>
        checkResultsToReport(record)
          .filter((check) => check.id === id)
          .map((check) => ({ check, seed: record.seed, command: record.command, clock: violationClockOf(record, id) })),
      );
      const shown =
        results.find(({ check }) => isUnexpectedViolation(check)) ??
        results.find(({ check }) => check.verdict === 'violated') ??
        results[0];
      if (shown === undefined) return [];
      return {
        id,
        statement: shown.check.statement,
        kind: shown.check.kind,
        variant,
        held: results.filter(({ check }) => check.verdict === 'held').length,
        violatedSeeds: results.filter(({ check }) => isUnexpectedViolation(check)).map(({ seed }) => seed),
        expectedSeeds: results.filter(({ check }) => check.expected).map(({ seed }) => seed),
        unjudgedSeeds: results.filter(({ check }) => check.verdict === 'not-judged').map(({ seed }) => seed),
        evaluated: results.reduce((sum, { check }) => sum + check.evaluated, 0),
        detail: shown.check.detail,
        /** The first violation and its replay command. */
        witness:
          shown.check.verdict === 'violated'
            ? describeFirstViolation(shown.check.witness, shown.command, shown.clock)
            : '',
      };
    });
  });
}

export function sloOutcomes(trials: Trials) {
  return trials.variants.flatMap((variant) => {
    const records = trials.ran(variant);
    return (records[0]?.scenario.slo ?? []).map((slo) => {
      const max = slo.max ?? null;
      const min = slo.min ?? null;
      const seeds = trials.dropped.includes(variant) ? records.map(({ seed }) => seed) : trials.seeds;
      const samples = seeds.map((seed) => {
        const record = trials.at(variant, seed);
        const found = record?.figures[slo.figure];
        const verdict = judgeRun(record, slo);
        const value = judgedValue(record, slo) ?? Number.NaN;
        const why = found?.why ?? (found?.notPlayed && explainNotPlayed(found.notPlayed, record?.workLeft));
        return { seed, value, verdict, why, hasNothingToJudge: hasNothingToJudge(found) };
      });
      const judged = samples.filter(({ verdict }) => verdict !== 'not-judged');
      const unjudged = samples.filter(({ verdict }) => verdict === 'not-judged');
      const explained = unjudged.find((sample) => !sample.hasNothingToJudge) ?? unjudged[0];
      const failed = samples.filter(({ verdict }) => verdict === 'missed');
      const values = judged.map(({ value }) => value);
      const isTooLow = min !== null && failed.length > 0 && failed.every(({ value }) => value < min);
      const isWorstHighest = max !== null && !isTooLow;
      const figure = records.find((record) => record.figures[slo.figure])?.figures[slo.figure];
      const missed = failed.flatMap(({ seed }) => trials.at(variant, seed) ?? []);
      const firstOver = slo.figure === 'fullestDisk' ? findFirstOverLimit(missed, records.length) : undefined;
      return {
        figure: slo.figure,
        label: figure?.label ?? slo.figure,
        unit: figure?.unit ?? 'count',
        max,
        min,
        variant,
        metSeeds: samples.filter(({ verdict }) => verdict === 'met').length,
        /**
         * The seeds of a long run that miss it only until a heat rebalancer has worked. They count with the later
         * value.
         */
        metAfterMovesSeeds: samples.filter(({ verdict }) => verdict === 'met-after-moves').length,
        failedSeeds: failed.map(({ seed }) => seed),
        /** Whether a disk passed the limit and then fell, so that the figure's final value understates the miss. */
        isMissedOnTheWay: records.some((record) => passesLimitOnTheWay(record, slo)),
        ...(firstOver && { firstOver }),
        /**
         * The seeds on which the objective is neither met nor missed, for lack of a record, a sample or a conclusive
         * bound.
         */
        unjudgedSeeds: unjudged.map(({ seed }) => seed),
        /** Those of the unjudged seeds on which the thing that it limits never happened, such as a repair. */
        nothingToJudgeSeeds: unjudged.filter((sample) => sample.hasNothingToJudge).map(({ seed }) => seed),
        /** Why the objective was not judged, taken from the first seed that left it open, if one did. */
        whyUnjudged: explained ? (explained.why ?? 'the run did not measure this figure') : null,
        /** Whether the end of a run cut the figure short, so that the worst value is a lower bound. */
        atLeast: isWorstHighest && records.some((record) => record.figures[slo.figure]?.atLeast === true),
        worst: values.length === 0 ? null : isWorstHighest ? Math.max(...values) : Math.min(...values),
      };
    });
  });
}
