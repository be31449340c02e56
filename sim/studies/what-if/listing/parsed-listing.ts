import { describeTopology } from '../../../topology/describe.ts';
import type { Topology } from '../../../topology/read.ts';
import { limitOn } from '../../../topology/systems.ts';
import { type DiskFill, fitOf, type ParsedListing, type WhatIf } from '../result.ts';

const HEALTHY = { degraded: 0, inactive: 0, lost: 0, unplaced: 0 };

/** The answer to a question without a change: the listing as it was read. */
export function answerWithoutChange(topology: Topology): WhatIf & { readonly reading: ParsedListing } {
  const { devices, system, format, notices } = topology;
  const hasFills = devices.every(({ capacityBytes }) => capacityBytes) && devices.some(({ usedBytes }) => usedBytes);
  const disks = devices.map(({ name, host, usedBytes = 0, capacityBytes = usedBytes }): DiskFill => {
    const percent = usedBytes && (100 * usedBytes) / capacityBytes;
    const limitPercent = 100 * limitOn(system.limit, capacityBytes);
    return { name, host, group: '', capacityBytes, isIn: true, percentBefore: percent, percent, limitPercent };
  });
  return {
    placement: system.balancing ? 'rule' : 'evenkeel',
    reading: {
      format,
      summary: describeTopology(topology),
      disks: devices.map(({ name, host, rack, zone, weight, capacityBytes = null, usedBytes = null }) => ({
        name,
        host,
        rack,
        zone,
        weight,
        capacityBytes,
        usedBytes,
      })),
    },
    shardsToMove: 0,
    bytesToMove: 0,
    ...fitOf(disks, HEALTHY),
    ...(!hasFills && { fits: null, disksOverLimit: 0, bytesOverLimit: 0, bytesMissing: 0 }),
    listing: {
      system: system.name,
      limitName: system.limit.name,
      avoidsFullDisks: system.avoidsFullDisks,
      seeds: 1,
      ...(system.balancing && { rule: system.balancing.kind }),
    },
    pools: [],
    health: HEALTHY,
    duration: null,
    plan: null,
    hasRealSizes: false,
    notices,
    disks,
    moves: [],
  };
}
