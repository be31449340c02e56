import { clientConfigSchema } from '../../store/client/config.ts';
import { metadataConfigSchema } from '../../store/metadata/config.ts';
import type { Scenario } from '../schema/scenario-schema.ts';
import { type SettingAssignment, valueAt, withSetting } from './file/set-path.ts';

/** The store requires its timers in a certain order. Default timers are adjusted to fit those that a scenario sets. */

type StoreSettings = Scenario['cluster']['settings'];

const HEARTBEAT = 'metadata.heartbeatMs';
const LEASE = 'metadata.leaseMs';
const SUSPECT = 'metadata.suspectAfterMs';
const DOWN = 'metadata.downAfterMs';

/**
 * The timers of failure detection. They scale by one factor, so that a node still becomes suspect after the same number
 * of missed heartbeats.
 */
const DETECTION = [HEARTBEAT, LEASE, SUSPECT, DOWN];

/** The ordering constraints: the longer timer is at least `times` the shorter one, plus `marginMs`. */
const ORDER = [
  { shorter: HEARTBEAT, longer: LEASE, times: 3 },
  { shorter: HEARTBEAT, longer: SUSPECT },
  { shorter: LEASE, longer: DOWN },
  { shorter: SUSPECT, longer: DOWN },
  { shorter: DOWN, longer: 'metadata.replaceAfterMs', times: 2 },
  { shorter: 'metadata.garbageGraceMs', longer: 'metadata.tombstoneMs' },
  { shorter: 'client.deadlineMs', longer: 'metadata.orphans.graceMs', marginMs: 1 },
].map((rule) => ({ times: 1, marginMs: 0, ...rule }));

/** The paths of all constrained timers, each listed after the timers that must be shorter. */
export const CONSTRAINED_TIMER_PATHS = [...new Set(ORDER.flatMap(({ shorter, longer }) => [shorter, longer]))];

/** The minimum of an adjusted timer. More frequent heartbeats would dominate the simulation's work. */
const MIN_TIMER_MS = 20;

const DEFAULTS = {
  metadata: metadataConfigSchema.parse({ members: ['-'] }),
  client: { deadlineMs: clientConfigSchema.shape.deadlineMs.parse(undefined) },
};

type Times = ReadonlyMap<string, number>;

/** A timer that cannot keep its default, by its path below `cluster.settings`. */
interface AdjustedTimer extends SettingAssignment {
  readonly value: number;
}

/** The default timers that must change to fit the timers that the scenario sets; empty if all defaults fit. */
export function adjustedTimers(settings: unknown): AdjustedTimer[] {
  const written = new Map<string, number>();
  for (const timer of CONSTRAINED_TIMER_PATHS) {
    const value = valueAt(settings, timer);
    if (typeof value === 'number' && value > 0) written.set(timer, value);
  }
  const factor = detectionFactor(written);
  const times = new Map(written);
  for (const timer of CONSTRAINED_TIMER_PATHS.filter((each) => valueAt(settings, each) === undefined)) {
    const wanted = Math.round(defaultOf(timer) * (DETECTION.includes(timer) ? factor : 1));
    const allowed = Math.min(wanted, Math.floor(upperBound(timer, written)));
    times.set(timer, Math.max(allowed, lowerBound(timer, times), MIN_TIMER_MS));
  }
  return Array.from(times, ([path, value]) => ({ path, value })).filter(
    ({ path, value }) => !written.has(path) && value !== defaultOf(path),
  );
}

export function withConsistentTimers(scenario: Scenario): Scenario {
  const { cluster } = scenario;
  const settings = adjustedTimers(cluster.settings).reduce(withSetting, cluster.settings) as StoreSettings;
  return { ...scenario, cluster: { ...cluster, settings } };
}

/** The factor nearest to 1 that brings the default timers of failure detection within their bounds. */
function detectionFactor(written: Times): number {
  const free = DETECTION.filter((timer) => !written.has(timer));
  const least = Math.max(1, ...free.map((timer) => lowerBound(timer, written) / defaultOf(timer)));
  return Math.min(least, ...free.map((timer) => upperBound(timer, written) / defaultOf(timer)));
}

function lowerBound(timer: string, known: Times): number {
  const bounds = ORDER.filter(({ longer }) => longer === timer).map(
    ({ shorter, times, marginMs }) => (known.get(shorter) ?? lowerBound(shorter, known)) * times + marginMs,
  );
  return Math.max(0, ...bounds);
}

function upperBound(timer: string, known: Times): number {
  const bounds = ORDER.filter(({ shorter }) => shorter === timer).map(
    ({ longer, times, marginMs }) => ((known.get(longer) ?? upperBound(longer, known)) - marginMs) / times,
  );
  return Math.min(...bounds);
}

function defaultOf(timer: string): number {
  return Number(valueAt(DEFAULTS, timer));
}
