import { Bench, type Task } from 'tinybench';
import type { RandomStream } from '../../host.ts';
import { hashKey } from '../hashes/hash.ts';
import { retainedBytes } from '../placements/placement.bench.ts';
import type { Backend, Balancer, LoadFeedback, PickRequest } from './balancer.ts';
import { balancers, createBalancer } from './registry.ts';
import { seededStream } from './shared/seeded-stream.ts';

export interface BalancerBenchRow {
  readonly balancer: string;
  /** Size of the table. */
  readonly backends: number;
  /** Median time of a pick among three eligible backends. */
  readonly nsPerPickOfFew: number;
  /** Median time of a pick among all backends. */
  readonly nsPerPickOfAll: number;
  /** Garbage per pick; undefined without `--expose-gc`. */
  readonly bytesPerPick: number | undefined;
  /** Median time of the first update. */
  readonly buildMs: number;
  /** Median time of an update that adds one backend. */
  readonly resizeMs: number;
  /** Retained memory; undefined without `--expose-gc`. */
  readonly bytes: number | undefined;
}

/** Distinct requests, a power of two. */
const REQUESTS = 1024;
/** Samples are short, so that most are not preempted and the median is clean. */
export const picksPerSample = 64;
const REPLICAS = 3;
/** Table size at which garbage per pick is measured. */
const ENOUGH = 100;

/** The answer of every data node. */
const FEEDBACK: LoadFeedback = { kind: 'probe', inFlight: 4, latencyMs: 1 };

/**
 * Measures each balancer with loads of 0 to 7 requests in flight.
 *
 * @param timeMs - Time spent on each figure.
 * @param onMeasured - Called after each balancer, since all of them take minutes.
 */
export async function runBalancerBench(
  timeMs = 20,
  sizes: readonly number[] = [10, 100, 1000, 10_000],
  onMeasured: (row: BalancerBenchRow) => void = () => {},
): Promise<readonly BalancerBenchRow[]> {
  const rows: BalancerBenchRow[] = [];
  for (const backends of sizes) {
    for (const name of balancers.keys()) {
      const alike = rows.find((row) => row.balancer === name && row.backends >= ENOUGH);
      const row = await measure(name, backends, timeMs, alike?.bytesPerPick);
      rows.push(row);
      onMeasured(row);
    }
  }
  return rows;
}

/** One balancer at a time: with all of them in memory, each collection of garbage would take as long as a benchmark. */
async function measure(
  name: string,
  backends: number,
  timeMs: number,
  knownBytesPerPick: number | undefined,
): Promise<BalancerBenchRow> {
  const table = tableOf(backends);
  const larger = tableOf(backends + 1);
  const balancer = balancerOver(name, {}, table);
  const perScan = Math.max(4, Math.min(picksPerSample, (picksPerSample * 100) / backends));
  const picks = new Bench({ time: timeMs, warmupTime: timeMs / 2, iterations: 3, warmupIterations: 1, throws: true });
  picks.add('few', pickingBy(balancer, table, REPLICAS, picksPerSample));
  picks.add('all', pickingBy(balancer, table, backends, perScan));
  await picks.run();
  let isLarger = false;
  // Added only after the picks, because tinybench calls each task when it is added. One iteration: some tables take a
  // second.
  const changes = new Bench({ time: timeMs, warmup: false, iterations: 1, throws: true });
  changes.add('build', () => balancerOver(name, {}, table));
  changes.add('resize', () => {
    isLarger = !isLarger;
    balancer.update(isLarger ? larger : table);
  });
  await changes.run();
  const medianMs = (bench: Bench, task: string) => completed(bench.getTask(task)).latency.p50;
  return {
    balancer: name,
    backends,
    nsPerPickOfFew: (medianMs(picks, 'few') * 1e6) / picksPerSample,
    nsPerPickOfAll: (medianMs(picks, 'all') * 1e6) / perScan,
    // Garbage does not depend on the table's size, and measuring it in a large table is slow.
    bytesPerPick: knownBytesPerPick ?? allocated(picking(name, {}, Math.min(backends, ENOUGH), REPLICAS, REQUESTS)),
    buildMs: medianMs(changes, 'build'),
    resizeMs: medianMs(changes, 'resize'),
    bytes: retainedBytes(() => balancerOver(name, {}, table)),
  };
}

function completed(task: Task | undefined) {
  const result = task?.result;
  if (result?.state !== 'completed') throw new Error(`benchmark ${task?.name} did not complete`);
  return result;
}

function tableOf(backends: number): Backend[] {
  const random = seededStream(1);
  return Array.from({ length: backends }, (_, index) => ({
    id: `data-${index}`,
    index,
    zone: `zone-${index % 3}`,
    weight: 1,
    inFlight: random.below(8),
  }));
}

/** For each request this many of the backends, in the order of the table. */
function eligibleSets(table: readonly Backend[], size: number): (readonly Backend[])[] {
  const random = seededStream(2);
  return Array.from({ length: REQUESTS }, () => {
    if (size === table.length) return table;
    const places = new Set<number>();
    while (places.size < size) places.add(random.below(table.length));
    return [...places].sort((a, b) => a - b).flatMap((place) => table[place] ?? []);
  });
}

/** A random stream that uses only integers. V8 sometimes boxes doubles, which would count as the balancer's garbage. */
function integerStream(): RandomStream {
  let state = 1;
  const below = (bound: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) | 0;
    return (state >>> 3) % bound;
  };
  return { ...seededStream(1), below };
}

/** A balancer that knows this table, with load reports from as many backends as it may use. */
function balancerOver(name: string, options: unknown, table: readonly Backend[]): Balancer {
  const seat = { zone: 'zone-0', position: 0, zones: ['zone-0', 'zone-1', 'zone-2'] };
  const balancer = createBalancer(name, options, { random: integerStream(), nowMs: () => 0, probe: () => {}, seat });
  balancer.update(table);
  for (const backend of table.slice(0, 128)) balancer.onFeedback?.(backend, FEEDBACK);
  return balancer;
}

export function picking(
  name: string,
  options: unknown,
  backends: number,
  eligible: number,
  picks = picksPerSample,
): () => void {
  const table = tableOf(backends);
  return pickingBy(balancerOver(name, options, table), table, eligible, picks);
}

/** A batch of picks over requests and sets of replicas that are prepared beforehand. */
function pickingBy(balancer: Balancer, table: readonly Backend[], eligible: number, picks: number): () => void {
  const sets = eligibleSets(table, eligible);
  const requests = Array.from({ length: REQUESTS }, (_, i): PickRequest => {
    const key = `photos/${i}.jpg`;
    return { key, keyHash: hashKey(key) };
  });
  let at = 0;
  return () => {
    for (let i = 0; i < picks; i++) {
      at = (at + 1) & (REQUESTS - 1);
      const request = requests[at];
      if (request !== undefined) balancer.pick(sets[at] ?? table, request);
    }
  };
}

/**
 * Bytes that one of {@link REQUESTS} picks leaves on the heap: the least of several batches, since code allocates until
 * it is compiled.
 */
function allocated(batch: () => void): number | undefined {
  const collect = globalThis.gc;
  if (collect === undefined) return undefined;
  let least = Number.POSITIVE_INFINITY;
  for (let round = 0; round < 40 && least >= 1; round++) {
    for (let i = 0; i < 8; i++) batch();
    collect();
    const before = process.memoryUsage().heapUsed;
    for (let i = 0; i < 8; i++) batch();
    least = Math.min(least, (process.memoryUsage().heapUsed - before) / (8 * REQUESTS));
  }
  return least;
}
