import { definitionOf, qualifiedFigureName, type RunRecord, splitFigureName } from '../../../sim/record/schema.ts';
import { isLargeGap } from './harm/gaps.ts';

/** The name of the availability figure for the same load as the given figure. */
export function availabilityFigureOf(figure: string): string {
  return qualifiedFigureName(splitFigureName(figure).load, 'availability');
}

export function isRequestLossFigure(figure: string): boolean {
  const { subject, span } = definitionOf(figure);
  return subject === 'losses' && span === undefined;
}

/** Whether an objective says how many requests of this figure's load may be lost. */
export function hasRequestLossObjective(figure: string, objectives: readonly { readonly figure: string }[]): boolean {
  const covering = [availabilityFigureOf(figure), 'availability'];
  return objectives.some(
    (each) => isRequestLossFigure(each.figure) && covering.includes(availabilityFigureOf(each.figure)),
  );
}

/**
 * Whether a trial meets a latency objective only because it loses its slow requests. That is so if some rivals answer
 * clearly more requests, or answer late those that the trial loses, and all such rivals miss the objective.
 */
export function meetsLatencyByLosingRequests(record: RunRecord, rivals: readonly RunRecord[]): boolean {
  const { slo } = record.scenario;
  const read = ({ figures }: RunRecord, figure: string) => figures[figure]?.value ?? Number.NaN;
  return slo.some(({ figure, max = Infinity }) => {
    const { quantile } = definitionOf(figure);
    if (quantile === undefined || hasRequestLossObjective(figure, slo)) return false;
    const leftOut = 1 - quantile;
    const answered = (run: RunRecord) => read(run, availabilityFigureOf(figure));
    const answering = rivals.filter(
      (rival) => answered(rival) - answered(record) > leftOut || answersLate(rival, record, figure),
    );
    return answering.length > 0 && answering.every((rival) => read(rival, figure) > max);
  });
}

/**
 * Whether a trial loses far more requests than a rival, and those losses account for most of its fewer slow requests.
 */
function answersLate(rival: RunRecord, record: RunRecord, latency: string): boolean {
  const count = ({ harmed }: RunRecord, figure: string) =>
    harmed?.find((each) => each.figure === figure)?.requests ?? 0;
  const lost = (run: RunRecord) => count(run, availabilityFigureOf(latency));
  const spared = count(rival, latency) - count(record, latency);
  return isLargeGap('lost', lost(rival), lost(record)) && !isLargeGap('harmed', lost(record) - lost(rival), spared);
}
