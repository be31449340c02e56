import { UserError } from '../../base/errors.ts';
import type { LoggedFailure } from '../../experiment/faults/failure.ts';
import { isDiskName, NodeNames } from '../../topology/node-names.ts';
import type { Hardware } from './designs.ts';
import { DEFAULT_AFR } from './hazards.ts';
import { type FailureLogOptions, fitLog, type LogFit } from './log-fit.ts';
import { countDomains, type Hazard, YEAR_MS } from './model.ts';
import { poissonInterval } from './statistics.ts';

/**
 * With fewer failures, the failure rate is uncertain by a factor of 30 or more, and the risk by a power of that factor.
 */
const MIN_FAILURES = 3;
/** With this many failures, the log's own rate is used even if it is consistent with the published rate. */
const ENOUGH_FAILURES = 10;

export interface LogChoice extends FailureLogOptions {
  readonly failures?: string;
  /** The annual failure rate of a drive. 0 means that the log's rate is used, however short the log is. */
  readonly afr?: number;
  readonly only?: string;
  readonly each?: 'disk' | 'host';
}

/** The fitted outages of one kind of unit: disks or hosts. */
export interface Log extends LogFit {
  readonly unit: Hazard['unit'];
  readonly machinesFrom: 'option' | 'cluster' | 'log';
  /** True if the log's units are single drives. A log of hosts with several drives does not show drive failures. */
  readonly hasDrives: boolean;
  /** True if the log has too few failures to estimate a rate. */
  readonly isTooShort: boolean;
  /** True if a given or published rate replaces the log's single failures, so that only the log's bursts count. */
  readonly isRateReplaced: boolean;
}

/**
 * Assigns each outage to a disk or a host, and fits a rate to each kind, disks first. If every host has one disk, there
 * is only one kind.
 *
 * @param hasRate - True if the user gave the failure rate of drives.
 */
export function fitLogsByUnit(
  all: readonly LoggedFailure[],
  cluster: Hardware | undefined,
  options: LogChoice,
  hasRate: boolean,
): Log[] {
  const { only = '' } = options;
  const period = filterByPrefix(all, options);
  const others = new Set(outagesInOtherClasses(period, cluster, options));
  const failures = period.filter((failure) => !others.has(failure)).map(failureIdentifier(cluster, options));
  const nodes = cluster?.nodes ?? [];
  const areAlike = countDomains(nodes, 'host') === nodes.length;
  const hasDisks = failures.some(({ isDisk }) => isDisk);
  const byUnit = Map.groupBy(failures, ({ isDisk }) => ((areAlike ? hasDisks : isDisk) ? 'node' : 'host'));
  const hosts = new Set(nodes.flatMap(({ host }) => (host.startsWith(only) ? host : []))).size;
  return (['node', 'host'] as const).flatMap((unit) => {
    const own = byUnit.get(unit);
    if (own === undefined) return [];
    const named = new Set(own.map(({ node }) => node)).size;
    const population = unit === 'host' ? hosts : nodes.length;
    const isOfCluster = named <= population && (unit === 'host' ? own.every(({ isKnown }) => isKnown) : only === '');
    // If the log has both disks and hosts, `--machines` counts the disks, so it is scaled down for hosts.
    const given =
      options.machines && unit === 'host' && hasDisks
        ? Math.max(named, Math.round((options.machines * hosts) / nodes.length))
        : options.machines;
    const fit = fitLog(own, { ...options, machines: given ?? (isOfCluster ? population : undefined) }, period);
    const hasDrives = areAlike || unit === 'node';
    const isGiven = hasDrives && hasRate;
    const isTooShort = !isGiven && options.afr !== 0 && hasTooFewFailures(fit, hasDrives ? DEFAULT_AFR : 0);
    const machinesFrom = given ? 'option' : isOfCluster ? 'cluster' : 'log';
    return { ...fit, unit, machinesFrom, hasDrives, isTooShort, isRateReplaced: isGiven || isTooShort };
  });
}

/**
 * The outages to leave out because they belong to other device classes. None with `--machines`, which counts the whole
 * log.
 */
export function outagesInOtherClasses(
  all: readonly LoggedFailure[],
  cluster: Hardware | undefined,
  options: LogChoice,
) {
  if (cluster?.whole === undefined || options.machines !== undefined) return [];
  const inWhole = failureIdentifier(cluster.whole, options);
  const inClass = failureIdentifier(cluster, options);
  return all.filter((failure) => inWhole(failure).isKnown && !inClass(failure).isKnown);
}

/**
 * Whether a log has too few failures for a rate. Few failures in a large fleet are enough: they show a lower rate than
 * usual.
 */
function hasTooFewFailures({ destructive: { length }, machines, periodMs, share }: LogFit, usualRate: number): boolean {
  const expected = (usualRate * machines * periodMs) / YEAR_MS / share;
  const { low, high } = poissonInterval(length);
  return expected <= high && length < (expected >= low ? ENOUGH_FAILURES : MIN_FAILURES);
}

function filterByPrefix(
  all: readonly LoggedFailure[],
  { only = '', failures: file }: LogChoice,
): readonly LoggedFailure[] {
  if (all[0] === undefined) throw new UserError(`--failures: found no outage in ${file}; accepted: at least one`);
  const failures = all.filter(({ node }) => node.startsWith(only));
  if (failures.length > 0) return failures;
  throw new UserError(
    `--only: found '${only}'; accepted: the beginning of a name in the log, such as '${all[0].node}'`,
  );
}

/** Returns a function that finds a failure's disk or host in the cluster. An unknown name is classified by its form. */
function failureIdentifier(cluster: Hardware | undefined, { each }: LogChoice) {
  const names = new NodeNames(
    cluster?.nodes.map((node, i) => ({ ...node, name: cluster.topology?.devices[i]?.name })) ?? [],
  );
  const disks = new Set(
    cluster?.topology?.devices.flatMap(({ name, host }) => (name === host ? [] : names.targetOf(name))),
  );
  return (failure: LoggedFailure) => {
    const name =
      failure.disk === undefined || failure.disk === failure.node ? failure.node : `${failure.node}/${failure.disk}`;
    const target = names.targetOf(name);
    const seemsDisk = target === undefined ? failure.disk !== undefined || isDiskName(name) : disks.has(target);
    return {
      ...failure,
      node: target ?? name,
      isKnown: target !== undefined,
      isDisk: each ? each === 'disk' : seemsDisk,
    };
  };
}
