import type { HashRing } from '../../placements/shared/hash-ring.ts';
import type { Backend, Balancer, PickRequest } from '../balancer.ts';
import { firstOf } from './eligible.ts';
import { HashedTable } from './hashed-table.ts';

/** The ring of a table, made from that of the previous table if there is one. */
type RingOf = (backends: readonly Backend[], before?: HashRing<Backend>) => HashRing<Backend>;

/**
 * Plain consistent hashing: the owner of the first point at or after the key's whose backend is eligible. Rings differ in their
 * points and in where they put a key. A backend whose weight is too small for a point is picked only if no other is left.
 */
export class RingBalancer implements Balancer {
  readonly #ringOf: RingOf;
  readonly #pointOf: (request: PickRequest) => number;
  readonly #table = new HashedTable();
  #ring: HashRing<Backend> | undefined;

  /** @param pointOf - 32 bits, signed: larger numbers would be allocated. */
  constructor(ringOf: RingOf, pointOf: (request: PickRequest) => number) {
    this.#ringOf = ringOf;
    this.#pointOf = pointOf;
  }

  update(backends: readonly Backend[]): void {
    this.#table.update(backends, (inOrder) => {
      this.#ring = this.#ringOf(inOrder, this.#ring);
      return this.#ring.owners;
    });
  }

  pick(eligible: readonly Backend[], request: PickRequest): Backend {
    const first = firstOf(eligible);
    if (eligible.length === 1) return first;
    const position = this.#ring?.successor(this.#pointOf(request)) ?? 0;
    return this.#table.at(this.#table.next(position, eligible)) ?? first;
  }

  onDone(): void {
    // The ring knows nothing of load.
  }
}
