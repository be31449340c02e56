import type { DrawContext, FaultSource } from './fault-source.ts';
import {
  anyTargets,
  clients,
  ending,
  lasting,
  members,
  named,
  permanentFault,
  sides,
  storage,
  timedFault,
} from './fault-source.ts';

const PROCESS_FAULTS: readonly FaultSource[] = [
  {
    kind: 'crash',
    draw: (context) => {
      const { draws, tolerance } = context;
      const mode = draws.pick(['process', 'machine']);
      if (draws.coin(0.12)) {
        const [victim] = draws.take(tolerance.dataNodes, 1);
        if (victim !== undefined && tolerance.lose(victim)) return { kind: 'crash', target: victim, mode };
      }
      return { kind: 'crash', target: anyTargets(context), duration: lasting(context), mode };
    },
  },
  timedFault('pause', anyTargets, lasting),
  timedFault('slow-cpu', anyTargets, lasting, (draws) => ({ factor: draws.pick([10, 200]) })),
  timedFault('restart-storm', anyTargets, ending, (draws) => ({
    upMs: draws.pick([30, 300, 2_000]),
    downMs: draws.pick([5, 100, 500]),
  })),
  timedFault('clock-jump', anyTargets, lasting, (draws) => ({
    byMs: draws.pick([-3_600_000, -5_000, 5_000, 3_600_000]),
  })),
  timedFault(
    'clock-drift',
    (context) => context.draws.take([...members(context), ...clients(context)], context.draws.whole(1, 4)),
    lasting,
    // Stays within the margins of leases and of the failure detector.
    (draws) => ({ rate: draws.pick([0.96, 1.04]) }),
  ),
];

const DISK_FAULTS: readonly FaultSource[] = [
  timedFault('slow-disk', storage, lasting, (draws) => ({ factor: draws.pick([5, 50, 500]) })),
  permanentFault('wipe-disk', 0.3, 'forget', 'destroy', ({ draws, leftMs }) => ({
    duration: draws.scaled(20, Math.max(20, Math.floor(leftMs * 0.8))),
  })),
  permanentFault('replace-machine', 0.5, 'replace', 'destroy', ({ draws, leftMs }) => ({
    duration: draws.scaled(20, Math.max(20, leftMs >> 1)),
  })),
  permanentFault('bit-rot', 0.3, 'forget', 'rot', ({ draws }) => ({ flips: draws.scaled(1, 200) })),
  timedFault('full-disk', storage, lasting, (draws) => ({ freeBytes: draws.pick([0, 20_000, 300_000]) })),
  timedFault('sync-failure', storage, lasting),
  // Always temporary: permanent read errors would destroy data without the checks knowing.
  timedFault('read-errors', storage, ending, (draws) => ({ rate: draws.pick([0.05, 0.5, 1]) })),
  timedFault('write-errors', storage, ending, (draws) => ({ rate: draws.pick([0.001, 0.02, 0.5]) })),
  {
    kind: 'lying-sync',
    // Data nodes only: Raft cannot survive a member that silently forgets its votes and entries.
    draw: ({ draws, tolerance, leftMs }) => {
      const [victim] = draws.take(tolerance.dataNodes, 1);
      if (victim === undefined || !tolerance.rot(victim)) return undefined;
      const lyingMs = draws.scaled(20, Math.max(20, leftMs >> 1));
      const awayMs = draws.scaled(20, Math.max(20, leftMs >> 2));
      return [
        { kind: 'lying-sync', target: victim, duration: lyingMs },
        { kind: 'crash', target: victim, duration: awayMs, mode: 'machine', at: draws.whole(0, lyingMs) },
      ];
    },
  },
  permanentFault('misdirected-write', 0.3, 'forget', 'rot', ({ draws }) => ({
    writes: draws.scaled(1, 20),
    sectorBytes: draws.pick([64, 512]),
  })),
  {
    kind: 'foreign-disk',
    draw: ({ draws, tolerance, leftMs }) => {
      const [victim, other] = draws.take(tolerance.dataNodes, 2);
      if (victim === undefined || other === undefined || !tolerance.destroy(victim)) return undefined;
      return { kind: 'foreign-disk', target: victim, other, duration: draws.scaled(20, Math.max(20, leftMs >> 1)) };
    },
  },
  timedFault('disk-stalls', storage, lasting, (draws) => ({
    everyMs: draws.pick([50, 1_000]),
    stallMs: draws.pick([20, 300, 3_000]),
  })),
  timedFault('iops-limit', storage, lasting, (draws) => ({ iops: draws.pick([30, 300]) })),
  timedFault('disk-bandwidth-limit', storage, lasting, (draws) => ({ bytesPerS: draws.pick([100_000, 2_000_000]) })),
];

const NETWORK_FAULTS: readonly FaultSource[] = [
  timedFault('isolate', anyTargets, lasting),
  ...['partition', 'one-way-partition'].map((kind) => ({
    kind,
    draw: (context: DrawContext) => {
      const [target, other] = sides(context);
      return { kind, target, other, duration: lasting(context) };
    },
  })),
  timedFault('packet-loss', allOr(0.3), lasting, (draws) => ({ rate: draws.pick([0.05, 0.3, 0.8]) })),
  timedFault('delay', allOr(0.3), lasting, (draws) => ({
    byMs: draws.pick([0, 20, 200]),
    jitterMs: draws.pick([5, 50, 500]),
  })),
  timedFault('reorder', allOr(0.5), lasting, (draws) => ({
    rate: draws.pick([0.02, 0.2]),
    withinMs: draws.pick([20, 300, 3_000]),
  })),
  timedFault(
    'duplicate',
    () => 'all',
    lasting,
    (draws) => ({ rate: draws.pick([0.05, 0.5]), withinMs: draws.pick([10, 1_000]) }),
  ),
  timedFault('bridge', many, ending),
  timedFault('majority-ring', many, ending),
  timedFault('flap', anyTargets, ending, (draws) => ({
    downMs: draws.scaled(20, 5_000),
    upMs: draws.scaled(20, 5_000),
  })),
  timedFault('bandwidth-limit', anyTargets, lasting, (draws) => ({ bytesPerS: draws.pick([300_000, 10_000_000]) })),
  timedFault('clog', anyTargets, ending),
  timedFault('swizzle-clog', many, ending),
  timedFault('corrupt-messages', allOr(0.3), lasting, (draws) => ({ rate: draws.pick([0.02, 0.3]) })),
  timedFault('fast-errors', anyTargets, ending, (draws) => ({ rate: draws.pick([0.1, 1]) })),
];

/** The whole cluster, with a chance of `share`; else some of it. */
function allOr(share: number): (context: DrawContext) => string | string[] {
  return (context) => (context.draws.coin(share) ? 'all' : anyTargets(context));
}

/** All of one role, or of the whole cluster. */
function many({ draws }: DrawContext): string {
  return draws.pick(['role:metadata', 'role:data', 'all']);
}

/** A change of weight large enough to move replicas. */
export const CHANGED_WEIGHT: FaultSource = {
  kind: 'set-weight',
  draw: ({ draws, tolerance }) => {
    const [node] = draws.take(tolerance.dataNodes, 1);
    return node === undefined ? undefined : { kind: 'set-weight', target: node, weight: draws.pick([0.2, 1, 4]) };
  },
};

const OPERATIONS: readonly FaultSource[] = [
  {
    kind: 'drain',
    // A drain may finish before it is cancelled, so a cancelled one counts against the tolerance too.
    draw: ({ draws, tolerance, leftMs }) => {
      const [node] = draws.take(tolerance.dataNodes, 1);
      if (node === undefined || !tolerance.drain(node)) return undefined;
      return draws.coin(0.4)
        ? { kind: 'drain', target: node, duration: draws.scaled(20, Math.max(20, leftMs)) }
        : { kind: 'drain', target: node };
    },
  },
  {
    kind: 'leave',
    draw: ({ draws, tolerance }) => {
      const [node] = draws.take(tolerance.dataNodes, 1);
      return node === undefined || !tolerance.drain(node) ? undefined : { kind: 'leave', target: node };
    },
  },
  CHANGED_WEIGHT,
  {
    kind: 'transfer-leader',
    draw: ({ draws, cluster }) =>
      cluster.metadata.count === 1
        ? undefined
        : { kind: 'transfer-leader', target: `metadata-${draws.whole(1, cluster.metadata.count)}` },
  },
  {
    kind: 'pause-moves',
    draw: (context) => ({
      kind: 'pause-moves',
      duration: lasting(context) ?? context.leftMs,
      what: context.draws.pick(['rebalance', 'repair', 'all']),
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

/** A change of weight so small that its moves may just as well fill the fullest node. */
export const NUDGED_WEIGHT: FaultSource = {
  kind: 'set-weight',
  draw: ({ draws, cluster }) => {
    const [target = 'data-1'] = draws.take(named('data', cluster.data.count), 1);
    return { kind: 'set-weight', target, weight: draws.pick([0.8, 0.9, 1.1, 1.25]) };
  },
};

/** How each kind of fault is drawn. One entry a kind: the search leaves about half of them out of each trial. */
export const FAULT_SOURCES: readonly FaultSource[] = [
  ...PROCESS_FAULTS,
  ...DISK_FAULTS,
  ...NETWORK_FAULTS,
  ...OPERATIONS,
];
