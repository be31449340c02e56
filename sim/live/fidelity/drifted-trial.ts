import { mergeMachineSpec } from '../../experiment/cluster/machines.ts';
import type { TrialWatcher } from '../../experiment/observation/watcher.ts';
import type { ClusterSpec, ParsedScenarioFault, TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import { runTrial } from '../../experiment/trial.ts';
import type { Trial } from '../../experiment/trial-input.ts';
import type { Role } from '../../notices/resources.ts';
import type { RunRecord } from '../../record/schema.ts';
import { meanOf, scaleDistribution } from '../../simulator/queueing/sampler.ts';
import type { Distribution, SharedHostSpec } from '../../simulator/spec.ts';
import { driftOf, type MachineSpeed, type Reference } from './drift.ts';

/**
 * Simulates a trial at the speed that the machine had in its live run. All hardware takes the drift of the whole run,
 * and the processors also follow that of each stretch: queues grow faster in a slow period than they shrink in a fast
 * one.
 */
export function runDriftedTrial(trial: Trial, pace: MachineSpeed, usual: Reference): Promise<RunRecord> {
  const { variant } = trial;
  const drift = driftOf(pace, usual);
  const onStage: TrialWatcher['onStage'] = (stage, { kernel, cluster }) => {
    if (stage !== 'filled') return;
    for (const stretch of pace.stretches) {
      const onEvent = () => {
        for (const { cpu, spec } of cluster.world.nodes())
          cpu.speed = (spec.cpu.speed * drift) / driftOf(stretch, usual);
      };
      kernel.post(stretch.fromMs, { onEvent }, 0);
    }
  };
  return runTrial({ ...trial, variant: { ...variant, scenario: withDrift(variant.scenario, drift) } }, { onStage });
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
      network: local
        ? { ...network, latency: { ...network.latency, local: scaleDistribution(local, drift) } }
        : network,
      ...(hosts ? { hosts: withSlowerDiskWork(hosts, drift) } : {}),
      data: slowed('data', cluster.data, drift),
      gateways: slowed('gateway', cluster.gateways, drift),
      metadata: slowed('metadata', cluster.metadata, drift),
      clients: slowed('client', cluster.clients, drift),
    },
  };
}

function withSlowerDiskWork<Hosts extends SharedHostSpec>(hosts: Hosts, drift: number): Hosts {
  const { diskWorkMs = 0, diskWriteWorkMs = diskWorkMs } = hosts;
  return { ...hosts, diskWorkMs: diskWorkMs * drift, diskWriteWorkMs: diskWriteWorkMs * drift };
}

/**
 * Up to this time a disk operation is mostly the work of kernel and threads. The rest is the device's, which does not
 * drift.
 */
const SOFTWARE_MS = 1;

function slowed<Nodes extends Pick<ClusterSpec['data'], 'cpu' | 'disk'>>(
  role: Role,
  nodes: Nodes,
  drift: number,
): Nodes {
  const { cpu, disk } = mergeMachineSpec(role, nodes);
  const { speed, stalls } = cpu;
  const access = (time: number | Distribution = 0) => {
    const factor = 1 + (drift - 1) * Math.min(1, SOFTWARE_MS / meanOf(time));
    return typeof time === 'number' ? time * factor : scaleDistribution(time, factor);
  };
  return {
    ...nodes,
    cpu: {
      ...cpu,
      speed: speed / drift,
      stalls: stalls && { ...stalls, length: scaleDistribution(stalls.length, drift) },
    },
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
function withSameDelay(fault: ParsedScenarioFault, drift: number): ParsedScenarioFault {
  return fault.kind === 'slow-disk' ? { ...fault, factor: 1 + (Number(fault['factor']) - 1) / drift } : fault;
}
