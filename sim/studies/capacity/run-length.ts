import type { TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import { likelyDefinition, likelySubject } from '../../record/schema.ts';
import { type LoadSpec, loadsByPath } from '../../traffic/schema.ts';
import type { Objective } from '../compare/objectives.ts';

/**
 * How long a run must be to show whether a load is sustainable. Under an overload of a share x, the queueing delay
 * grows by x seconds each second. So a run of length T stays within a latency limit L up to an overload of L / T.
 */

/** Runs are lengthened until they can overlook at most this much overload. */
const MAX_UNDETECTED_OVERLOAD = 0.002;
const MAX_MEASURED_MS = 60_000;
/** A smaller margin is lost in the steps of 5 % between the searched rates. */
const MIN_LOAD_MARGIN = 0.01;

/** The measuring time that a run needs to detect a slight overload, rounded up to whole seconds. */
export function neededRunLengthMs(objectives: readonly Objective[]): number {
  const lengthsMs = latencyLimitsMs(objectives).map((limitMs) => limitMs / MAX_UNDETECTED_OVERLOAD);
  return 1_000 * Math.ceil(Math.min(MAX_MEASURED_MS, ...lengthsMs) / 1_000);
}

/**
 * The share by which a run that cannot be lengthened must exceed a rate to show that the rate is sustainable. It is the
 * largest overload that such a run fails to detect.
 */
export function loadMarginOf(objectives: readonly Objective[], measuredMs: number): number {
  const limitsMs = latencyLimitsMs(objectives);
  if (limitsMs.length === 0 || measuredMs >= neededRunLengthMs(objectives)) return 0;
  const margin = Math.min(...limitsMs) / measuredMs;
  return margin < MIN_LOAD_MARGIN ? 0 : margin;
}

/** A run may be lengthened only if its load is steady and no objective is a total that grows with time. */
export function canLengthenRun({ traffic }: TrialScenario, objectives: readonly Objective[]): boolean {
  return (
    loadsByPath(traffic).every(([, load]) => isSteadyLoad(load)) && objectives.every(({ figure }) => isLevel(figure))
  );
}

function isLevel(figure: string): boolean {
  const { subject, unit, isPeak = false } = likelyDefinition(figure);
  return isPeak || subject === 'latency' || (subject === 'losses' && unit === 'fraction');
}

function isSteadyLoad(load: LoadSpec): boolean {
  if ('trace' in load || 'profile' in load || load.at || load.duration !== undefined) return false;
  return (load.phases ?? []).every(
    (phase) => phase.kind === 'hot-key' && phase.at === 0 && phase.duration === undefined,
  );
}

function latencyLimitsMs(objectives: readonly Objective[]): readonly number[] {
  return objectives
    .filter(({ figure, bound }) => likelySubject(figure) === 'latency' && bound !== 'min')
    .map(({ limit }) => limit);
}
