import {
  type CrushBucket,
  type CrushKnob,
  type CrushReweight,
  type CrushRule,
  type CrushTunables,
  tunableProfiles,
} from './crush-map.ts';
import { CrushSearch } from './descent.ts';
import { Firstn } from './firstn.ts';
import { Indep } from './indep.ts';
import { MultiStepRetry } from './multi-step-retry.ts';

/**
 * Runs rules over trees of straw and straw2 buckets, bit-exact with `crushtool`. Left out: uniform, list and tree.
 *
 * Source: Ceph, `crush_do_rule`; S. Weil et al., "CRUSH: controlled, scalable, decentralized placement of replicated
 * data" (SC 2006).
 */
export class CrushMapper {
  readonly #tunables: CrushTunables;
  /** All buckets by id, for rule steps that start from the previous step's buckets. */
  readonly #buckets = new Map<number, CrushBucket>();
  readonly #search = new CrushSearch();
  readonly #firstn = new Firstn(this.#search);
  readonly #indep = new Indep(this.#search);
  readonly #retry = new MultiStepRetry(this.#search);
  /** The number of tries to choose a leaf that the rule sets; 0 if it sets none. */
  #leafTries = 0;
  #taken: Int32Array;
  #chosen: Int32Array;
  #leaves: Int32Array;

  /**
   * @param roots - Buckets that rules take.
   * @param most - Largest result that will be asked for.
   */
  constructor(roots: readonly CrushBucket[], most: number, tunables: CrushTunables = tunableProfiles.jewel) {
    this.#tunables = tunables;
    this.#taken = new Int32Array(most);
    this.#chosen = new Int32Array(most);
    this.#leaves = new Int32Array(most);
    for (const root of roots) this.#enter(root);
  }

  /** From the first grant on, `map` throws `OutOfTries` when all are used. A map may ask for billions an input. */
  grantTries(tries: number): void {
    this.#search.triesLeft = (this.#search.triesLeft ?? 0) + tries;
  }

  #enter(bucket: CrushBucket): void {
    this.#buckets.set(bucket.id, bucket);
    for (const child of bucket.children) if (child !== undefined) this.#enter(child);
  }

  /**
   * Runs a rule for input `x` and writes its devices to the start of `result`.
   *
   * @param size - How many are asked for; at most the `most` of the constructor and the length of `result`.
   * @returns how many were written; with firstn that may be fewer than `size`, with indep holes are `noItem`.
   */
  map(rule: CrushRule, x: number, size: number, result: Int32Array, reweight?: CrushReweight): number {
    let taken = 0;
    let written = 0;
    this.#reset();
    this.#search.x = x;
    this.#search.reweight = reweight;
    for (const step of rule) {
      switch (step.op) {
        case 'take':
          this.#taken[0] = step.bucket.id;
          taken = 1;
          break;
        case 'choosemsr':
          this.#retry.add(step);
          break;
        case 'emit':
          written = this.#emit(taken, size, result, written);
          taken = 0;
          break;
        case 'choose':
        case 'chooseleaf': {
          const firstnLeafTries = this.#tunables.chooseleafDescendOnce ? 1 : this.#search.tries;
          this.#search.leafTries = this.#leafTries || (step.mode === 'indep' ? 1 : firstnLeafTries);
          const count = step.count > 0 ? step.count : size + step.count;
          taken = count > 0 ? this.#choose(step.mode, step.op === 'chooseleaf', step.type, count, taken, size) : 0;
          break;
        }
        default:
          this.#set(step.op, step.value);
      }
    }
    return written;
  }

  /** Appends what is taken to the result, or what `choosemsr` finds below it; returns how many are written then. */
  #emit(taken: number, size: number, result: Int32Array, before: number): number {
    const root = this.#retry.hasSteps ? this.#buckets.get(this.#taken[0] ?? 0) : undefined;
    if (root !== undefined) return this.#retry.emit(root, size, result, before);
    let written = before;
    for (let at = 0; at < taken && written < size; at++) result[written++] = this.#taken[at] ?? 0;
    return written;
  }

  /** Returns to the tunables, as at the start of each rule. */
  #reset(): void {
    const search = this.#search;
    const tunables = this.#tunables;
    // Ceph's tunable historically excludes the first try.
    search.tries = tunables.chooseTotalTries + 1;
    search.localTries = tunables.chooseLocalTries;
    search.fallbackTries = tunables.chooseLocalFallbackTries;
    search.varyR = tunables.chooseleafVaryR;
    search.stable = tunables.chooseleafStable;
    this.#leafTries = 0;
    this.#retry.reset();
  }

  #set(knob: CrushKnob, value: number): void {
    const search = this.#search;
    // For these two, 0 keeps the current value.
    if (knob === 'set_choose_tries') search.tries = value || search.tries;
    else if (knob === 'set_chooseleaf_tries') this.#leafTries = value || this.#leafTries;
    else if (knob === 'set_choose_local_tries') search.localTries = value;
    else if (knob === 'set_choose_local_fallback_tries') search.fallbackTries = value;
    else if (knob === 'set_chooseleaf_vary_r') search.varyR = value;
    else if (knob === 'set_chooseleaf_stable') search.stable = value > 0;
    else if (knob === 'set_msr_descents') this.#retry.descents = value;
    else this.#retry.collisionTries = value;
  }

  /** Replaces the working set with the items chosen below it; returns its new size. */
  #choose(
    mode: 'firstn' | 'indep',
    toLeaves: boolean,
    type: number,
    count: number,
    taken: number,
    size: number,
  ): number {
    const leaves = toLeaves ? this.#leaves : undefined;
    let chosen = 0;
    for (let at = 0; at < taken; at++) {
      const bucket = this.#buckets.get(this.#taken[at] ?? 0);
      if (bucket === undefined) continue;
      const space = size - chosen;
      if (mode === 'firstn') {
        chosen += this.#firstn.choose(bucket, type, count, this.#chosen, leaves, chosen, space);
      } else {
        const places = Math.min(count, space);
        this.#indep.choose(bucket, type, places, count, this.#chosen, leaves, chosen);
        chosen += places;
      }
    }
    const before = this.#taken;
    this.#taken = toLeaves ? this.#leaves : this.#chosen;
    if (toLeaves) this.#leaves = before;
    else this.#chosen = before;
    return chosen;
  }
}
