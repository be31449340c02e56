import type { CauseFinding, CauseReplays } from '../../../sim/record/schema.ts';
import { shorten } from '../../answer/format.ts';
import {
  type PlottedMetric,
  plottedMetricForCause,
  plottedMetricForRemedy,
  plottedMetricLabel,
} from '../../charts/data/curves.ts';
import { isOfValues, nameOmittedFaultsAndPhases } from '../../compare/answer.ts';
import type { ReportContent } from '../parts.ts';

/** The curve of the replay without a finding's cause, and what it measures. Undefined if none was stored. */
export function causeCurveOf(finding: CauseFinding, replays: CauseReplays) {
  const { figure, limitMs, curve, effects, withoutAll } = finding;
  if (curve === undefined || isOfValues(finding)) return undefined;
  const [first] = effects;
  const omitted =
    withoutAll === undefined && first !== undefined
      ? shorten(nameOmittedFaultsAndPhases(first, replays), 32)
      : 'any entry';
  return {
    finding,
    subject: plottedMetricForCause(figure, limitMs, finding.isBySending === true),
    curve: { name: `without ${finding.curveWithout ? 'the causes' : omitted}`, values: curve },
  };
}

export type RemedyCurve = ReturnType<typeof remedyCurvesOf>[number];

/**
 * The curves of the run with the remedy. Each comes with the replay without the cause, if that measures the same in the
 * same trial, so that the page draws the original run only once.
 */
export function remedyCurvesOf({
  comparison: { remedies, causes },
  records,
}: Pick<ReportContent, 'comparison' | 'records'>) {
  const record = records.find(({ variant, seed }) => variant.name === remedies?.variant && seed === remedies.seed);
  if (remedies === undefined || record === undefined) return [];
  const isSameTrial = causes?.variant === remedies.variant && causes.seed === remedies.seed;
  const replays = isSameTrial ? causes.findings.flatMap((finding) => causeCurveOf(finding, causes) ?? []) : [];
  return remedies.curves.map(({ figure, values, isBySending }) => {
    const subject = plottedMetricForRemedy(record, figure, isBySending === true);
    return { subject, values, cause: replays.find((each) => measureTheSame(each.subject, subject)) };
  });
}

function measureTheSame(one: PlottedMetric, other: PlottedMetric): boolean {
  return one.isBySending === other.isBySending && plottedMetricLabel(one) === plottedMetricLabel(other);
}
