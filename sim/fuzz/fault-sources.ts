import type { DrawContext, FaultSource } from './fault-source.ts';
import {
  clientNodes,
  drawAnyTargets,
  drawDuration,
  drawDurationOrForever,
  drawNodesWithDisks,
  drawPartitionSides,
  nodeIds,
  permanentFault,
  serverNodes,
  timedFault,
} from './fault-source.ts';

const PROCESS_FAULTS: readonly FaultSource[] = [
  {
    kind: 'crash',
    draw: (context) => {
      const { random, tolerance } = context;
      const mode = random.pick(['process', 'machine']);
      if (random.flipCoin(0.12)) {
        const [victim] = random.sample(tolerance.dataNodes, 1);
        if (victim !== undefined && tolerance.tryLoseNode(victim)) return { kind: 'crash', target: victim, mode };
      }
      return { kind: 'crash', target: drawAnyTargets(context), duration: drawDurationOrForever(context), mode };
    },
  },
  timedFault('pause', drawAnyTargets, drawDurationOrForever),
  timedFault('slow-cpu', drawAnyTargets, drawDurationOrForever, (random) => ({ factor: random.pick([10, 200]) })),
  timedFault('restart-storm', drawAnyTargets, drawDuration, (random) => ({
    upMs: random.pick([30, 300, 2_000]),
    downMs: random.pick([5, 100, 500]),
  })),
  timedFault('clock-jump', drawAnyTargets, drawDurationOrForever, (random) => ({
    byMs: random.pick([-3_600_000, -5_000, 5_000, 3_600_000]),
  })),
  timedFault(
    'clock-drift',
    (context) =>
      context.random.sample([...serverNodes(context), ...clientNodes(context)], context.random.integer(1, 4)),
    drawDurationOrForever,
    // The drift stays within the safety margins of leases and of the failure detector.
    (random) => ({ rate: random.pick([0.96, 1.04]) }),
  ),
];

const DISK_FAULTS: readonly FaultSource[] = [
  timedFault('slow-disk', drawNodesWithDisks, drawDurationOrForever, (random) => ({
    factor: random.pick([5, 50, 500]),
  })),
  permanentFault('wipe-disk', 0.3, 'tryLoseLog', 'tryDestroyDisk', ({ random, leftMs }) => ({
    duration: random.logUniform(20, Math.max(20, Math.floor(leftMs * 0.8))),
  })),
  permanentFault('replace-machine', 0.5, 'tryReplaceMember', 'tryDestroyDisk', ({ random, leftMs }) => ({
    duration: random.logUniform(20, Math.max(20, leftMs >> 1)),
  })),
  permanentFault('bit-rot', 0.3, 'tryLoseLog', 'tryCorruptDisk', ({ random }) => ({
    flips: random.logUniform(1, 200),
  })),
  timedFault('full-disk', drawNodesWithDisks, drawDurationOrForever, (random) => ({
    freeBytes: random.pick([0, 20_000, 300_000]),
  })),
  timedFault('sync-failure', drawNodesWithDisks, drawDurationOrForever),
  {
    kind: 'read-errors',
    draw: (context) => {
      const { random, tolerance } = context;
      const kind = 'read-errors';
      if (random.flipCoin(0.25)) {
        const [victim] = random.sample(tolerance.dataNodes, 1);
        if (victim !== undefined && tolerance.tryLoseNode(victim)) return { kind, target: victim, rate: 1 };
      }
      const target = drawNodesWithDisks(context);
      return { kind, target, duration: drawDuration(context), rate: random.pick([0.05, 0.5, 0.9, 1]) };
    },
  },
  {
    kind: 'bad-sectors',
    // Data nodes only: a member with a bad sector in its log stops, as `read-errors` makes it do.
    draw: (context) => {
      const { random, tolerance } = context;
      const fault = { kind: 'bad-sectors', sectors: random.logUniform(1, 8), sectorBytes: random.pick([512, 4_096]) };
      const [victim, ...others] = random.sample(tolerance.dataNodes, random.integer(1, 3));
      if (victim === undefined) return undefined;
      if (random.flipCoin(0.3) && tolerance.tryCorruptDisk(victim))
        return { ...fault, target: victim, files: 'segment' };
      return { ...fault, target: [victim, ...others], duration: drawDuration(context) };
    },
  },
  timedFault('write-errors', drawNodesWithDisks, drawDuration, (random) => ({ rate: random.pick([0.001, 0.02, 0.5]) })),
  {
    kind: 'lying-sync',
    // Data nodes only: Raft cannot survive a member that silently forgets its votes and entries.
    draw: ({ random, tolerance, leftMs }) => {
      const [victim] = random.sample(tolerance.dataNodes, 1);
      if (victim === undefined || !tolerance.tryCorruptDisk(victim)) return undefined;
      const lyingMs = random.logUniform(20, Math.max(20, leftMs >> 1));
      const awayMs = random.logUniform(20, Math.max(20, leftMs >> 2));
      return [
        { kind: 'lying-sync', target: victim, duration: lyingMs },
        { kind: 'crash', target: victim, duration: awayMs, mode: 'machine', at: random.integer(0, lyingMs) },
      ];
    },
  },
  permanentFault('misdirected-write', 0.3, 'tryLoseLog', 'tryCorruptDisk', ({ random }) => ({
    writes: random.logUniform(1, 20),
    sectorBytes: random.pick([64, 512]),
  })),
  {
    kind: 'foreign-disk',
    draw: ({ random, tolerance, leftMs }) => {
      const [victim, other] = random.sample(tolerance.dataNodes, 2);
      if (victim === undefined || other === undefined || !tolerance.tryDestroyDisk(victim)) return undefined;
      return {
        kind: 'foreign-disk',
        target: victim,
        other,
        duration: random.logUniform(20, Math.max(20, leftMs >> 1)),
      };
    },
  },
  timedFault('disk-stalls', drawNodesWithDisks, drawDurationOrForever, (random) => ({
    everyMs: random.pick([50, 1_000]),
    stallMs: random.pick([20, 300, 3_000]),
  })),
  timedFault('iops-limit', drawNodesWithDisks, drawDurationOrForever, (random) => ({ iops: random.pick([30, 300]) })),
  timedFault('disk-bandwidth-limit', drawNodesWithDisks, drawDurationOrForever, (random) => ({
    bytesPerS: random.pick([100_000, 2_000_000]),
  })),
];

const NETWORK_FAULTS: readonly FaultSource[] = [
  timedFault('isolate', drawAnyTargets, drawDurationOrForever),
  ...['partition', 'one-way-partition'].map((kind) => ({
    kind,
    draw: (context: DrawContext) => {
      const [target, other] = drawPartitionSides(context);
      return { kind, target, other, duration: drawDurationOrForever(context) };
    },
  })),
  timedFault('packet-loss', allNodesOrSome(0.3), drawDurationOrForever, (random) => ({
    rate: random.pick([0.05, 0.3, 0.8]),
  })),
  timedFault('delay', allNodesOrSome(0.3), drawDurationOrForever, (random) => ({
    byMs: random.pick([0, 20, 200]),
    jitterMs: random.pick([5, 50, 500]),
  })),
  timedFault('reorder', allNodesOrSome(0.5), drawDurationOrForever, (random) => ({
    rate: random.pick([0.02, 0.2]),
    withinMs: random.pick([20, 300, 3_000]),
  })),
  timedFault(
    'duplicate',
    () => 'all',
    drawDurationOrForever,
    (random) => ({ rate: random.pick([0.05, 0.5]), withinMs: random.pick([10, 1_000]) }),
  ),
  timedFault('bridge', drawLargeGroup, drawDuration),
  timedFault('majority-ring', drawLargeGroup, drawDuration),
  timedFault('flap', drawAnyTargets, drawDuration, (random) => ({
    downMs: random.logUniform(20, 5_000),
    upMs: random.logUniform(20, 5_000),
  })),
  timedFault('bandwidth-limit', drawAnyTargets, drawDurationOrForever, (random) => ({
    bytesPerS: random.pick([300_000, 10_000_000]),
  })),
  timedFault('clog', drawAnyTargets, drawDuration),
  timedFault('swizzle-clog', drawLargeGroup, drawDuration),
  timedFault('corrupt-messages', allNodesOrSome(0.3), drawDurationOrForever, (random) => ({
    rate: random.pick([0.02, 0.3]),
  })),
  timedFault('fast-errors', drawAnyTargets, drawDuration, (random) => ({ rate: random.pick([0.1, 1]) })),
];

/** Targets the whole cluster with probability `share`, and otherwise some of its nodes. */
function allNodesOrSome(share: number): (context: DrawContext) => string | string[] {
  return (context) => (context.random.flipCoin(share) ? 'all' : drawAnyTargets(context));
}

/** Targets all metadata members, all data nodes, or the whole cluster. */
function drawLargeGroup({ random }: DrawContext): string {
  return random.pick(['role:metadata', 'role:data', 'all']);
}

/** A change of weight large enough to move replicas. */
export const CHANGED_WEIGHT: FaultSource = {
  kind: 'set-weight',
  draw: ({ random, tolerance }) => {
    const [node] = random.sample(tolerance.dataNodes, 1);
    return node === undefined ? undefined : { kind: 'set-weight', target: node, weight: random.pick([0.2, 1, 4]) };
  },
};

const OPERATIONS: readonly FaultSource[] = [
  {
    kind: 'drain',
    // A drain may finish before it is cancelled, so a cancelled one counts against the tolerance too.
    draw: ({ random, tolerance, leftMs }) => {
      const [node] = random.sample(tolerance.dataNodes, 1);
      if (node === undefined || !tolerance.tryDrain(node)) return undefined;
      return random.flipCoin(0.4)
        ? { kind: 'drain', target: node, duration: random.logUniform(20, Math.max(20, leftMs)) }
        : { kind: 'drain', target: node };
    },
  },
  {
    kind: 'leave',
    draw: ({ random, tolerance }) => {
      const [node] = random.sample(tolerance.dataNodes, 1);
      return node === undefined || !tolerance.tryDrain(node) ? undefined : { kind: 'leave', target: node };
    },
  },
  CHANGED_WEIGHT,
  {
    kind: 'transfer-leader',
    draw: ({ random, cluster }) =>
      cluster.metadata.count === 1
        ? undefined
        : { kind: 'transfer-leader', target: `metadata-${random.integer(1, cluster.metadata.count)}` },
  },
  {
    kind: 'pause-moves',
    draw: (context) => ({
      kind: 'pause-moves',
      duration: drawDurationOrForever(context) ?? context.leftMs,
      what: context.random.pick(['rebalance', 'repair', 'all']),
    }),
  },
  {
    kind: 'add-nodes',
    draw: ({ tolerance }) => {
      const node = tolerance.takeStandby();
      return node === undefined ? undefined : { kind: 'add-nodes', target: node };
    },
  },
];

/** A change of weight so small that the resulting moves may even go to the fullest node. */
export const NUDGED_WEIGHT: FaultSource = {
  kind: 'set-weight',
  draw: ({ random, cluster }) => {
    const [target = 'data-1'] = random.sample(nodeIds('data', cluster.data.count), 1);
    return { kind: 'set-weight', target, weight: random.pick([0.8, 0.9, 1.1, 1.25]) };
  },
};

/** One source for each kind of fault. The search leaves about half of the kinds out of each trial. */
export const FAULT_SOURCES: readonly FaultSource[] = [
  ...PROCESS_FAULTS,
  ...DISK_FAULTS,
  ...NETWORK_FAULTS,
  ...OPERATIONS,
];
