import { median } from 'simple-statistics';
import { type Contestant, contests, type Finder } from '../store/testdata/finders.ts';
import type { PickRequest } from './balancers/balancer.ts';
import { hashKey } from './hashes/hash.ts';
import { benchCluster, retainedBytes } from './placements/placement.bench.ts';

export const arrivals = ['fresh', 'repeated', 'kept'] as const;
/**
 * `fresh`: keys that were never asked for. `repeated`: a thousand keys repeatedly, each time as a new string, as it
 * comes from a socket. `kept`: the same, but the caller has kept its string, or with ours the request with the key's
 * hash, as a gateway does.
 */
export type Arrival = (typeof arrivals)[number];

/** The wall-clock cost of a key lookup, in evenkeel or in an npm package. */
export interface RivalBenchRow {
  /** `ring-hash`, `npm hashring` and so on. */
  readonly name: string;
  readonly nodes: number;
  /** From the key's text to its owner: the median over interleaved rounds, of the best sample of each. */
  readonly nsPerKey: Readonly<Record<Arrival, number>>;
  /** Time relative to evenkeel's equivalent: the median of the rounds' ratios. */
  readonly timesOurs: Readonly<Record<Arrival, number>>;
  /** Processor time to build it from a list of names, up to the first answer; and to add a node, likewise. */
  readonly buildMs: number;
  readonly growMs: number;
  /** Retained memory; undefined without `--expose-gc`. */
  readonly bytes: number | undefined;
}

const KEYS = 1000;
/** Limits on the keys and the time of a sample. Samples must be short, so that most are not preempted. */
const PER_SAMPLE = 256;
const SAMPLE_NS = 50_000;
const WARM_UP_MS = 100;
/** Time spent on repeated builds and joins; long enough that the median is of compiled code. */
const CHANGES_MS = 250;
/** Consecutive samples per contestant. The best counts, since the first ones run with cold caches. */
const IN_A_ROW = 5;
/** A package that would take longer to build is left out. */
const TOO_LONG_MS = 10_000;

/**
 * Measures evenkeel against comparable npm packages with their default options. Samples are interleaved, so that noise
 * affects all alike.
 */
export function runRivalBench(rounds = 50, sizes: readonly number[] = [10, 100, 1000, 10_000]): RivalBenchRow[] {
  const rows: RivalBenchRow[] = [];
  for (const nodes of sizes) {
    for (const contest of contests) {
      const left = contest.filter(
        ({ name }) => !rows.some((row) => row.name === name && row.buildMs * (nodes / row.nodes) > TOO_LONG_MS),
      );
      rows.push(...compare(left, nodes, rounds));
    }
  }
  return rows;
}

function compare(contest: readonly Contestant[], nodes: number, rounds: number): RivalBenchRow[] {
  const members = benchCluster(nodes, 5);
  const ids = members.map(({ id }) => id);
  const builders = contest.map((one) => () => asked(one.build(ids, members)));
  const changes = builders.map((build) => changing(build, nodes));
  const finders = builders.map((build) => build());
  const samples = arrivals.map((arrival) => {
    const keys = finders.map((finder) => new Keys(arrival, sampleSize(finder, arrival)));
    const rows = finders.map((): number[] => []);
    for (let round = 0; round < rounds; round++) {
      finders.forEach((finder, i) => {
        let least = Number.POSITIVE_INFINITY;
        for (let sample = 0; sample < IN_A_ROW; sample++)
          least = Math.min(least, timed(finder, arrival, keys[i]?.next() ?? []));
        rows[i]?.push(least);
      });
    }
    return rows;
  });
  const figures = (of: (rows: readonly (readonly number[])[]) => number) => {
    const [fresh = Number.NaN, repeated = Number.NaN, kept = Number.NaN] = samples.map(of);
    return { fresh, repeated, kept };
  };
  return changes.map((change, i) => ({
    name: contest[i]?.name ?? '',
    nodes,
    nsPerKey: figures((rows) => median(rows[i] ?? [])),
    timesOurs: figures((rows) => median((rows[i] ?? []).map((ns, round) => ns / (rows[0]?.[round] ?? Number.NaN)))),
    ...change,
  }));
}

/** Forces a first lookup, since some packages build lazily. */
function asked(finder: Finder): Finder {
  finder.ownerOf('first');
  return finder;
}

/**
 * The time to build one and to add a node, while no others are in memory, since garbage collection would search their
 * memory, too.
 */
function changing(build: () => Finder, nodes: number): Pick<RivalBenchRow, 'buildMs' | 'growMs' | 'bytes'> {
  let finder: Finder | undefined;
  const buildAnother = () => {
    finder = build();
    return finder;
  };
  const bytes = retainedBytes(buildAnother);
  const buildMs = medianMs(buildAnother);
  // Growth is capped at a tenth; otherwise fast contestants would be measured at larger sizes.
  const mostJoins = Math.ceil(nodes / 10);
  let joins = 0;
  const growMs = medianMs(
    () => {
      finder?.grow(`more-${++joins}`);
      finder?.ownerOf('first');
    },
    () => {
      if (joins > 0 && joins % mostJoins === 0) buildAnother();
    },
  );
  return { buildMs, growMs, bytes };
}

function medianMs(work: () => void, prepare = () => {}): number {
  const times: number[] = [];
  const end = processorMs() + CHANGES_MS;
  do {
    prepare();
    const start = processorMs();
    work();
    times.push(processorMs() - start);
  } while (processorMs() < end);
  return median(times);
}

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** Warms up, and returns how many keys fit into a sample. */
function sampleSize(finder: Finder, arrival: Arrival): number {
  const keys = new Keys(arrival, 64);
  const samples: number[] = [];
  const end = processorMs() + WARM_UP_MS;
  while (processorMs() < end) samples.push(timed(finder, arrival, keys.next()));
  return Math.max(4, Math.min(PER_SAMPLE, Math.round(SAMPLE_NS / median(samples))));
}

/** Mean over one sample, in ns a key. */
function timed(finder: Finder, arrival: Arrival, requests: readonly PickRequest[]): number {
  const start = performance.now();
  if (arrival === 'kept' && finder.ownerOfKept !== undefined) {
    for (const request of requests) finder.ownerOfKept(request);
  } else for (const { key } of requests) finder.ownerOf(key);
  return ((performance.now() - start) * 1e6) / requests.length;
}

class Keys {
  readonly #arrival: Arrival;
  readonly #perSample: number;
  readonly #kept = Array.from({ length: KEYS }, (_, i) => requestOf(i));
  #next = 0;

  constructor(arrival: Arrival, perSample: number) {
    this.#arrival = arrival;
    this.#perSample = perSample;
  }

  next(): readonly PickRequest[] {
    return Array.from({ length: this.#perSample }, () => {
      const i = this.#next++;
      if (this.#arrival === 'fresh') return requestOf(i);
      const kept = this.#kept[i % KEYS] ?? requestOf(i);
      return this.#arrival === 'kept' ? kept : requestOf(i % KEYS);
    });
  }
}

/** The key is a fresh flat string, as if just decoded. */
function requestOf(i: number): PickRequest {
  const key = Buffer.from(`photos/2024/${i * 7919}.jpg`).toString('latin1');
  return { key, keyHash: hashKey(key) };
}
