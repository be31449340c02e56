import { createRebalancer, rebalancers } from '../../algorithms/rebalancers/registry.ts';
import { devicesToDataNodes } from '../../experiment/cluster/layout.ts';
import type { ParsedScenarioFault, ScenarioInput, TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import type { FuzzTrial } from '../../fuzz/fuzz-trial.ts';
import { RandomChoices } from '../../simulator/kernel/random-choices.ts';
import { readTopology } from '../../topology/read.ts';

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
  const random = new RandomChoices(seed, 'audit');
  const isLong = random.flipCoin(0.4);
  const duration = isLong ? 2_000 : random.pick([6_000, 12_000, 20_000]);
  const { cluster, count, racks, isImported, isFull } = drawCluster(random, isLong);
  const grows = isFull && random.flipCoin();
  const input: ScenarioInput = {
    name: `fuzz-figures-${seed}`,
    question: 'Do the figures obey their laws?',
    hypothesis: 'They do.',
    duration,
    warmup: random.pick([0, 0, duration / 4]),
    fill: random.pick(['bulk', 'bulk', 'clients']),
    cluster: isLong ? { ...cluster, ...drawPartitionSizes(seed) } : cluster,
    traffic: {
      rate: 30,
      keys: { count: 80 },
      // Inserts add a few percent to a full cluster each day.
      sizes: { kind: 'fixed', bytes: grows ? 262_144 : 65_536 },
      mix: grows ? { get: 0.5, insert: 0.5 } : random.flipCoin(0.8) ? { get: 1 } : { get: 0.7, put: 0.3 },
    },
    faults: drawFaults(random, { count, racks, duration, isLong }),
    // An ordinary run on imported bytes gives the figures of its moves only if it is asked for them.
    ...(isImported && !isLong && { answeredBy: ['bytesMoved'] }),
    variants: { drawn: {} },
    seeds: 1,
  };
  return { seed, mode: 'safety', input };
}

/** A third of the long runs have unequal partitions. They are drawn apart, so that all else stays as it is drawn. */
function drawPartitionSizes(seed: number) {
  const random = new RandomChoices(seed, 'partition-sizes');
  return random.flipCoin(1 / 3) ? { partitionSizes: [1, 1, 1, random.pick([0.1, 2, 4])] } : {};
}

export function drawRebalancer(random: RandomChoices, code = ''): string {
  // Under an erasure code no single shard can serve a read, so rebalancers that choose the serving replica are ruled
  // out.
  const usable = [...rebalancers.keys()].filter((name) => !code.includes('+') || !createRebalancer(name, {}).serve);
  return random.pick(['placement-target', ...usable]);
}

/** Settings that replace the faults with damage to disks, which the store may or may not look for. */
export function drawSilentDamage(random: RandomChoices, { cluster, duration }: TrialScenario) {
  const faults = Array.from({ length: random.integer(1, 3) }, () => ({
    ...random.pick([
      { kind: 'bit-rot', files: 'seg', flips: random.logUniform(1, 50) },
      { kind: 'misdirected-write', files: 'seg' },
      { kind: 'read-errors', rate: 1 },
      { kind: 'read-errors', rate: 1, duration: random.integer(300, 8_000) },
    ]),
    target: `data-${random.integer(1, cluster.data.count)}`,
    at: random.integer(0, duration / 2),
  }));
  return { faults, 'cluster.settings.dataNode': random.pick([{ scrub: 'off' }, { scrubPassMs: 2_000 }]) };
}

/** Settings that make an incident of a drawn scenario: writes, thin traffic, objectives, and often one more fault. */
export function drawIncident(random: RandomChoices, { faults, duration }: TrialScenario) {
  const put = random.pick([0, 0.3, 0.8]);
  const more = random.pick([
    { kind: 'crash', target: ['data-1', 'data-2'], duration: duration / 2 },
    { kind: 'crash', target: ['data-1', 'data-2'], mode: 'machine' },
    { kind: 'crash', target: 'role:metadata' },
    { kind: 'crash', target: 'role:gateway', duration: duration / 3 },
    { kind: 'full-disk', target: 'data-1' },
    { kind: 'delay', target: 'data-1', byMs: 300 },
  ]);
  return {
    // The census learns the keys from their puts.
    fill: 'clients',
    warmup: 0,
    faults: random.flipCoin(0.7) ? [...faults, { ...more, at: duration / 4 + 7 }] : faults,
    slo: random.pick([{}, { getP99Ms: { max: 100 } }, { availability: { min: 0.9 } }]),
    'traffic.rate': random.pick([3, 30, 60]),
    'traffic.mix': { get: 1 - put, put },
  };
}

/** A CSV table of disks, as a user would import it. Disks are assigned to racks round-robin. */
export function diskTableCsv(racks: readonly string[], terabytes: readonly number[]): string {
  const rows = terabytes.map((size, i) => `d${i + 1},h${i + 1},${racks[i % racks.length]},${size} TB,${size / 4} TB`);
  return ['name,host,rack,capacity,used', ...rows, ''].join('\n');
}

function drawCluster(random: RandomChoices, isLong: boolean) {
  const [code, width] = random.pick([
    ['3', 3],
    ['3', 3],
    ['3', 3],
    ['2', 2],
    ['2+2', 4],
    ['3+2', 5],
  ]);
  const count = width + random.pick([0, 1, 2, 3, 5, 7]);
  const sizes = Array.from({ length: count }, () => random.pick([4, 4, 8]));
  const { devices } = readTopology(diskTableCsv(['r1', 'r2', 'r3'], sizes), {});
  const imported = random.flipCoin(0.25) ? devicesToDataNodes(devices, { each: 'disk' }) : undefined;
  const isFull = isLong && imported === undefined && random.flipCoin(0.6);
  // A full cluster starts only if its failure domains are equal, and its replicas small. Its faults make them unequal.
  const hasThirds = !isFull || count % 3 === 0;
  const zones = imported?.zones ?? [...random.pick([['a'], hasThirds ? ['a', 'b', 'c'] : ['a']])];
  const fill = isFull ? random.pick([0.6, 0.7, 0.8, 0.86]) : 0.1;
  const cluster: ScenarioInput['cluster'] = {
    zones,
    racksPerZone: hasThirds && !(isFull && zones.length > 1) ? random.pick([1, 3]) : 1,
    data: { count, standby: 2, disk: { capacity: 4e12 }, ...imported?.data },
    metadata: { count: isLong ? 1 : random.pick([1, 1, 3]) },
    clients: { count: 1 },
    partitions: isFull ? 64 : random.pick([16, 32]),
    code,
    stored: isLong ? (imported ? 'imported' : Math.round(fill * count * 4e12)) : 'none',
    placement: random.pick(['weighted-rendezvous', 'weighted-rendezvous', 'ring', 'crush']),
    rebalancer: random.flipCoin() ? 'placement-target' : drawRebalancer(random, code),
    ...(isFull && random.flipCoin() && { backfillRate: 10e6 }),
    settings: { metadata: random.flipCoin(0.9) ? SHORT_TIMERS : {} },
  };
  const racks = imported ? ['all/r1', 'all/r2'] : zones.slice(0, count).map((zone) => `${zone}/r1`);
  return { cluster, count, racks, isImported: imported !== undefined, isFull };
}

interface FaultSetting {
  readonly count: number;
  readonly racks: readonly string[];
  readonly duration: number;
  readonly isLong: boolean;
}

function drawFaults(random: RandomChoices, { count, racks, duration, isLong }: FaultSetting): ParsedScenarioFault[] {
  const node = () => `data-${random.integer(1, count)}`;
  const drawDuration = () => ({
    duration: isLong ? random.pick([2_000, HOUR_MS, 3 * DAY_MS]) : random.integer(300, 8_000),
  });
  const drawOptionalDuration = () => (random.flipCoin() ? drawDuration() : {});
  const crash = (target: string) => ({
    kind: 'crash',
    target,
    mode: random.pick(['machine', 'process']),
    ...drawOptionalDuration(),
  });
  const join = () => ({ kind: 'add-nodes', target: `data-${count + random.integer(1, 2)}` });
  const drain = () => ({ kind: random.pick(['drain', 'drain', 'leave']), target: node() });
  const onData = [
    () => crash(node()),
    () => crash(node()),
    () => crash('hottest'),
    () => crash(`rack:${random.sample(racks, 1)[0]}`),
    join,
    drain,
    () => ({ kind: 'drain', target: node(), ...drawOptionalDuration() }),
    () => ({ kind: 'set-weight', target: node(), weight: random.pick([0.5, 2]) }),
    () => ({ kind: 'wipe-disk', target: node(), ...drawDuration() }),
    () => ({ kind: 'pause-moves', ...drawDuration() }),
  ] as const;
  const others = [
    () => ({ kind: random.pick(['slow-disk', 'slow-cpu']), target: node(), factor: 20, ...drawOptionalDuration() }),
    () => ({ kind: 'slow-disk', target: random.pick([node(), node(), 'role:data']), factor: 150, ...drawDuration() }),
    () => ({ kind: random.pick(['crash', 'pause']), target: 'leader', ...drawDuration() }),
    () => ({ kind: 'isolate', target: node(), ...drawOptionalDuration() }),
    () => ({
      kind: 'partition',
      target: node(),
      other: random.pick(['role:metadata', 'role:gateway']),
      ...drawDuration(),
    }),
    () => ({ kind: 'packet-loss', target: node(), rate: 0.1, ...drawDuration() }),
  ];
  const faults = random.flipCoin(0.06)
    ? [join(), drain(), crash(node())]
    : Array.from({ length: random.pick([0, 1, 1, 1, 1, 2, 2, 3]) }, () =>
        random.pick([...onData, ...(isLong ? [] : others)])(),
      );
  const time = () =>
    isLong
      ? random.pick([0, 1_000, HOUR_MS / 6, DAY_MS, 10 * DAY_MS])
      : random.pick([
          0,
          1_000,
          random.integer(0, duration / 2),
          random.integer(0, duration / 2),
          duration - random.integer(10, 1_000),
        ]);
  const times = faults.map(time).sort((a, b) => a - b);
  // Give each fault its own time. Simultaneous faults start in list order, and one property reverses the list.
  return faults.map((fault, i) => ({ ...fault, at: (times[i] ?? 0) + i }));
}
