import { sumSimple } from 'simple-statistics';
import type { RandomStream } from '../../host.ts';
import { fatalFailures, type Model, type Strike, YEAR_MS } from './model.ts';
import { weightedDraw } from './statistics.ts';
import { StrikeSource } from './strike-source.ts';

/** Simulates years of failures and repairs, without requests. */
export class Years {
  readonly sources: readonly StrikeSource[];
  readonly #model: Model;
  readonly #random: RandomStream;
  /** For each node, its sets end to end, each as its number and its other nodes: this is the inner loop. */
  readonly #setsOf: number[][];
  /** For each node, the strikes that destroyed it within the last repair time. */
  readonly #open: Int32Array;
  /** Scratch: the ways to choose 0, 1, … nodes of a set with one open strike each. */
  readonly #ways: Float64Array;
  readonly #lost = new Set<number>();

  constructor(model: Model, random: RandomStream) {
    this.#model = model;
    this.#random = random;
    this.sources = model.hazards.map((hazard) => new StrikeSource(hazard, model.nodes));
    this.#open = new Int32Array(model.nodes.length);
    this.#ways = new Float64Array(fatalFailures(model));
    this.#setsOf = model.nodes.map(() => []);
    for (const [number, set] of model.sets.entries())
      for (const node of set) {
        this.#setsOf[node]?.push(number);
        for (const other of set) if (other !== node) this.#setsOf[node]?.push(other);
      }
  }

  /** The replica sets that lost data in the last year. */
  get lostSets(): number {
    return this.#lost.size;
  }

  /** Whether a new year loses data. */
  loses(): boolean {
    return this.losses([], 1) > 0;
  }

  /**
   * The losses in a new year. A loss is a fatal set with one strike for each of its nodes, all within one repair time.
   *
   * @param planted - Strikes in addition to the random ones, in order of time.
   * @param enough - The year ends at this count.
   */
  losses(planted: readonly Strike[], enough = Number.POSITIVE_INFINITY): number {
    const { repairMs, sets } = this.#model;
    const width = sets[0]?.length ?? 0;
    this.#lost.clear();
    const open = this.#open.fill(0);
    const repairs: { readonly node: number; readonly endMs: number }[] = [];
    let losses = 0;
    for (const { atMs, nodes } of this.#strikes(planted)) {
      for (let done = repairs[0]; done !== undefined && done.endMs < atMs; done = repairs[0]) {
        open[done.node] = (open[done.node] ?? 0) - 1;
        repairs.shift();
      }
      for (const node of nodes) {
        repairs.push({ node, endMs: atMs + repairMs });
        open[node] = (open[node] ?? 0) + 1;
        if (atMs >= 0 && repairs.length >= this.#ways.length) losses += this.#completedBy(node, width);
        if (losses >= enough) return losses;
      }
    }
    return losses;
  }

  #completedBy(node: number, width: number): number {
    const members = this.#setsOf[node] ?? [];
    const open = this.#open;
    const dataShards = width - this.#ways.length + 1;
    let losses = 0;
    for (let start = 0; start < members.length; start += width) {
      let alive = 0;
      for (let i = 1; i < width && alive < dataShards; i++) if (open[members[start + i] ?? 0] === 0) alive++;
      if (alive === dataShards) continue;
      this.#lost.add(members[start] ?? 0);
      losses += this.#waysAmong(members, start + 1, start + width);
    }
    return losses;
  }

  /** The ways to choose the other nodes of a fatal set, and one open strike of each. */
  #waysAmong(members: readonly number[], from: number, to: number): number {
    const ways = this.#ways.fill(0);
    ways[0] = 1;
    for (let at = from; at < to; at++) {
      const strikes = this.#open[members[at] ?? 0] ?? 0;
      for (let size = ways.length - 1; size > 0; size--)
        ways[size] = (ways[size] ?? 0) + strikes * (ways[size - 1] ?? 0);
    }
    return ways[ways.length - 1] ?? 0;
  }

  /** Strikes begin one repair time early: a running cluster may enter the year with repairs open. */
  *#strikes(planted: readonly Strike[]): Generator<Strike> {
    const random = this.#random;
    const gapMs = YEAR_MS / sumSimple(this.sources.map(({ perYear }) => perYear));
    const waiting = [...planted];
    for (
      let atMs = random.exponential(gapMs) - this.#model.repairMs;
      atMs < YEAR_MS;
      atMs += random.exponential(gapMs)
    ) {
      while (waiting[0] !== undefined && waiting[0].atMs <= atMs) yield* waiting.splice(0, 1);
      yield weightedDraw(this.sources, ({ perYear }) => perYear, random).draw(atMs, random);
    }
    yield* waiting;
  }
}
