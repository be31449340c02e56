import { sumSimple } from 'simple-statistics';
import type { RandomStream } from '../../host.ts';
import { FailureSource } from './failure-source.ts';
import {
  type FailureEvent,
  fatalFailures,
  layoutsOf,
  longestRepairMs,
  type Model,
  type RedundancyLayout,
  YEAR_MS,
} from './model.ts';
import { ScatteredLosses } from './scattered-losses.ts';
import { weightedDraw } from './statistics.ts';

/** Simulates years of failures and repairs, without requests. */
export class YearSimulator {
  readonly sources: readonly FailureSource[];
  readonly #model: Model;
  readonly #random: RandomStream;
  readonly #pools: readonly LossCounter[];
  readonly #scattered: ScatteredLosses | undefined;
  /** For each node, the number of failure events that destroyed it and are not repaired yet. */
  readonly #open: Int32Array;

  constructor(model: Model, random: RandomStream) {
    this.#model = model;
    this.#random = random;
    this.sources = model.hazards.map((hazard) => new FailureSource(hazard, model.nodes));
    this.#open = new Int32Array(model.nodes.length);
    this.#scattered = model.scatter && new ScatteredLosses(model.scatter, fatalFailures(model));
    this.#pools = model.scatter ? [] : layoutsOf(model).map((layout) => new LossCounter(layout, this.#open));
  }

  /** The share of the data that was lost in the last simulated year. */
  get lostShare(): number {
    return this.#scattered?.lostShare ?? sumSimple(this.#pools.map((pool) => pool.lostShare));
  }

  /** The chance that the sets which the last simulated year destroyed held any data. */
  get chanceOfData(): number {
    return this.#scattered?.chance ?? 1;
  }

  /** Simulates another year, and says whether it lost data. @param enough - See {@link simulateYear}. */
  nextYearLosesData(enough = 1): boolean {
    if (this.simulateYear([], enough) === 0) return false;
    return this.chanceOfData === 1 || this.#random.next() < this.chanceOfData;
  }

  /**
   * Simulates another year, and counts its losses. A loss is a fatal set of nodes with one failure event for each node,
   * all within one repair time.
   *
   * @param planted - Failure events in addition to the random ones, in order of time.
   * @param enough - The simulation stops at this number of losses.
   */
  simulateYear(planted: readonly FailureEvent[], enough = Number.POSITIVE_INFINITY): number {
    const { repairMs } = this.#model;
    for (const pool of this.#pools) pool.lost.clear();
    this.#scattered?.clear();
    const open = this.#open.fill(0);
    const repairs: { readonly node: number; readonly endMs: number }[] = [];
    let losses = 0;
    for (const { atMs, delayMs, nodes } of this.#drawFailures(planted)) {
      for (let done = repairs[0]; done !== undefined && done.endMs < atMs; done = repairs[0]) {
        open[done.node] = (open[done.node] ?? 0) - 1;
        repairs.shift();
      }
      if (this.#scattered && atMs >= 0) losses += this.#scattered.recordFailure(nodes, repairs);
      const endMs = atMs + repairMs + delayMs;
      for (const node of nodes) {
        repairs.splice(repairs.findLastIndex((other) => other.endMs <= endMs) + 1, 0, { node, endMs });
        open[node] = (open[node] ?? 0) + 1;
        for (const pool of this.#pools)
          if (atMs >= 0 && repairs.length >= pool.fatal) losses += pool.lossesCompletedBy(node);
        if (losses >= enough && this.chanceOfData === 1) return losses;
      }
    }
    return losses;
  }

  /**
   * Draws a year's failure events. They begin one repair time early, since a cluster may enter the year with repairs
   * open.
   */
  *#drawFailures(planted: readonly FailureEvent[]): Generator<FailureEvent> {
    const random = this.#random;
    const gapMs = YEAR_MS / sumSimple(this.sources.map(({ perYear }) => perYear));
    const waiting = [...planted];
    for (
      let atMs = random.exponential(gapMs) - longestRepairMs(this.#model);
      atMs < YEAR_MS;
      atMs += random.exponential(gapMs)
    ) {
      while (waiting[0] !== undefined && waiting[0].atMs <= atMs) yield* waiting.splice(0, 1);
      yield weightedDraw(this.sources, ({ perYear }) => perYear, random).draw(atMs, random);
    }
    yield* waiting;
  }
}

/** Counts the data losses among the replica sets of one layout. */
class LossCounter {
  readonly fatal: number;
  /** The indices of the replica sets that have lost data. */
  readonly lost = new Set<number>();
  readonly #layout: RedundancyLayout;
  readonly #open: Int32Array;
  /**
   * For each node, its replica sets as one flat array: each set's index, then its other nodes. Flat for the inner
   * loop's sake.
   */
  readonly #setsOf: number[][];
  /** Scratch space: the number of ways to choose 0, 1, … nodes of a set, with one unrepaired failure for each. */
  readonly #ways: Float64Array;

  constructor(layout: RedundancyLayout, open: Int32Array) {
    this.#layout = layout;
    this.#open = open;
    this.fatal = fatalFailures(layout);
    this.#ways = new Float64Array(this.fatal);
    this.#setsOf = Array.from(open, () => []);
    for (const [number, set] of layout.sets.entries())
      for (const node of set) {
        this.#setsOf[node]?.push(number);
        for (const other of set) if (other !== node) this.#setsOf[node]?.push(other);
      }
  }

  get lostShare(): number {
    const { share = 1, sets, parts } = this.#layout;
    if (parts) return share * sumSimple(Array.from(this.lost, (set) => parts[set] ?? 0));
    return (share * this.lost.size) / sets.length;
  }

  /** The number of data losses that a new failure of this node completes. */
  lossesCompletedBy(node: number): number {
    const width = this.#layout.sets[0]?.length ?? 0;
    const members = this.#setsOf[node] ?? [];
    const open = this.#open;
    const dataShards = width - this.fatal + 1;
    let losses = 0;
    for (let start = 0; start < members.length; start += width) {
      let alive = 0;
      for (let i = 1; i < width && alive < dataShards; i++) if (open[members[start + i] ?? 0] === 0) alive++;
      if (alive === dataShards) continue;
      this.lost.add(members[start] ?? 0);
      losses += this.#countCombinations(members, start + 1, start + width);
    }
    return losses;
  }

  /** Counts the ways to choose the other nodes of a fatal set, with one unrepaired failure for each. */
  #countCombinations(members: readonly number[], from: number, to: number): number {
    const ways = this.#ways.fill(0);
    ways[0] = 1;
    for (let at = from; at < to; at++) {
      const failures = this.#open[members[at] ?? 0] ?? 0;
      for (let size = ways.length - 1; size > 0; size--)
        ways[size] = (ways[size] ?? 0) + failures * (ways[size - 1] ?? 0);
    }
    return ways[ways.length - 1] ?? 0;
  }
}
