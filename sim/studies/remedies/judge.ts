import { mean, sampleStandardDeviation, sum } from 'simple-statistics';
import { commandsOfNotice, formatNotice, omissionNoticeOf } from '../../../reports/answer/notices.ts';
import {
  availabilityFigureOf,
  harmedRequests,
  hasRequestLossObjective,
  isRequestLossFigure,
} from '../../../reports/compare/answer.ts';
import { type FailedRequirement, failedRequirements } from '../../../reports/compare/statistics/requirements.ts';
import { meanOf } from '../../base/collections.ts';
import { ln } from '../../base/math.ts';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import {
  type FigureChange,
  harmBeyondObjective,
  isLatency,
  judgeRun,
  type RemedyRejection,
  type RunRecord,
  worstLimitedValue,
} from '../../record/schema.ts';
import { measureHarm } from '../causes/measured-harm.ts';
import { losesMoreRequests } from './losses.ts';

export type RecordedObjective = RunRecord['scenario']['slo'][number];
export type RunOrProbeRecord = ProbeRecord | RunRecord;

/** A latency objective also requires this availability, since percentiles ignore lost requests. */
const IMPLIED_AVAILABILITY = 0.999;
/** A remedy may lower the availability of a load without objectives by this much; the loss is reported as its cost. */
const MAX_LOSS_OF_OTHERS = 0.05;

/**
 * Whether a run misses an objective. A figure without a sample, such as put latency where all requests are reads, is a
 * miss only if it is a duration that never ends, or if the run without the change had a sample.
 */
export function isMissed(run: RunOrProbeRecord, objective: RecordedObjective, untreated = run): boolean {
  const found = run.figures[objective.figure];
  if (found?.value == null) return found?.isEndless === true || untreated.figures[objective.figure]?.value != null;
  return judgeRun(run, objective) !== 'met';
}

/** Why a change is not a remedy, judged against the run of the same seed without it. Null if the change works. */
export function findRejection(
  run: RunOrProbeRecord,
  untreated: RunRecord,
  objectives: readonly RecordedObjective[],
): RemedyRejection | null {
  const unmet = objectives.filter((objective) => isMissed(run, objective, untreated));
  const whyUnjudged = (objective: RecordedObjective) =>
    'ledger' in run && judgeRun(run, objective) === 'not-judged' ? omissionNoticeOf(objective.figure, run) : undefined;
  const missed =
    unmet.find(({ figure }) => figure === stopOf(run)) ?? unmet.find((each) => !whyUnjudged(each)) ?? unmet[0];
  if (missed !== undefined) {
    const why = whyUnjudged(missed);
    const facts = { seed: run.seed, ...figureChangeOf(missed.figure, [untreated], [run]) };
    if (why === undefined) return { kind: 'misses', ...facts };
    return { kind: 'not-judged', ...facts, why: formatNotice(why), commands: commandsOfNotice(why) };
  }
  // A load that sent no request has no availability, and has lost nothing.
  const lossy = objectives
    .flatMap(({ figure }) => (isLatency(figure) ? availabilityFigureOf(figure) : []))
    .find(
      (figure) =>
        !hasRequestLossObjective(figure, objectives) && (run.figures[figure]?.value ?? 1) < IMPLIED_AVAILABILITY,
    );
  if (lossy !== undefined)
    return { kind: 'loses-requests', seed: run.seed, ...figureChangeOf(lossy, [untreated], [run]) };
  return findSideEffect(run, untreated, objectives);
}

function stopOf(run: RunOrProbeRecord): string | undefined {
  return 'stoppedBy' in run ? run.stoppedBy : undefined;
}

/** Finds a harmful side effect of a change, whether or not the change meets the objectives. Null if there is none. */
export function findSideEffect(
  run: RunOrProbeRecord,
  untreated: RunRecord,
  objectives: readonly RecordedObjective[],
): RemedyRejection | null {
  const { seed } = run;
  if (stopOf(run) !== undefined) return null;
  const shed = Object.keys(run.figures)
    .filter((figure) => figure === availabilityFigureOf(figure))
    .findLast((figure) => losesTooMany(figure, run, untreated, objectives));
  if (shed !== undefined) return { kind: 'loses-requests', seed, ...figureChangeOf(shed, [untreated], [run]) };
  // A probe run records only client-side figures, so the remaining tests wait for the full confirmation trials.
  if (!('ledger' in run)) return null;
  const failed = findNewFailure(run, untreated);
  if (failed?.check !== undefined) return { kind: 'violates', seed, check: failed.check };
  if (failed !== undefined) return { kind: 'unfit', seed, why: failed.why };
  // A long run's traffic lasts until its moves have ended.
  const hasMoved = !run.longRun && (untreated.figures['bytesMoved']?.value ?? 0) > 0;
  const postpones = hasMoved && shareMovedInTraffic(run) < shareMovedInTraffic(untreated) / 2;
  return postpones ? { kind: 'postpones', seed } : null;
}

/**
 * Finds a requirement that the run with a change fails, and that the run without it met or failed by less. Any violated
 * check counts, since the suggested command would fail, except `faults-fired`: a remedy may avoid a fault.
 */
function findNewFailure(run: RunRecord, untreated: RunRecord): FailedRequirement | undefined {
  const failedBy = (record: RunRecord) =>
    failedRequirements(record, [untreated, run], untreated.scenario.answeredBy ?? [], []);
  const before = failedBy(untreated);
  const isKnown = ({ why, figure, amount = 0 }: FailedRequirement) =>
    before.some((old) => (old.figure ?? old.why) === (figure ?? why) && amount <= (old.amount ?? 0));
  return failedBy(run).find((failed) =>
    failed.check === undefined ? !isKnown(failed) : failed.check !== 'faults-fired',
  );
}

/** Whether a change loses too many requests, of one load or of all loads together. */
function losesTooMany(
  availability: string,
  run: RunOrProbeRecord,
  untreated: RunRecord,
  objectives: readonly RecordedObjective[],
): boolean {
  const own = objectives.filter(({ figure }) => availabilityFigureOf(figure) === availability);
  if (own.some(({ figure }) => !isRequestLossFigure(figure)))
    return losesMoreRequests(availability, [untreated], [run]);
  // A load with only availability objectives is judged by those. Overall availability is judged load by load.
  if (own.length > 0 || availability === 'availability') return false;
  const { before, after } = figureChangeOf(availability, [untreated], [run]);
  return (after ?? 0) < (before ?? 0) - MAX_LOSS_OF_OTHERS;
}

/** The share of the moved bytes that was copied while client traffic was running. */
function shareMovedInTraffic({ ledger, figures }: RunRecord): number {
  const all = figures['bytesMoved']?.value ?? 0;
  if (all === 0) return figures['timeToBalanceMs']?.atLeast || figures['timeToFullRedundancyMs']?.atLeast ? 0 : 1;
  return Math.min(1, sum(Object.values(ledger.movedBytes).flat()) / all);
}

/**
 * Scores how far a run is from its objectives. Latency is scored by the number of slow or lost requests, since a
 * percentile often just equals a timeout.
 */
export function distanceFromObjectives(
  run: RunOrProbeRecord,
  objectives: readonly RecordedObjective[],
  untreated = run,
): number {
  const distances = objectives.map((objective) => {
    const { figure, max } = objective;
    if ('longRun' in untreated) return distanceOfValue(figure in run.figures ? run : untreated, objective);
    const lost = harmedRequests(run, availabilityFigureOf(figure));
    if (isLatency(figure)) return ln(1 + harmBeyondObjective(measureHarm(run, figure, max ?? null)) + lost);
    if (!isMissed(run, objective, untreated)) return 0;
    if (isRequestLossFigure(figure)) return ln(1 + lost);
    return distanceOfValue(run, objective);
  });
  return sum(distances);
}

function distanceOfValue(run: RunOrProbeRecord, objective: RecordedObjective): number {
  if (judgeRun(run, objective) === 'met') return 0;
  const { figure: name, max, min } = objective;
  const figure = run.figures[name];
  const value = worstLimitedValue(run, objective) ?? Number.MAX_SAFE_INTEGER;
  const limit = min !== undefined && value < min ? min : (max ?? min ?? 0);
  if (value <= (max ?? Infinity) && value >= (min ?? -Infinity) && !figure?.atLeast) return 1 / 2;
  // Availability is near 1, so its distance is that of the lost shares.
  const [from = 0, to = 0] = [value, limit].map((each) => (min && isRequestLossFigure(name) ? 1 - each : each));
  return 1 + Math.abs(from > 0 && to > 0 ? ln(from / to) : ln(1 + Math.abs(from - to)));
}

/** The margin between the runs' figures and the nearest objective's limit, in standard deviations across seeds. */
export function headroomInStdDevs(runs: readonly RunOrProbeRecord[], objectives: readonly RecordedObjective[]): number {
  const deviations = (rooms: number[]) => {
    const spread = rooms.length > 1 ? sampleStandardDeviation(rooms) : 0;
    return spread > 0 ? mean(rooms) / spread : Infinity;
  };
  const rooms = objectives.flatMap(({ figure, max = Infinity, min = -Infinity }) => {
    const harms = runs.map((run) => measureHarm(run, figure, max));
    // The margin in slow requests counts too, since a few more of them can make a low percentile jump over its limit.
    // The counts of a long run are those of one window, which need not be the same one on each seed.
    const allowed = runs.some((run) => 'longRun' in run) ? null : meanOf(harms.map((harm) => harm.allowed ?? null));
    return [
      deviations(harms.flatMap(({ value }) => (value === null ? [] : Math.min(max - value, value - min)))),
      allowed === null ? Infinity : deviations(harms.map(({ harmed }) => allowed - harmed)),
    ];
  });
  return Math.min(...rooms);
}

/** A figure's mean over the runs without a change, and its mean over the runs with the change. */
export function figureChangeOf(
  figure: string,
  before: readonly RunRecord[],
  after: readonly RunOrProbeRecord[],
): FigureChange {
  const runs = { before, after };
  // The run without the change decides whether peaks or final values are compared, so that both sides are alike.
  const longRun = before[0]?.longRun;
  const objective = before[0]?.scenario.slo.find((each) => each.figure === figure) ?? { figure };
  const meanIn = (side: readonly RunOrProbeRecord[]) =>
    meanOf(side.map(({ figures }) => worstLimitedValue({ figures, longRun }, objective)));
  const lowerBounds = (['before', 'after'] as const).filter((side) =>
    runs[side].some(({ figures }) => figures[figure]?.atLeast),
  );
  return { figure, before: meanIn(before), after: meanIn(after), ...(lowerBounds.length > 0 && { lowerBounds }) };
}
