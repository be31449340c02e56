import { sumSimple } from 'simple-statistics';
import { parseCode } from '../../../algorithms/codes/code.ts';
import { withImportedSystemDefaults } from '../../../experiment/cluster/imported-system.ts';
import { devicesToDataNodes } from '../../../experiment/cluster/layout.ts';
import { recommendedPartitionCount } from '../../../experiment/real-size.ts';
import type { Trial } from '../../../experiment/trial-input.ts';
import type { Device } from '../../../topology/device.ts';
import type { Topology } from '../../../topology/read.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import type { resolveChanges } from '../listed-changes.ts';
import { assumedCapacityBytes, type Rates, statedBytes, type WhatIfQuestion } from '../question.ts';
import { storeTrial } from '../store-trial.ts';

type Changes = ReturnType<typeof resolveChanges>;

/** Builds the trial of a long run in which only the given rates limit the transfers. */
export function longTrial(
  topology: Topology,
  changes: Changes,
  question: WhatIfQuestion,
  rates: Rates,
  root: string,
): Trial {
  const room = assumedCapacityBytes(topology, question);
  const devices = changes.devices.map((device) => withinKeptLevels(device, topology));
  const { zones, data, capacities } = devicesToDataNodes(devices, {
    each: 'disk',
    capacity: room ?? question.capacity,
  });
  const { length: count } = topology.devices.filter(({ isJoining }) => !isJoining);
  const { partitions, ...listed } = topology.settings;
  const code = question.code ?? listed.code ?? listed.replication ?? 3;
  const storedBytes = statedBytes(question, sumSimple(capacities.slice(0, count)));
  const cluster = {
    zones,
    code,
    ...(question.code === undefined && { writeQuorum: listed.writeQuorum }),
    backfillRate: rates.diskBytesPerS,
    partitions: partitions ?? recommendedPartitionCount(count, parseCode(code)?.width ?? 1),
    stored: storedBytes === undefined ? 'imported' : Math.round(storedBytes),
    data: {
      ...data,
      count,
      standby: data.count - count,
      disk: { bandwidthPerS: rates.diskBytesPerS, seek: 0, sync: 0, queueDepth: 1 },
    },
    network: { bandwidthPerS: rates.hostBytesPerS },
    settings: { metadata: { transfers: { perNode: rates.backfillsPerDisk } } },
  };
  // A scenario must have traffic, so this is minimal. The backfill rates already allow for the real clients' load.
  const traffic = { rate: 1, keys: { count: 1 }, sizes: { kind: 'fixed', bytes: 1 }, mix: { get: 1 } };
  const fields = { duration: '60s', traffic, faults: changes.faults, cluster };
  return storeTrial(
    root,
    withImportedSystemDefaults(fields, topology, { isForOtherCluster: true, isRoomAssumed: room !== undefined }).raw,
  );
}

/** evenkeel's store keeps all levels apart, so it must not see those that Ceph's rule ignores. */
function withinKeptLevels(device: Device, { system: { name, levels } }: Topology): Device {
  if (name !== SYSTEMS.ceph.name) return device;
  return {
    ...device,
    zone: levels.includes('zone') ? device.zone : '',
    rack: levels.includes('rack') ? device.rack : '',
  };
}
