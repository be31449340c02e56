import { type CrushBucket, type CrushType, noItem } from './crush-map.ts';
import { type CrushSearch, Descent, isOut } from './descent.ts';

/** One `choosemsr` of a rule: `count` domains of a type, or as many as replicas are asked for where it is 0. */
interface RetriedStep {
  readonly count: number;
  readonly type: CrushType;
}

/**
 * Runs all steps from the root to devices, and runs all of them again if the device is out or taken. So a replica whose
 * whole host or rack is out finds another one, even if the rule asks for several replicas in each. Replicas of two
 * domains of a step never share one. Those of one domain may end up in several if some of its devices are out.
 *
 * Source: Ceph since 19 (Squid), `crush_msr_do_rule` with rules of type `msr_firstn`; doc/dev/crush-msr.rst.
 */
export class MultiStepRetry {
  readonly #search: CrushSearch;
  readonly #descent = new Descent();
  /** `msr_descents` and `msr_collision_tries`, as the rule sets them. */
  descents = 0;
  collisionTries = 0;
  /** The steps of the current block. */
  readonly #steps: RetriedStep[] = [];
  /** Replicas that the blocks before had room for. */
  #placed = 0;
  #size = 0;
  /** For each step the items that hold the places, `noItem` where there is none yet. */
  #used: readonly Int32Array[] = [];
  #out: Int32Array = new Int32Array(0);
  #written = 0;

  constructor(search: CrushSearch) {
    this.#search = search;
  }

  reset(): void {
    this.descents = 100;
    this.collisionTries = 100;
    this.#steps.length = 0;
    this.#placed = 0;
  }

  /** Whether the block has steps of this kind. */
  get hasSteps(): boolean {
    return this.#steps.length > 0;
  }

  add(step: RetriedStep): void {
    this.#steps.push(step);
  }

  /**
   * Ends a block: appends the devices that its steps find below `root` to the `written` first ones of `out`, in the
   * order in which they are found.
   *
   * @param size - How many the rule is asked for.
   * @returns how many are written then.
   */
  emit(root: CrushBucket, size: number, out: Int32Array, written: number): number {
    const capacity = this.#steps.reduce((product, { count }) => product * (count || size), 1);
    const places = Math.min(capacity, size - this.#placed);
    this.#size = size;
    this.#used = this.#steps.map(() => new Int32Array(places).fill(noItem));
    this.#out = out;
    this.#written = written;
    for (let descent = 0; descent < this.descents && this.#written < written + places; descent++) {
      this.#fill(root, capacity, 0, places, 0, descent);
    }
    this.#placed += places;
    this.#steps.length = 0;
    return this.#written;
  }

  /**
   * Fills the open positions `from` up to `to` by the step at `depth` and those below it; returns how many it filled.
   */
  #fill(bucket: CrushBucket, capacity: number, from: number, to: number, depth: number, descent: number): number {
    const { count, type } = this.#steps[depth] ?? { count: 1, type: 0 };
    const length = capacity / (count || this.#size);
    const isLast = depth === this.#steps.length - 1;
    const unused: { readonly start: number; readonly end: number }[] = [];
    let filled = 0;
    for (let start = from, domain = 0; start < to; start += length, domain++) {
      const end = Math.min(start + length, to);
      if (!this.#used.at(-1)?.subarray(start, end).includes(noItem)) continue;
      if (!this.#find(bucket, type, depth, from, to, start, end, descent * this.#size + domain)) continue;
      const { item, bucket: below } = this.#descent;
      if (isLast) {
        if (below !== undefined || isOut(this.#search, item)) continue;
        this.#use(depth, start, end, item);
        this.#out[this.#written++] = item;
        filled++;
      } else if (below !== undefined) {
        const found = this.#fill(below, length, start, end, depth + 1, descent);
        // A bucket that yielded nothing still counts as taken until this descent is over.
        if (this.#use(depth, start, end, item) && found === 0) unused.push({ start, end });
        filled += found;
      }
    }
    for (const { start, end } of unused) this.#forget(depth, start, end);
    return filled;
  }

  /** Draws an item that no other domain of this step holds; it is in `#descent` then. */
  #find(
    bucket: CrushBucket,
    type: CrushType,
    depth: number,
    from: number,
    to: number,
    start: number,
    end: number,
    draw: number,
  ): boolean {
    const used = this.#used[depth] ?? new Int32Array(0);
    for (let tried = 0; tried < this.collisionTries; tried++) {
      let at: CrushBucket | undefined = bucket;
      while (at !== undefined) {
        const drawn = this.#descent.draw(at, this.#search, (draw << 16) + tried, type);
        at = drawn === 'above' ? this.#descent.bucket : undefined;
      }
      const holder = used.subarray(from, to).indexOf(this.#descent.item);
      if (holder < 0 || (from + holder >= start && from + holder < end)) return true;
    }
    return false;
  }

  /** False if the domain holds the item already. */
  #use(depth: number, start: number, end: number, item: number): boolean {
    const held = this.#used[depth]?.subarray(start, end);
    if (held === undefined || held.includes(item)) return false;
    held[held.indexOf(noItem)] = item;
    return true;
  }

  /** Releases the domain's last item. */
  #forget(depth: number, start: number, end: number): void {
    const held = this.#used[depth]?.subarray(start, end);
    const open = held?.indexOf(noItem) ?? -1;
    held?.fill(noItem, (open < 0 ? end - start : open) - 1);
  }
}
