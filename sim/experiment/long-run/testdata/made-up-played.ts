import { trialOf } from '../../../testdata/trials.ts';
import { TrafficPart } from '../../../traffic/course/traffic-course.ts';
import { trafficOf } from '../../trial.ts';
import type { LongRun } from '../long-run.ts';
import type { PlayedRun } from '../omissions/played-run.ts';
import { initialState } from '../start/start.ts';
import { momentWith, type Parts, partial, type ScenarioChanges, smallVariant } from './made-up.ts';
import { figuresOf, measurementsOf, type Readings } from './made-up-windows.ts';

export interface MadeUpFault {
  readonly kind: string;
  readonly target: string | readonly string[];
  readonly at: number;
  readonly duration?: number;
  /** The data nodes that it hits, unless the target names them. */
  readonly hits?: readonly string[];
}

export interface Outcome {
  readonly faults?: readonly MadeUpFault[];
  readonly figures?: Readings;
  readonly window?: Readings;
  readonly incidents?: Parts<PlayedRun['incidents']>;
  readonly growth?: Parts<LongRun['growth']>;
  readonly fullDisks?: Parts<LongRun['observed']['fullDisks']>;
  readonly bounds?: Parts<LongRun['observed']['bounds']>;
}

/** A run of the small scenario that is not played, but ends as stated, with one window. */
export async function playedRun(changes: ScenarioChanges, outcome: Outcome = {}): Promise<PlayedRun> {
  const { faults = [], figures = {}, window = {}, incidents = [] } = outcome;
  const variant = smallVariant({ ...changes, faults: faults.map(({ hits: _, ...fault }) => fault) });
  const { scenario } = variant;
  const plan = await trafficOf('.', variant, 1);
  if (!(plan instanceof TrafficPart)) throw new Error('no long run');
  const planned = faults.map(({ kind, at, duration }) => ({
    kind,
    startMs: at,
    endMs: duration ? at + duration : null,
  }));
  const targets = faults.map(({ target, hits = [target].flat() }, position) => ({
    position,
    groups: { target: hits },
  }));
  const measurements = measurementsOf(() => window);
  const start = initialState(scenario.cluster, 1);
  return partial({
    trial: trialOf(variant, 1),
    input: { scenario, plan, start, routing: {}, traffic: { course: plan.course } },
    run: {
      start,
      servedMs: scenario.duration,
      script: { faults: { planned: () => planned, windows: () => planned, resolvedTargets: () => targets } },
      copies: { repairedBytes: 1 },
      growth: { unknownBytes: 0, addedBytes: 0, ...outcome.growth },
      observed: {
        moments: { levels: [] },
        fullDisks: outcome.fullDisks ?? {},
        bounds: {
          copying: { limitedMs: new Map() },
          overloadedMs: new Map(),
          longestFirst: () => [],
          ...outcome.bounds,
        },
      },
    },
    windows: { measurements, judged: measurements.measure(momentWith()), grayReceivers: [] },
    figures: figuresOf(figures),
    incidents,
  });
}
