import { openTraffic } from '../../traffic/open.ts';
import type { TraceSpec } from '../../traffic/schema.ts';
import { type Pace, TracePacing } from '../../traffic/trace/pace.ts';
import type { TrialScenario } from '../scenario.ts';
import { BUSY, demandOf, maxGetsPerS } from './demand.ts';
import { busiestRangeShare } from './range-demand.ts';

/** Accepted relative error of the estimated cost per request. */
const TOLERANCE = 0.1;

/** Limit on refinements of the estimate; each reads the trace. */
const ROUNDS = 3;

/** Utilisation of the nodes of the busiest range, if keys are ordered. */
const HOT_RANGE_AIM = 0.8;

/**
 * Chooses the replay speed of a trace: the recorded one if it loads the data nodes moderately, else faster or slower.
 * The replay lasts as long as the scenario's traffic.
 *
 * @throws TrafficError if the trace can't be read
 */
export async function fittingPace(root: string, scenario: TrialScenario, trace: TraceSpec): Promise<Pace> {
  const pacing = await pacingOf(root, scenario, trace);
  let pace = await evenPace(root, scenario, trace, pacing);
  // A pace that suits an even load would make a hot range collapse, and leave no latency to compare.
  for (let round = 0; scenario.cluster.keyLayout === 'ordered' && round < ROUNDS; round++) {
    const plan = await openTraffic({ ...trace, ...pace }, { root, seed: 1, durationMs: scenario.duration });
    const busy = busiestRangeShare(scenario.cluster, plan);
    if (busy <= BUSY.second) break;
    pace = pacing.at(Number(((pace.timeScale * HOT_RANGE_AIM) / busy).toPrecision(2)));
  }
  return pace;
}

async function evenPace(root: string, scenario: TrialScenario, trace: TraceSpec, pacing: TracePacing): Promise<Pace> {
  const meanBytes = Math.min(pacing.meanBytes, trace.largest ?? Number.POSITIVE_INFINITY);
  let capacityPerS = maxGetsPerS(scenario.cluster, meanBytes) / trace.sample;
  for (let round = 1; ; round++) {
    const pace = pacing.at(fittingScale(pacing, capacityPerS));
    if (round === ROUNDS) return pace;
    // Only the requests themselves show how many write, or read no bytes.
    const plan = await openTraffic({ ...trace, ...pace }, { root, seed: 1, durationMs: scenario.duration });
    // All variants play at one pace, whatever their caches hold.
    const { uncached, requestsPerS } = demandOf(scenario, plan);
    const { mean } = uncached;
    const found = requestsPerS / mean / trace.sample;
    if (mean === 0 || Math.abs(found / capacityPerS - 1) < TOLERANCE) return pace;
    capacityPerS = found;
  }
}

/** Statistics of a trace as the scenario plays it. @throws TrafficError if it can't be read */
export function pacingOf(root: string, { duration }: TrialScenario, trace: TraceSpec): Promise<TracePacing> {
  return TracePacing.of(trace, Math.min(duration, trace.duration ?? duration), root);
}

function fittingScale(pacing: TracePacing, capacityPerS: number): number {
  const busy = (timeScale: number) => pacing.perS(timeScale) / capacityPerS;
  const scaleFor = (share: number) => pacing.timeScaleFor(share * capacityPerS);
  if (busy(1) > BUSY.most) return scaleFor(BUSY.aim);
  if (busy(1) >= BUSY.least) return 1;
  const wanted = Math.min(BUSY.aim, Math.max(BUSY.least, busy(pacing.once)));
  return Math.max(1, pacing.smoothUpTo(scaleFor(wanted), BUSY.second * capacityPerS));
}
