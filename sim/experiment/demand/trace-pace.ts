import { openTraffic } from '../../traffic/open.ts';
import type { TraceSpec } from '../../traffic/schema.ts';
import { type Pace, TracePacing } from '../../traffic/trace/pace.ts';
import { anyVariantHasReadCache } from '../cluster/machines.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';
import { busiestResourcePool, deviceCostsOf, estimateUtilisation, maxGetsPerS, UTILISATION_TARGETS } from './demand.ts';
import { busiestRangeUtilisation } from './range-demand.ts';

/** Accepted relative error of the estimated cost per request. */
const TOLERANCE = 0.1;

/** The most rounds in which the estimate of capacity is refined; each round reads the trace. */
const MAX_ROUNDS = 3;

/** The target utilisation of the nodes that hold the busiest range, if keys are ordered. */
const HOT_RANGE_AIM = 0.8;

/**
 * Chooses the replay speed of a trace: the recorded speed if it loads the cluster moderately, otherwise a faster or
 * slower speed. The replay lasts as long as the scenario's traffic.
 *
 * @throws TrafficError if the trace can't be read
 */
export async function chooseReplayPace(root: string, scenario: TrialScenario, trace: TraceSpec): Promise<Pace> {
  const pacing = await readTracePacing(root, scenario, trace);
  let pace = await paceForEvenLoad(root, scenario, trace, pacing);
  // A speed that suits an even load could overload a hot range and leave no latency to compare, so it is lowered.
  for (let round = 0; scenario.cluster.keyLayout === 'ordered' && round < MAX_ROUNDS; round++) {
    const plan = await openAsPlayed(root, scenario, { ...trace, ...pace });
    const busy = busiestRangeUtilisation(scenario.cluster, plan);
    if (busy <= UTILISATION_TARGETS.second) break;
    pace = pacing.at(Number(((pace.timeScale * HOT_RANGE_AIM) / busy).toPrecision(2)));
  }
  return pace;
}

async function paceForEvenLoad(
  root: string,
  scenario: TrialScenario,
  trace: TraceSpec,
  pacing: TracePacing,
): Promise<Pace> {
  const meanBytes = Math.min(pacing.meanBytes, trace.largest ?? Number.POSITIVE_INFINITY);
  let capacityPerS = maxGetsPerS(scenario.cluster, meanBytes) / trace.sample;
  for (let round = 1; ; round++) {
    const pace = pacing.at(fittingScale(pacing, capacityPerS));
    if (round === MAX_ROUNDS) return pace;
    // The estimate is refined on the actual requests, since only they show how many are writes or read no bytes.
    const plan = await openAsPlayed(root, scenario, { ...trace, ...pace });
    // Cache hits are ignored, so that all variants play at the same speed.
    const { mean, uncached, requestsPerS } = estimateUtilisation(scenario, plan);
    const found = requestsPerS / busiestResourcePool(uncached).mean / trace.sample;
    if (mean === 0 || Math.abs(found / capacityPerS - 1) < TOLERANCE) return pace;
    capacityPerS = found;
  }
}

/** Statistics of a trace as the scenario plays it. @throws TrafficError if it can't be read */
export function readTracePacing(
  root: string,
  { duration, warmup, cluster }: TrialScenario,
  trace: TraceSpec,
): Promise<TracePacing> {
  const { at = 0, sample, largest } = trace;
  const playedMs = Math.min(duration - at, trace.duration ?? duration);
  const warmupMs = warmup - at < playedMs ? Math.max(0, warmup - at) : 0;
  const demand = { costs: deviceCostsOf(cluster, sample), largestBytes: largest, warmupMs };
  return TracePacing.of(trace, playedMs, { root, warmsCaches: anyVariantHasReadCache(cluster), demand });
}

function openAsPlayed(root: string, { duration, cluster }: TrialScenario, trace: TraceSpec) {
  return openTraffic(trace, { root, seed: 1, durationMs: duration, warmsCaches: anyVariantHasReadCache(cluster) });
}

function fittingScale(pacing: TracePacing, capacityPerS: number): number {
  const busy = (timeScale: number) => pacing.perS(timeScale) / capacityPerS;
  const scaleFor = (share: number) => pacing.timeScaleFor(share * capacityPerS);
  if (busy(1) > UTILISATION_TARGETS.most) return scaleFor(UTILISATION_TARGETS.aim);
  if (busy(1) >= UTILISATION_TARGETS.least) return 1;
  const wanted = Math.min(UTILISATION_TARGETS.aim, Math.max(UTILISATION_TARGETS.least, busy(pacing.once)));
  return Math.max(1, pacing.smoothUpTo(scaleFor(wanted), UTILISATION_TARGETS.second * capacityPerS));
}
