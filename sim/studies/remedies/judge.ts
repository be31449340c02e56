import { mean, sampleStandardDeviation, sum } from 'simple-statistics';
import { harmedRequests, hasLossObjective, isLossFigure, lostFigureOf } from '../../../reports/compare/answer.ts';
import { type FailedRequirement, failedRequirements } from '../../../reports/compare/statistics/requirements.ts';
import { meanOf } from '../../collections.ts';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import { ln } from '../../math.ts';
import {
  excessHarm,
  type FigureChange,
  isLatency,
  judgeObjective,
  type Rejection,
  type RunRecord,
} from '../../record/schema.ts';
import { measureHarm } from '../causes/measured-harm.ts';
import { losesMore } from './losses.ts';

export type Objective = RunRecord['scenario']['slo'][number];
export type Run = ProbeRecord | RunRecord;

/** A percentile leaves out lost requests, so an objective on latency implies this availability. */
const IMPLIED_AVAILABILITY = 0.999;
/** A load without objectives may lose this share of its requests more, which is then the remedy's price. */
const MAX_LOSS_OF_OTHERS = 0.05;

/** An objective without a sample, such as one on puts where all requests read, is missed only if it had one before. */
export function isMissed(run: Run, objective: Objective, untreated = run): boolean {
  const found = run.figures[objective.figure];
  if (found?.value == null) return found?.isEndless === true || untreated.figures[objective.figure]?.value != null;
  return judgeObjective(found, objective) !== 'met';
}

/** Why a run with a change shows no remedy, given the run of the same seed without it. Null if it shows one. */
export function findRejection(run: Run, untreated: RunRecord, objectives: readonly Objective[]): Rejection | null {
  const missed = objectives.find((objective) => isMissed(run, objective, untreated));
  if (missed !== undefined) return { kind: 'misses', seed: run.seed, ...changeOf(missed.figure, [untreated], [run]) };
  // A load that sent no request has no availability, and has lost nothing.
  const lossy = objectives
    .flatMap(({ figure }) => (isLatency(figure) ? lostFigureOf(figure) : []))
    .find(
      (figure) => !hasLossObjective(figure, objectives) && (run.figures[figure]?.value ?? 1) < IMPLIED_AVAILABILITY,
    );
  if (lossy !== undefined) return { kind: 'loses-requests', seed: run.seed, ...changeOf(lossy, [untreated], [run]) };
  return findDamage(run, untreated, objectives);
}

/** What a change breaks, whether or not it meets the objectives. */
export function findDamage(run: Run, untreated: RunRecord, objectives: readonly Objective[]): Rejection | null {
  const { seed } = run;
  const shed = Object.keys(run.figures)
    .filter((figure) => figure === lostFigureOf(figure))
    .findLast((figure) => losesTooMany(figure, run, untreated, objectives));
  if (shed !== undefined) return { kind: 'loses-requests', seed, ...changeOf(shed, [untreated], [run]) };
  // A probe knows only its clients. The trials that confirm a change are judged in full.
  if (!('ledger' in run)) return null;
  const failed = findNewFailure(run, untreated);
  if (failed?.check !== undefined) return { kind: 'violates', seed, check: failed.check };
  if (failed !== undefined) return { kind: 'unfit', seed, why: failed.why };
  const hasMoved = (untreated.figures['bytesMoved']?.value ?? 0) > 0;
  const postpones = hasMoved && shareMovedInTraffic(run) < shareMovedInTraffic(untreated) / 2;
  return postpones ? { kind: 'postpones', seed } : null;
}

/**
 * A requirement of a comparison that a change fails, and that the untreated run met or failed by less. A violated check
 * always counts, since the pasted command would fail. A cure may avoid a fault altogether.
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

/** Whether a change loses more requests of one load, or of all, than it may. */
function losesTooMany(availability: string, run: Run, untreated: Run, objectives: readonly Objective[]): boolean {
  const own = objectives.filter(({ figure }) => lostFigureOf(figure) === availability);
  if (own.some(({ figure }) => !isLossFigure(figure))) return losesMore(availability, [untreated], [run]);
  // Objectives on losses alone say what a load may lose. The sum of the loads needs no limit beside theirs.
  if (own.length > 0 || availability === 'availability') return false;
  const { before, after } = changeOf(availability, [untreated], [run]);
  return (after ?? 0) < (before ?? 0) - MAX_LOSS_OF_OTHERS;
}

/** The share of the moved bytes that arrived while clients could feel them. */
function shareMovedInTraffic({ ledger, figures }: RunRecord): number {
  const all = figures['bytesMoved']?.value ?? 0;
  if (all === 0) return figures['timeToBalanceMs']?.atLeast || figures['timeToFullRedundancyMs']?.atLeast ? 0 : 1;
  return Math.min(1, sum(Object.values(ledger.movedBytes).flat()) / all);
}

/** How far a run is from its objectives. Requests are counted, since a percentile often rests on a timeout. */
export function distanceOf(run: Run, objectives: readonly Objective[], untreated = run): number {
  const distances = objectives.map((objective) => {
    const { figure, max, min } = objective;
    const lost = harmedRequests(run, lostFigureOf(figure));
    if (isLatency(figure)) return ln(1 + excessHarm(measureHarm(run, figure, max ?? null)) + lost);
    if (!isMissed(run, objective, untreated)) return 0;
    if (isLossFigure(figure)) return ln(1 + lost);
    const value = run.figures[figure]?.value ?? Number.MAX_SAFE_INTEGER;
    const limit = min !== undefined && value < min ? min : (max ?? 0);
    return 1 + Math.abs(limit > 0 && value > 0 ? ln(value / limit) : ln(1 + Math.abs(value - limit)));
  });
  return sum(distances);
}

/** The room between runs that met the objectives and the nearest limit, in standard deviations over their seeds. */
export function headroomOf(runs: readonly Run[], objectives: readonly Objective[]): number {
  const deviations = (rooms: number[]) => {
    const spread = rooms.length > 1 ? sampleStandardDeviation(rooms) : 0;
    return spread > 0 ? mean(rooms) / spread : Infinity;
  };
  const rooms = objectives.flatMap(({ figure, max = Infinity, min = -Infinity }) => {
    const harms = runs.map((run) => measureHarm(run, figure, max));
    // A percentile far below its limit jumps once a few more requests are slow.
    const allowed = meanOf(harms.map((harm) => harm.allowed ?? null));
    return [
      deviations(harms.flatMap(({ value }) => (value === null ? [] : Math.min(max - value, value - min)))),
      allowed === null ? Infinity : deviations(harms.map(({ harmed }) => allowed - harmed)),
    ];
  });
  return Math.min(...rooms);
}

/** A figure's mean over the runs without a change, and over those with it. */
export function changeOf(figure: string, before: readonly Run[], after: readonly Run[]): FigureChange {
  const runs = { before, after };
  const meanIn = (side: readonly Run[]) => meanOf(side.map(({ figures }) => figures[figure]?.value ?? null));
  const lowerBounds = (['before', 'after'] as const).filter((side) =>
    runs[side].some(({ figures }) => figures[figure]?.atLeast),
  );
  return { figure, before: meanIn(before), after: meanIn(after), ...(lowerBounds.length > 0 && { lowerBounds }) };
}
