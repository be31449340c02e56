import type { TimeBuckets } from './buckets.ts';
import { type CacheHitCounts, cacheFigures } from './cache-figures.ts';
import { figuresOfNamedLoad } from './figures.ts';
import type { ClientHarmTracker } from './harm/client-harm.ts';
import { ClientOperationStats, type EndedOperation } from './operations.ts';
import { type Figure, figuresWhere } from './schema.ts';

/** An operation of a named load that has ended. */
export type EndedKeyedOperation = EndedOperation & { readonly key: string };

/** Names and labels of all figures of a run with these loads, for objectives and policies. */
export function allFigureLabels(loads: readonly string[]): ReadonlyMap<string, string> {
  const perLoad = figuresWhere(({ isPerLoad }) => isPerLoad);
  const ofLoads = loads.flatMap((load) =>
    perLoad.map(([name, { label }]) => [`${load}.${name}`, `${label} (${load})`] as const),
  );
  return new Map([
    ...figuresWhere(({ needs }) => needs !== 'comparison').map(([name, { label }]) => [name, label] as const),
    ...ofLoads,
  ]);
}

/** Computes figures for each named load of a scenario, which show whether one load suffers from another. */
export class PerLoadStatsRecorder {
  readonly #operations = new Map<string, ClientOperationStats>();
  /** The block reads and cache hits of each load; empty without read caches. */
  readonly #cacheReads = new Map<string, CacheHitCounts>();
  /**
   * Block reads by key that are not yet attributed to a load. Data nodes do not know a read's load, so the next get of
   * that key to finish claims them.
   */
  readonly #unclaimedReads = new Map<string, CacheHitCounts>();
  readonly #warmupMs: number;
  readonly #endMs: number;

  constructor(
    names: readonly string[],
    buckets: TimeBuckets,
    { warmupMs, durationMs }: { readonly warmupMs: number; readonly durationMs: number },
    hasCaches = false,
  ) {
    for (const name of names) this.#operations.set(name, new ClientOperationStats(buckets));
    if (hasCaches) for (const name of names) this.#cacheReads.set(name, noReads());
    this.#warmupMs = warmupMs;
    this.#endMs = durationMs;
  }

  /** Counts a block of this key that a data node has read for a client. */
  onBlockRead(key: string, isCached: boolean, nowMs: number): void {
    if (this.#cacheReads.size === 0 || nowMs < this.#warmupMs) return;
    const reads = this.#unclaimedReads.get(key) ?? noReads();
    reads.all++;
    if (isCached) reads.cached++;
    this.#unclaimedReads.set(key, reads);
  }

  /** Counts a finished operation towards its load. */
  record(load: string, ended: EndedKeyedOperation, nowMs: number): void {
    if (ended.op === 'get') this.#claimReads(load, ended.key);
    const calledMs = nowMs - ended.latencyMs;
    if (calledMs < this.#endMs) this.#operations.get(load)?.record(ended, calledMs >= this.#warmupMs, false);
  }

  /** @param open - Operations that were never answered, by load: they count as unknown. */
  finish(open: ReadonlyMap<string, number>, harm: ClientHarmTracker): Record<string, Figure> {
    const figures: Record<string, Figure> = {};
    for (const [load, operations] of this.#operations) {
      const stillOpen = open.get(load) ?? 0;
      operations.addUnanswered({ clientEnded: 0, stillOpen, byOp: {} });
      const run = { operations: operations.finish(), warmupMs: this.#warmupMs, durationMs: this.#endMs };
      const all = figuresOfNamedLoad({ ...run, harm: harm.figureValues(stillOpen, load) });
      const reads = this.#cacheReads.get(load);
      for (const [name, figure] of Object.entries({ ...all, ...cacheFigures(reads ? [reads] : []) }))
        figures[`${load}.${name}`] = { ...figure, label: `${figure.label} (${load})` };
    }
    return figures;
  }

  #claimReads(load: string, key: string): void {
    const total = this.#cacheReads.get(load);
    const reads = this.#unclaimedReads.get(key);
    if (total === undefined || reads === undefined) return;
    total.all += reads.all;
    total.cached += reads.cached;
    this.#unclaimedReads.delete(key);
  }
}

function noReads(): CacheHitCounts {
  return { hasCache: true, all: 0, cached: 0 };
}
