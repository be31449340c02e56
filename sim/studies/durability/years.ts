import { sumSimple } from 'simple-statistics';
import type { RandomStream } from '../../host.ts';
import { type Model, type Strike, YEAR_MS } from './model.ts';
import { weightedDraw } from './statistics.ts';
import { StrikeSource } from './strike-source.ts';

/** Simulates years of failures and repairs, without requests. */
export class Years {
  readonly sources: readonly StrikeSource[];
  readonly #model: Model;
  readonly #random: RandomStream;
  /** For each node, its sets end to end, each with that node first: one array, because this is the inner loop. */
  readonly #setsOf: number[][];
  /** For each node, the strikes that destroyed it within the last repair time. */
  readonly #open: Int32Array;

  constructor(model: Model, random: RandomStream) {
    this.#model = model;
    this.#random = random;
    this.sources = model.hazards.map((hazard) => new StrikeSource(hazard, model.nodes));
    this.#open = new Int32Array(model.nodes.length);
    this.#setsOf = model.nodes.map(() => []);
    for (const set of model.sets)
      for (const node of set) {
        this.#setsOf[node]?.push(node);
        for (const other of set) if (other !== node) this.#setsOf[node]?.push(other);
      }
  }

  /** Whether a new year loses data. */
  loses(): boolean {
    return this.losses([], 1) > 0;
  }

  /**
   * The losses in a new year. A loss is a replica set with one strike for each of its nodes, all within one repair time.
   *
   * @param planted - Strikes in addition to the random ones, in order of time.
   * @param enough - The year ends at this count.
   */
  losses(planted: readonly Strike[], enough = Number.POSITIVE_INFINITY): number {
    const { repairMs, sets } = this.#model;
    const replicas = sets[0]?.length ?? 0;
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
        if (atMs >= 0 && repairs.length >= replicas) losses += this.#completedBy(node, replicas);
        if (losses >= enough) return losses;
      }
    }
    return losses;
  }

  #completedBy(node: number, replicas: number): number {
    const members = this.#setsOf[node] ?? [];
    const open = this.#open;
    let losses = 0;
    for (let start = 0; start < members.length; start += replicas) {
      let ways = 1;
      for (let i = 1; i < replicas && ways > 0; i++) ways *= open[members[start + i] ?? 0] ?? 0;
      losses += ways;
    }
    return losses;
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
