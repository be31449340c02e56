import { type NamedNode, NodeNames } from '../../topology/node-names.ts';
import type { LoggedFailure, SimulatedOutage } from './failure.ts';
import { compressOutageTimeline, type OutageTimeBudget } from './fit.ts';
import { LoggedMachineToNodeMap } from './machine-mapping.ts';
import type { FailureLogSpec } from './schema.ts';

export interface OutageReplayPlan {
  /** The outages to play, in the scenario's time. */
  readonly outages: readonly SimulatedOutage[];
  /** Time in the log from the first start to the last known end. */
  readonly loggedMs: number;
  /** The number of outages that would begin after the scenario's end. */
  readonly omitted: number;
  /** The fault target (a node or a host) for each logged machine that fails during the run. */
  readonly standIns: ReadonlyMap<string, string>;
  /** Logged machines that are missing from a cluster whose names otherwise match. */
  readonly unknown: ReadonlySet<string>;
  /** How many of the log's machines are played, if there are too few nodes for all. */
  readonly sample: { readonly size: number; readonly of: number } | undefined;
  /** The machines that fail as a whole, since the cluster does not have the disk that the log names. */
  readonly widened: readonly string[];
  /** The logged failures that were mapped onto the cluster, sorted by start. */
  readonly failures: readonly LoggedFailure[];
  /** True if the cluster has none of the log's machine names, so that its nodes stand in for them. */
  readonly isInTurn: boolean;
  /** True if some host has several data nodes. */
  readonly hasSharedHosts: boolean;
  readonly timeScale: number;
  /** The real time to copy a lost machine's data; absent if repairs are not sped up with the log. */
  readonly repairTime?: number | undefined;
}

/** The cluster and the time span on which a failure log is replayed. */
export interface OutageReplayContext {
  /** The cluster's data nodes. */
  readonly nodes: readonly NamedNode[];
  /** The end of the replay; outages that start later are dropped. */
  readonly endMs: number;
  /** The time available to a log with `timeScale: fit`. */
  readonly budget: OutageTimeBudget & { readonly atMs: number };
}

/** The minimum duration of an outage; shorter outages are extended. */
const MIN_OUTAGE_MS = 1;
/** Default time to copy a lost machine's data: 1 TB at about 50 MB/s. */
const ASSUMED_REPAIR_MS = 21_600_000;

/**
 * Maps a recorded log onto a cluster, in compressed time.
 *
 * A logged machine always has the same node, which keeps the log's correlations: bursts, and machines that fail
 * repeatedly. Overlapping failures of a node become one outage.
 */
export function planOutageReplay(
  failures: readonly LoggedFailure[],
  log: FailureLogSpec,
  { nodes, endMs, budget }: OutageReplayContext,
): OutageReplayPlan {
  const { from, until = Number.POSITIVE_INFINITY, only = '', downFor = Number.POSITIVE_INFINITY } = log;
  const known = new NodeNames(log.nodes === undefined ? nodes : []);
  const wanted = failures
    .filter(({ node }) => node.startsWith(only))
    .map((failure) => narrowToDisk(failure, known))
    .sort((a, b) => a.startMs - b.startMs);
  const firstMs = wanted[0]?.startMs ?? 0;
  const chosen = wanted.filter(({ startMs }) => startMs >= firstMs + from && startMs < firstMs + until);
  const standIns = new LoggedMachineToNodeMap(log.nodes, nodes, wanted, [...new Set(chosen.map(({ node }) => node))]);
  const logged = mergeOverlapping(
    chosen.flatMap(({ node, startMs, endMs: fixedMs, cause }) => {
      const target = standIns.assigned.get(node);
      return target === undefined ? [] : [{ target, startMs, endMs: fixedMs ?? startMs + downFor, cause }];
    }),
  );
  const { outages, timeScale, repairTime } = toScenarioTime(logged, log, firstMs + from, budget);
  const played = outages.filter(({ startMs }) => startMs < endMs);
  const lastMs = logged[played.length - 1]?.startMs ?? firstMs;
  const names = new Set(wanted.filter(({ startMs }) => startMs <= lastMs).map(({ node }) => node));
  return {
    outages: mergeOverlapping(
      played.map((each) => ({ ...each, endMs: Math.max(each.startMs + MIN_OUTAGE_MS, each.endMs) })),
    ),
    loggedMs: loggedLengthMs(logged.slice(0, played.length)),
    omitted: outages.length - played.length,
    standIns: new Map([...standIns.assigned].filter(([name]) => names.has(name))),
    failures: chosen.filter(({ node }) => standIns.assigned.has(node)),
    unknown: standIns.unknown,
    sample:
      standIns.surplus > 0
        ? { size: standIns.assigned.size, of: standIns.assigned.size + standIns.surplus }
        : undefined,
    widened: wanted.flatMap(({ node, disk }) => (disk && standIns.assigned.get(node)?.startsWith('host:') ? node : [])),
    isInTurn: log.nodes === undefined && [...standIns.assigned.keys()].every((name) => !known.targetOf(name)),
    hasSharedHosts: new Set(nodes.map(({ id, host }) => host ?? id)).size < nodes.length,
    timeScale,
    repairTime,
  };
}

function narrowToDisk(failure: LoggedFailure, known: NodeNames): LoggedFailure {
  const path = `${failure.node}/${failure.disk}`;
  return failure.disk !== undefined && known.targetOf(path) !== undefined ? { ...failure, node: path } : failure;
}

/** Converts outages to the scenario's time, by the log's `timeScale` or by a scale that fits them into the run. */
function toScenarioTime(
  logged: readonly SimulatedOutage[],
  { at, timeScale, repairTime }: FailureLogSpec,
  originMs: number,
  budget: OutageReplayContext['budget'],
): Pick<OutageReplayPlan, 'outages' | 'timeScale' | 'repairTime'> {
  const mapTimes = (outages: readonly SimulatedOutage[], time: (ms: number) => number) =>
    outages.map((outage) => ({ ...outage, startMs: time(outage.startMs), endMs: time(outage.endMs) }));
  if (timeScale !== 'fit') {
    const outages = mapTimes(logged, (ms) => (at ?? 0) + (ms - originMs) / timeScale);
    return { outages, timeScale, repairTime: repairTime ?? (timeScale > 1 ? ASSUMED_REPAIR_MS : undefined) };
  }
  const atMs = at ?? budget.atMs;
  const repairMs = repairTime ?? ASSUMED_REPAIR_MS;
  const fit = compressOutageTimeline(logged, { ...budget, lengthMs: budget.lengthMs + budget.atMs - atMs }, repairMs);
  return { outages: mapTimes(fit.outages, (ms) => atMs + ms), timeScale: fit.timeScale, repairTime: repairMs };
}

/** Merges overlapping outages of the same target. */
function mergeOverlapping(outages: readonly SimulatedOutage[]): readonly SimulatedOutage[] {
  const latest = new Map<string, number>();
  const result: SimulatedOutage[] = [];
  for (const outage of outages) {
    const position = latest.get(outage.target) ?? result.length;
    const before = result[position];
    if (before !== undefined && before.endMs >= outage.startMs) {
      result[position] = { ...before, endMs: Math.max(before.endMs, outage.endMs) };
    } else {
      latest.set(outage.target, result.length);
      result.push(outage);
    }
  }
  return result;
}

function loggedLengthMs(outages: readonly SimulatedOutage[]): number {
  const known = outages.map(({ startMs, endMs }) => (endMs === Number.POSITIVE_INFINITY ? startMs : endMs));
  return known.reduce((last, ms) => Math.max(last, ms), 0) - (outages[0]?.startMs ?? 0);
}
