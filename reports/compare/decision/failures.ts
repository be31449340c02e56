import {
  formatName,
  formatNumber,
  formatObjectiveLimits,
  formatSeeds,
  formatShortList,
  formatValue,
  labelInSentence,
  shorten,
} from '../../answer/format.ts';
import { describeUnmetExpectation } from '../statistics/expectations.ts';
import {
  countJudgedSeeds,
  countSeeds,
  isMetAfterMoves,
  isMetOnEverySeed,
  isSloMissingSamples,
  type SloOutcome,
  sloKey,
} from '../statistics/failures.ts';
import type { Scorecard } from '../statistics/scorecard.ts';

/** Something that went wrong in a comparison. `broken`: a variant's custom code failed. */
export interface VariantFailure {
  readonly kind: 'broken' | 'unmet' | 'metastable' | 'violated' | 'missed';
  readonly sentence: string;
  /** A violated check's first occurrence, and the command that replays it. */
  readonly witness?: string;
}

/** All failures of a comparison, with the missed objectives last. */
export function listFailures(scorecard: Scorecard): VariantFailure[] {
  const ofKind = (kind: VariantFailure['kind'], sentences: readonly string[]) =>
    sentences.map((sentence) => ({ kind, sentence }));
  const broken = scorecard.broken.map(
    ({ variant, seed, failure }) =>
      `${formatName(variant)} failed on seed ${seed} and is left out: ${shorten(failure, 400)}`,
  );
  return [
    ...ofKind('broken', broken),
    ...ofKind('unmet', scorecard.expectations.unmet.map(describeUnmetExpectation)),
    ...ofKind('metastable', describeMetastable(scorecard, false)),
    ...listViolations(scorecard, 'correctness'),
    ...listViolations(scorecard, 'liveness'),
    ...ofKind('missed', describeMissedObjectives(scorecard)),
  ];
}

/** Describes the metastable variants: either the expected or the unexpected ones. */
export function describeMetastable({ states, rows }: Scorecard, asExpected: boolean): string[] {
  return states.flatMap(({ variant, expected, states: found }) => {
    const down = found.find(({ state }) => state === 'metastable');
    if (down === undefined || (expected === 'metastable') !== asExpected) return [];
    const attempts = rows
      .find(({ figure }) => figure === 'attemptsPerRequest')
      ?.cells.find((cell) => cell.variant === variant);
    const amplified = attempts?.mean ? `, with ${formatNumber(attempts.mean)} attempts an operation` : '';
    return [
      `${formatName(variant)} is metastable${asExpected ? ', as expected,' : ''} on ${formatSeeds(down.seeds)}: the faults were over, and goodput stayed below 90 % of what it had been${amplified}`,
    ];
  });
}

function listViolations(scorecard: Scorecard, kind: 'correctness' | 'liveness'): VariantFailure[] {
  const violated = scorecard.checks.filter((check) => check.kind === kind && check.violatedSeeds.length > 0);
  return [...Map.groupBy(violated, ({ id }) => id)].map(([id, under]) => {
    const detail = under.find((check) => check.detail !== '')?.detail;
    const where = under.map((check) => `${formatName(check.variant)} on ${formatSeeds(check.violatedSeeds)}`);
    const sentence =
      `${shorten(id)} is violated under ${formatShortList(where)}${detail ? ` (${shorten(detail, 200)})` : ''}. ` +
      `The rule: ${under[0]?.statement.replace(/\.$/, '') ?? ''}`;
    return { kind: 'violated', sentence, witness: under.find((check) => check.witness !== '')?.witness ?? '' };
  });
}

function describeMissedObjectives(scorecard: Scorecard): string[] {
  const missed = scorecard.slos.filter((slo) => slo.failedSeeds.length > 0);
  return [...new Set(missed.map(sloKey))].flatMap((key) => {
    const same = scorecard.slos.filter((slo) => sloKey(slo) === key);
    const [first] = same;
    if (first === undefined) return [];
    const by = same
      .filter((slo) => slo.failedSeeds.length > 0)
      .map((slo) => {
        const seeds = `on ${slo.failedSeeds.length} of ${countJudgedSeeds(slo)} seeds`;
        const unjudged = slo.unjudgedSeeds.length > 0 ? `, ${describeUnjudgedSeeds(slo)}` : '';
        return `${formatName(slo.variant)} (${formatWorstSloValue(slo)} at worst, ${seeds}${unjudged})`;
      });
    const met = same.filter(isMetOnEverySeed).map((slo) => formatName(slo.variant));
    const later = same.filter(isMetAfterMoves).map((slo) => formatName(slo.variant));
    const open = same
      .filter(isSloMissingSamples)
      .map((slo) => `${formatName(slo.variant)} (${describeUnjudgedSeeds(slo)})`);
    return [
      `The objective ${labelInSentence(first.label)} ${formatObjectiveLimits(first.max, first.min, first.unit)} ` +
        `is missed with ${formatShortList(by)}` +
        (met.length > 0 ? `; met with ${formatShortList(met)}` : '') +
        (later.length > 0 ? `; met after the moves with ${formatShortList(later)}` : '') +
        (open.length > 0 ? `; open for ${formatShortList(open)}` : ''),
    ];
  });
}

/** The worst value of a missed objective. Rounding must not make it look like the limit. */
export function formatWorstSloValue({ worst, max, min, unit, atLeast }: SloOutcome): string {
  const text = formatValue(worst, unit, atLeast);
  if (text === formatValue(max, unit)) return `just over ${text}`;
  return text === formatValue(min, unit) ? `just under ${text}` : text;
}

/** Counts the seeds on which an objective could not be judged: `not judged on 2 of 3 seeds`. */
export function describeUnjudgedSeeds(slo: SloOutcome): string {
  return `not judged on ${slo.unjudgedSeeds.length} of ${countSeeds(slo)} seeds`;
}
