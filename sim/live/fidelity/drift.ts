import { extent, linearRegression, linearRegressionLine, sum } from 'simple-statistics';
import { exp, ln } from '../../base/math.ts';
import type { MachineFile } from '../../experiment/scenario/file/machine-file.ts';
import { type MachineUse, stealFactor } from './machine-use.ts';
import type { Batch } from './protocol.ts';
import { type ReferenceRun, referenceMsIn } from './reference-task.ts';

/**
 * The speed of a machine drifts with its clock rate and, if it is virtual, with its neighbours. The reference task and
 * steal time measure the drift, so that it does not count as an error of the model.
 */

/** The 50 runs of the reference task in this time give its mean to about 3 %. */
const STRETCH_MS = 2_000;

export type Reference = Pick<NonNullable<MachineFile['measured']>, 'referenceByLoad'> & {
  readonly referenceMs: number;
};
type Timed = { readonly referenceMs: number; readonly use: Pick<MachineUse, 'own' | 'stolen'> };

/** The time of the reference task and the load during a live run, as a whole and in stretches. */
export interface MachineSpeed extends Timed {
  /** `fromMs` counts from time 0 of the trial. */
  readonly stretches: readonly (Timed & { readonly fromMs: number })[];
}

/** What was measured of a run, from `fromMs` to `toMs` after `originMs`. */
interface Measured {
  readonly originMs: number;
  readonly fromMs: number;
  readonly toMs: number;
  readonly use: Timed['use'];
  readonly batches: readonly Pick<Batch, 'atMs' | 'processorMs'>[];
}

export function paceOf(
  runs: readonly ReferenceRun[],
  { originMs, fromMs, toMs, use, batches }: Measured,
): MachineSpeed {
  const count = Math.max(1, Math.round((toMs - fromMs) / STRETCH_MS));
  const lengthMs = (toMs - fromMs) / count;
  const stretches = Array.from({ length: count }, (_, i) => {
    const startMs = originMs + fromMs + i * lengthMs;
    const within = batches.filter(({ atMs }) => atMs >= startMs && atMs < startMs + lengthMs);
    const own = sum(within.map(({ processorMs }) => processorMs)) / lengthMs;
    return {
      fromMs: startMs - originMs,
      referenceMs: referenceMsIn(runs, startMs, startMs + lengthMs),
      // Steal time is known only for the whole run.
      use: { own, stolen: own * (stealFactor(use) - 1) },
    };
  });
  return { referenceMs: referenceMsIn(runs, originMs + fromMs, originMs + toMs), use, stretches };
}

/**
 * The usual time of the reference task at each load. Busy cores run faster, which the model learns, so that is no
 * drift. A straight line through all runs separates that effect from the drift of each one.
 */
export function usualReference(runs: readonly Timed[]): Reference {
  const points = runs.map(({ use, referenceMs }) => [use.own, ln(referenceMs)]);
  const line = linearRegressionLine(linearRegression(points));
  const loads = extent(runs.map(({ use }) => use.own));
  const referenceMs = Number(exp(line(loads[0])).toPrecision(3));
  const rounded = (value: number) => Number(value.toFixed(2));
  const referenceByLoad = loads.map((own) => ({
    busyCores: rounded(own),
    factor: rounded(exp(line(own)) / referenceMs),
  }));
  return { referenceMs, referenceByLoad };
}

/**
 * How many times as long the store's work took in a run as without steal time, and at the usual speed under the same
 * load.
 */
export function driftOf({ referenceMs, use }: Timed, usual: Reference): number {
  const { own } = use;
  const sorted = (usual.referenceByLoad ?? []).toSorted((a, b) => a.busyCores - b.busyCores);
  const below = sorted.findLast(({ busyCores }) => busyCores <= own);
  const above = sorted.find(({ busyCores }) => busyCores > own);
  const factor =
    below && above
      ? below.factor + ((above.factor - below.factor) * (own - below.busyCores)) / (above.busyCores - below.busyCores)
      : ((below ?? above)?.factor ?? 1);
  return (referenceMs / (usual.referenceMs * factor)) * stealFactor(use);
}
