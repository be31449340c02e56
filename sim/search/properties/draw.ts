import { createRebalancer, rebalancers } from '../../algorithms/rebalancers/registry.ts';
import { layOutDevices } from '../../experiment/cluster/layout.ts';
import type { FaultInput, ScenarioInput, TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import { readTopology } from '../../topology/read.ts';
import type { FuzzTrial } from '../fuzz-trial.ts';
import { RandomChoices } from '../random-choices.ts';

/** Short timers let a node be replaced within a run of seconds. */
const SHORT_TIMERS = {
  heartbeatMs: 500,
  leaseMs: 1_500,
  suspectAfterMs: 1_200,
  downAfterMs: 1_500,
  replaceAfterMs: 3_000,
};
const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

/** A small scenario for the audit of figures. It favours edges: faults at 0 and at the end, and barely enough nodes. */
export function drawAudit(seed: number): FuzzTrial {
  const draws = new RandomChoices(seed, 'audit');
  const isLong = draws.flipCoin(0.4);
  const duration = isLong ? 2_000 : draws.pick([6_000, 12_000, 20_000]);
  const { cluster, count, racks } = drawCluster(draws, isLong);
  const input: ScenarioInput = {
    name: `fuzz-figures-${seed}`,
    question: 'Do the figures obey their laws?',
    hypothesis: 'They do.',
    duration,
    warmup: draws.pick([0, 0, duration / 4]),
    fill: draws.pick(['bulk', 'bulk', 'clients']),
    cluster,
    traffic: {
      rate: 30,
      keys: { count: 80 },
      sizes: { kind: 'fixed', bytes: 65_536 },
      mix: draws.flipCoin(0.8) ? { get: 1 } : { get: 0.7, put: 0.3 },
    },
    faults: drawFaults(draws, { count, racks, duration, isLong }),
    variants: { drawn: {} },
    seeds: 1,
  };
  return { seed, mode: 'safety', input };
}

export function drawRebalancer(draws: RandomChoices, code = ''): string {
  // Under an erasure code no single shard can serve a read, so rebalancers that choose the serving replica are ruled
  // out.
  const usable = [...rebalancers.keys()].filter((name) => !code.includes('+') || !createRebalancer(name, {}).serve);
  return draws.pick(['placement-target', ...usable]);
}

/** Settings that replace the faults with damage to disks, which the store may or may not look for. */
export function drawSilentDamage(draws: RandomChoices, { cluster, duration }: TrialScenario) {
  const faults = Array.from({ length: draws.integer(1, 3) }, () => ({
    ...draws.pick([
      { kind: 'bit-rot', files: 'seg', flips: draws.logUniform(1, 50) },
      { kind: 'misdirected-write', files: 'seg' },
      { kind: 'read-errors', rate: 1 },
      { kind: 'read-errors', rate: 1, duration: draws.integer(300, 8_000) },
    ]),
    target: `data-${draws.integer(1, cluster.data.count)}`,
    at: draws.integer(0, duration / 2),
  }));
  return { faults, 'cluster.settings.dataNode': draws.pick([{ scrub: 'off' }, { scrubPassMs: 2_000 }]) };
}

/** A CSV table of disks, as a user would import it. Disks are assigned to racks round-robin. */
export function diskTableCsv(racks: readonly string[], terabytes: readonly number[]): string {
  const rows = terabytes.map((size, i) => `d${i + 1},h${i + 1},${racks[i % racks.length]},${size} TB,${size / 4} TB`);
  return ['name,host,rack,capacity,used', ...rows, ''].join('\n');
}

function drawCluster(draws: RandomChoices, isLong: boolean) {
  const [code, width] = draws.pick([
    ['3', 3],
    ['3', 3],
    ['3', 3],
    ['2', 2],
    ['2+2', 4],
    ['3+2', 5],
  ]);
  const count = width + draws.pick([0, 1, 2, 3, 5, 7]);
  const sizes = Array.from({ length: count }, () => draws.pick([4, 4, 8]));
  const { devices } = readTopology(diskTableCsv(['r1', 'r2', 'r3'], sizes), {});
  const imported = draws.flipCoin(0.25) ? layOutDevices(devices, { each: 'disk' }) : undefined;
  const zones = imported?.zones ?? [...draws.pick([['a'], ['a', 'b', 'c']])];
  // Only a cluster with one zone and one rack is filled this far. Unequal failure domains would lack the space to keep
  // replicas apart.
  const isFull = isLong && zones.length === 1 && draws.flipCoin(0.4);
  const cluster: ScenarioInput['cluster'] = {
    zones,
    racksPerZone: isFull ? 1 : draws.pick([1, 3]),
    data: { count, standby: 2, disk: { capacity: 4e12 }, ...imported?.data },
    metadata: { count: isLong ? 1 : draws.pick([1, 1, 3]) },
    clients: { count: 1 },
    partitions: draws.pick([16, 32]),
    code,
    stored: isLong ? (imported ? 'imported' : count * (isFull ? 2.8e12 : 0.4e12)) : 'none',
    placement: draws.pick(['weighted-rendezvous', 'weighted-rendezvous', 'ring', 'crush']),
    rebalancer: draws.flipCoin() ? 'placement-target' : drawRebalancer(draws, code),
    settings: { metadata: draws.flipCoin(0.9) ? SHORT_TIMERS : {} },
  };
  return { cluster, count, racks: imported ? ['all/r1', 'all/r2'] : zones.slice(0, count).map((zone) => `${zone}/r1`) };
}

interface FaultSetting {
  readonly count: number;
  readonly racks: readonly string[];
  readonly duration: number;
  readonly isLong: boolean;
}

function drawFaults(draws: RandomChoices, { count, racks, duration, isLong }: FaultSetting): FaultInput[] {
  const node = () => `data-${draws.integer(1, count)}`;
  const drawDuration = () => ({
    duration: isLong ? draws.pick([2_000, HOUR_MS, 3 * DAY_MS]) : draws.integer(300, 8_000),
  });
  const drawOptionalDuration = () => (draws.flipCoin() ? drawDuration() : {});
  const crash = (target: string) => ({
    kind: 'crash',
    target,
    mode: draws.pick(['machine', 'process']),
    ...drawOptionalDuration(),
  });
  const join = () => ({ kind: 'add-nodes', target: `data-${count + draws.integer(1, 2)}` });
  const drain = () => ({ kind: draws.pick(['drain', 'drain', 'leave']), target: node() });
  const onData = [
    () => crash(node()),
    () => crash(node()),
    () => crash('hottest'),
    () => crash(`rack:${draws.sample(racks, 1)[0]}`),
    join,
    drain,
    () => ({ kind: 'drain', target: node(), ...drawOptionalDuration() }),
    () => ({ kind: 'set-weight', target: node(), weight: draws.pick([0.5, 2]) }),
    () => ({ kind: 'wipe-disk', target: node(), ...drawDuration() }),
    () => ({ kind: 'pause-moves', ...drawDuration() }),
  ] as const;
  const others = [
    () => ({ kind: draws.pick(['slow-disk', 'slow-cpu']), target: node(), factor: 20, ...drawOptionalDuration() }),
    () => ({ kind: 'slow-disk', target: draws.pick([node(), node(), 'role:data']), factor: 150, ...drawDuration() }),
    () => ({ kind: draws.pick(['crash', 'pause']), target: 'leader', ...drawDuration() }),
    () => ({ kind: 'isolate', target: node(), ...drawOptionalDuration() }),
    () => ({
      kind: 'partition',
      target: node(),
      other: draws.pick(['role:metadata', 'role:gateway']),
      ...drawDuration(),
    }),
    () => ({ kind: 'packet-loss', target: node(), rate: 0.1, ...drawDuration() }),
  ];
  const faults = draws.flipCoin(0.06)
    ? [join(), drain(), crash(node())]
    : Array.from({ length: draws.pick([0, 1, 1, 1, 1, 2, 2, 3]) }, () =>
        draws.pick([...onData, ...(isLong ? [] : others)])(),
      );
  const time = () =>
    isLong
      ? draws.pick([0, 1_000, HOUR_MS / 6, DAY_MS, 10 * DAY_MS])
      : draws.pick([
          0,
          1_000,
          draws.integer(0, duration / 2),
          draws.integer(0, duration / 2),
          duration - draws.integer(10, 1_000),
        ]);
  const times = faults.map(time).sort((a, b) => a - b);
  // Give each fault its own time. Simultaneous faults start in list order, and one property reverses the list.
  return faults.map((fault, i) => ({ ...fault, at: (times[i] ?? 0) + i }));
}
