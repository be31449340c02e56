import { GeneratedPlan } from './generated.ts';
import { seedOf } from './hash.ts';
import { withHotterKey } from './hottest-key.ts';
import { checkRequests } from './limits.ts';
import type { LoadPlan } from './load-plan.ts';
import { TrafficPlan } from './plan.ts';
import { ProfilePlan, recordedRate } from './profile/profile-plan.ts';
import type { Profile } from './profile/schema.ts';
import { withSalt } from './salt.ts';
import type { LoadSpec, TraceSpec, TrafficSpec } from './schema.ts';
import { TrafficError } from './traffic-error.ts';

/** The source of logs and profiles: the file system, or the memory of a browser page. */
export interface Recordings {
  profile(nameOrPath: string): Promise<Profile>;
  hasLog(path: string): boolean;
  replay(spec: TraceSpec, limitMs: number): Promise<LoadPlan>;
}

export interface TrafficContext {
  /** The trial's seed: decides which keys are hot and how large each object is. Default 0. */
  readonly seed?: number | string;
  /**
   * Duration of the scenario in ms, which limits that of the traffic. Required for generated traffic without a
   * duration.
   */
  readonly durationMs?: number;
  /** The number of client processes to assign to the loads round-robin. By default all loads share all processes. */
  readonly dealtProcesses?: number | undefined;
}

/**
 * Prepares the traffic of a scenario.
 *
 * @throws TrafficError if a file can't be read, or if no request or too many are expected.
 */
export async function planTraffic(
  spec: TrafficSpec,
  recordings: Recordings,
  context: TrafficContext,
): Promise<TrafficPlan> {
  const loads = Object.entries('loads' in spec ? spec.loads : { '': spec });
  const dealt = context.dealtProcesses === undefined ? undefined : [...new Array(context.dealtProcesses).keys()];
  const plans = loads.map(async ([name, load], position) => {
    const plain = await planOf(load, recordings, context);
    // Finding the hottest key takes a pass over all requests.
    checkRequests([plain]);
    const plan = withSalt(withHotterKey(plain, load.hottestKeyFactor), load.salt);
    const processes = dealt?.filter((process) => process % loads.length === position);
    return { name, plan, herdMs: load.herd, processes };
  });
  const planned = await Promise.all(plans);
  checkRequests(planned.map(({ plan }) => plan));
  const plan = new TrafficPlan(planned);
  if (plan.expectedRequests < 1) {
    throw new TrafficError(
      `traffic: ${plan.expectedRequests} requests are expected in ${plan.durationMs} ms; accepted: 1 or more`,
    );
  }
  return plan;
}

async function planOf(spec: LoadSpec, recordings: Recordings, context: TrafficContext): Promise<LoadPlan> {
  const seed = seedOf(String(context.seed ?? 0));
  const limitMs = Math.min(spec.duration ?? Infinity, context.durationMs ?? Infinity);
  if ('trace' in spec) return tracePlan(spec, recordings, limitMs, seed);
  if ('profile' in spec) return new ProfilePlan(await recordings.profile(spec.profile), spec, limitMs, seed);
  if (limitMs === Infinity)
    throw new TrafficError('traffic.duration: missing; accepted: how long to generate requests');
  return new GeneratedPlan(spec, limitMs, seed);
}

async function tracePlan(spec: TraceSpec, recordings: Recordings, limitMs: number, seed: number): Promise<LoadPlan> {
  const { trace, elseProfile, timeScale, sample, clients } = spec;
  if (elseProfile === undefined || recordings.hasLog(trace)) return recordings.replay(spec, limitMs);
  const profile = await recordings.profile(elseProfile);
  const rate = spec.rate ?? recordedRate(profile, spec) * sample;
  return new ProfilePlan(profile, { profile: elseProfile, rate, timeScale, clients }, limitMs, seed);
}
