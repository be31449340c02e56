import { extent, linearRegression, linearRegressionLine } from 'simple-statistics';
import { machineOf, type Role } from '../experiment/cluster/machines.ts';
import type { ClusterSpec, FaultInput, TrialScenario } from '../experiment/scenario.ts';
import type { MachineFile } from '../experiment/scenario-file/machine-file.ts';
import { meanOf, scaled } from '../simulator/sampler.ts';
import type { Distribution, HostSpec } from '../simulator/spec.ts';
import { type MachineUse, stealFactor } from './machine-use.ts';

/**
 * The speed of a machine drifts with its clock rate and, if it is virtual, with its neighbours. The reference task and steal time
 * measure the drift, so that it does not count as an error of the model.
 */

type Reference = Pick<NonNullable<MachineFile['measured']>, 'referenceByLoad'> & { readonly referenceMs: number };
type Timed = { readonly referenceMs: number; readonly use: Pick<MachineUse, 'own' | 'stolen'> };

/**
 * The usual time of the reference task at each load. Busy cores run faster, which the model learns, so that is no drift. A straight
 * line through all runs separates that effect from the drift of each one.
 */
export function usualReference(runs: readonly Timed[]): Reference {
  const points = runs.map(({ use, referenceMs }) => [use.own, Math.log(referenceMs)]);
  const line = linearRegressionLine(linearRegression(points));
  const loads = extent(runs.map(({ use }) => use.own));
  const referenceMs = Number(Math.exp(line(loads[0])).toPrecision(3));
  const rounded = (value: number) => Number(value.toFixed(2));
  const referenceByLoad = loads.map((own) => ({
    busyCores: rounded(own),
    factor: rounded(Math.exp(line(own)) / referenceMs),
  }));
  return { referenceMs, referenceByLoad };
}

/** How many times as long the store's work took in a run as without steal time, and at the usual speed under the same load. */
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

/** The scenario on hardware that takes `drift` times as long. */
export function withDrift(scenario: TrialScenario, drift: number): TrialScenario {
  const { cluster, faults } = scenario;
  const { network, hosts } = cluster;
  const local = network.latency?.local;
  return {
    ...scenario,
    faults: faults.map((fault) => withSameDelay(fault, drift)),
    cluster: {
      ...cluster,
      network: local ? { ...network, latency: { ...network.latency, local: scaled(local, drift) } } : network,
      ...(hosts ? { hosts: withSlowerDiskWork(hosts, drift) } : {}),
      data: slowed('data', cluster.data, drift),
      gateways: slowed('gateway', cluster.gateways, drift),
      metadata: slowed('metadata', cluster.metadata, drift),
      clients: slowed('client', cluster.clients, drift),
    },
  };
}

function withSlowerDiskWork<Hosts extends HostSpec>(hosts: Hosts, drift: number): Hosts {
  const { diskWorkMs = 0, diskWriteWorkMs = diskWorkMs } = hosts;
  return { ...hosts, diskWorkMs: diskWorkMs * drift, diskWriteWorkMs: diskWriteWorkMs * drift };
}

/** Up to this time a disk operation is mostly the work of kernel and threads. The rest is the device's, which does not drift. */
const SOFTWARE_MS = 1;

function slowed<Nodes extends Pick<ClusterSpec['data'], 'cpu' | 'disk'>>(
  role: Role,
  nodes: Nodes,
  drift: number,
): Nodes {
  const { cpu, disk } = machineOf(role, nodes);
  const { speed, stalls } = cpu;
  const access = (time: number | Distribution = 0) => {
    const factor = 1 + (drift - 1) * Math.min(1, SOFTWARE_MS / meanOf(time));
    return typeof time === 'number' ? time * factor : scaled(time, factor);
  };
  return {
    ...nodes,
    cpu: { ...cpu, speed: speed / drift, stalls: stalls && { ...stalls, length: scaled(stalls.length, drift) } },
    disk: {
      ...nodes.disk,
      seek: access(disk.seekMs),
      append: access(disk.appendMs),
      sync: access(disk.syncMs),
      bandwidthPerS: disk.bandwidthBytesPerS / drift,
    },
  };
}

/** A live slow disk adds a multiple of the calibrated times, whatever the drift. */
function withSameDelay(fault: FaultInput, drift: number): FaultInput {
  return fault.kind === 'slow-disk' ? { ...fault, factor: 1 + (Number(fault['factor']) - 1) / drift } : fault;
}
