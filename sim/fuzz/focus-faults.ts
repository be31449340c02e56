import type { ParsedScenarioFault } from '../experiment/schema/scenario-schema.ts';
import type { FaultSource } from './fault-source.ts';
import { nodeIds } from './fault-source.ts';
import { FAULT_SOURCES } from './fault-sources.ts';

/** Operators' actions only, without faults. */
export const OPERATIONS = sourcesOfKinds('add-nodes', 'drain', 'set-weight', 'pause-moves', 'transfer-leader');

/** Machines lose power, one after another or all of them, and come back. */
export const POWER_CUT: FaultSource = {
  kind: 'crash',
  draw: ({ random, cluster, leftMs }) => {
    const target: ParsedScenarioFault[string] = random.pick([
      ['role:data'],
      ['role:metadata'],
      ['role:metadata', 'role:data'],
      random.sample(nodeIds('data', cluster.data.count), random.integer(1, cluster.data.count)),
      random.sample(nodeIds('metadata', cluster.metadata.count), random.integer(1, cluster.metadata.count)),
    ]);
    return { kind: 'crash', target, duration: random.logUniform(20, Math.max(20, leftMs >> 1)), mode: 'machine' };
  },
};

/** Everything loses power, and metadata is back long before the data nodes. */
export const STAGGERED_RESTART: FaultSource = {
  kind: 'crash',
  draw: ({ random, leftMs }) => [
    { kind: 'crash', target: 'role:data', duration: random.integer(leftMs >> 1, leftMs), mode: 'machine' },
    { kind: 'crash', target: 'role:metadata', duration: random.integer(500, 1_500), mode: 'machine' },
  ],
};

/** All metadata nodes lose power for a moment. */
export const FLICKERING_POWER: FaultSource = {
  kind: 'crash',
  draw: ({ random }) => ({ kind: 'crash', target: 'role:metadata', duration: random.integer(5, 20), mode: 'machine' }),
};

/** Data nodes restart and recover from their disks. */
export const RESTARTED_NODES: FaultSource = {
  kind: 'crash',
  draw: ({ random, cluster }) => {
    const target = random.sample(nodeIds('data', cluster.data.count), random.integer(1, 2));
    return { kind: 'crash', target, duration: random.logUniform(20, 500), mode: random.pick(['process', 'machine']) };
  },
};

/** All data nodes but one are unreachable, and then that one loses its disk, with every block that only it had. */
export const LOST_SOLE_REPLICA: FaultSource = {
  kind: 'wipe-disk',
  draw: ({ random, cluster, tolerance }) => {
    const [alone, ...others] = random.sample(nodeIds('data', cluster.data.count), cluster.data.count);
    if (alone === undefined || !tolerance.tryDestroyDisk(alone)) return undefined;
    const awayMs = random.logUniform(500, 3_000);
    return [
      { kind: random.pick(['isolate', 'crash']), target: others, duration: awayMs },
      { kind: 'wipe-disk', target: alone, duration: random.logUniform(20, 500), at: random.integer(0, awayMs) },
    ];
  },
};

/** A data node comes back with an empty disk, before metadata has replaced it. */
export const LOST_DISK: FaultSource = {
  kind: 'wipe-disk',
  draw: ({ random, tolerance }) => {
    const [victim] = random.sample(tolerance.dataNodes, 1);
    if (victim === undefined || !tolerance.tryDestroyDisk(victim)) return undefined;
    return { kind: 'wipe-disk', target: victim, duration: random.logUniform(20, 500) };
  },
};

/** Syncs of all data nodes fail for a while. */
export const FAILING_SYNCS: FaultSource = {
  kind: 'sync-failure',
  draw: ({ random }) => ({ kind: 'sync-failure', target: 'role:data', duration: random.logUniform(100, 4_000) }),
};

/** Disks are full, and meanwhile their syncs or writes fail too. */
export const FULL_AND_FAILING: FaultSource = {
  kind: 'full-disk',
  draw: ({ random }) => {
    const target = random.pick(['role:metadata', 'role:data']);
    const fullMs = random.logUniform(200, 1_000);
    const error = random.flipCoin() ? { kind: 'sync-failure' } : { kind: 'write-errors', rate: 0.5 };
    return [
      { kind: 'full-disk', target, duration: fullMs, freeBytes: random.pick([0, 500, 20_000]) },
      { ...error, target, duration: random.logUniform(20, 200), at: random.integer(0, fullMs) },
    ];
  },
};

/** Members of the metadata group restart, some or all at once. */
export const RESTARTED_MEMBERS: FaultSource = {
  kind: 'crash',
  draw: ({ random }) => {
    const target = random.pick(['leader', 'leader', 'role:metadata']);
    return { kind: 'crash', target, duration: random.logUniform(20, 800), mode: random.pick(['process', 'machine']) };
  },
};

/** Metadata members, most often the leader, crash, pause or are cut off. */
export const DISRUPTED_MEMBERS: FaultSource = {
  kind: 'pause',
  draw: ({ random, cluster, leftMs }) => {
    const members = random.sample(nodeIds('metadata', cluster.metadata.count), cluster.metadata.count);
    const target: ParsedScenarioFault[string] = random.flipCoin(0.6)
      ? 'leader'
      : random.sample(members, random.integer(1, members.length - 1));
    const duration = random.logUniform(300, Math.max(300, leftMs >> 1));
    const kind = random.pick(['pause', 'isolate', 'crash', 'packet-loss', 'partition', 'partition']);
    // Clients still reach both sides, so a deposed leader that has not noticed goes on answering.
    if (kind === 'partition') return { kind, target: members.slice(0, 1), other: members.slice(1), duration };
    if (kind === 'crash') return { kind, target, duration, mode: random.pick(['process', 'machine']) };
    return kind === 'packet-loss' ? { kind, target, duration, rate: 0.5 } : { kind, target, duration };
  },
};

/** A disk sync of the metadata leader takes seconds, so it learns late that it was deposed. */
export const HUNG_LEADER: FaultSource = {
  kind: 'slow-disk',
  draw: ({ random }) => ({
    kind: 'slow-disk',
    target: 'leader',
    factor: random.integer(20_000, 40_000),
    duration: random.integer(4_000, 7_000),
  }),
};

/** Data nodes or gateways are cut off from metadata alone. */
export const CUT_OFF: FaultSource = {
  kind: 'partition',
  draw: ({ random, cluster, leftMs }) => {
    const target = random.flipCoin()
      ? random.sample(nodeIds('data', cluster.data.count), random.integer(1, 2))
      : random.sample(nodeIds('gateway', cluster.gateways.count), random.integer(1, 2));
    const other = nodeIds('metadata', cluster.metadata.count);
    return { kind: 'partition', target, other, duration: random.logUniform(1_000, Math.max(1_000, leftMs)) };
  },
};

/** Bit rot corrupts nearly every block on one disk. */
export const ROTTEN_DISK: FaultSource = {
  kind: 'bit-rot',
  draw: ({ random, tolerance }) => {
    const [victim] = random.sample(tolerance.dataNodes, 1);
    if (victim === undefined || !tolerance.tryCorruptDisk(victim)) return undefined;
    return { kind: 'bit-rot', target: victim, flips: random.logUniform(200, 2_000) };
  },
};

/**
 * A node restarts on bad sectors, and so without the blocks that they hide. It is drained, and may be away for a while,
 * before the sectors read again.
 */
export const HIDDEN_BLOCKS: FaultSource = {
  kind: 'bad-sectors',
  draw: ({ random, tolerance, leftMs }) => {
    const [target] = random.sample(tolerance.dataNodes, 1);
    if (target === undefined) return undefined;
    const badMs = random.integer(leftMs >> 1, leftMs);
    const sectors = { sectors: random.logUniform(1, 4), sectorBytes: random.pick([512, 4_096]), files: 'segment' };
    const crash = { kind: 'crash', target, mode: random.pick(['process', 'machine']) };
    const awayAt = random.integer(badMs >> 2, badMs);
    return [
      { kind: 'bad-sectors', target, duration: badMs, ...sectors },
      { ...crash, duration: random.logUniform(20, 200), at: random.integer(1, 200) },
      ...(tolerance.tryDrain(target) ? [{ kind: 'drain', target, at: random.integer(0, badMs >> 2) }] : []),
      ...(random.flipCoin(0.7) ? [{ ...crash, duration: random.integer(20, leftMs), at: awayAt }] : []),
    ];
  },
};

/** One metadata node after another comes back with an empty disk: at most a minority in all, so nothing may be lost. */
export const LOST_MEMBER: FaultSource = {
  kind: 'wipe-disk',
  draw: ({ random, tolerance, leftMs }) => {
    const [victim] = random.sample(tolerance.members, 1);
    if (victim === undefined || !tolerance.tryLoseLog()) return undefined;
    return { kind: 'wipe-disk', target: victim, duration: random.logUniform(20, Math.max(20, leftMs >> 2)) };
  },
};

/** Looks up the default sources of the given kinds of faults. */
export function sourcesOfKinds(...wanted: string[]): FaultSource[] {
  return wanted.map((kind) => {
    const source = FAULT_SOURCES.find((other) => other.kind === kind);
    if (source === undefined) throw new Error(`kind of fault: found ${kind}, which nothing draws`);
    return source;
  });
}
