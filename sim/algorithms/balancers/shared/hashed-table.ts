import type { Backend, Balancer, PickRequest } from '../balancer.ts';
import { EligibleMarks, firstOf } from './eligible.ts';

const NOWHERE = -1;

/** Measured cost of one search, in steps of a walk. */
const WALK_STEPS = 32;

/**
 * The table of backends, laid out around a circle by hashes: as the points of a ring, or the slots of a lookup table.
 *
 * A hash maps a key to a position of the *whole* table, so keys stay where they are whichever backends are eligible.
 * The key then goes to the next eligible backend around the circle. If many are eligible, a walk soon finds one. If
 * only a few are, the search looks at their positions near the key's, so its cost does not grow with the table. Both
 * ways give the same pick.
 */
export class HashedTable {
  #backends: readonly Backend[] = [];
  /** Ids and weights that the circle was laid out for. */
  #built: readonly (readonly [string, number])[] = [];
  /** Indices of the table, around the circle. */
  #owners: Int32Array = new Int32Array(0);
  /** Positions of the first backend in ascending order, then those of the second …; empty until the first search. */
  #positions = new Int32Array(0);
  /** Offset of each backend's positions, plus the end. */
  #starts = new Int32Array(1);
  readonly #eligible = new EligibleMarks();
  /** Overwritten from the start and never emptied, since that would allocate with each pick. */
  readonly #withRoom: Backend[] = [];

  /** @param layOut - Returns the table indices around the circle. Called only if ids or weights have changed. */
  update(backends: readonly Backend[], layOut: (inOrder: readonly Backend[]) => Int32Array): void {
    this.#backends = [...backends].sort((a, b) => a.index - b.index);
    this.#eligible.resize(backends.length);
    const isSame =
      this.#built.length === backends.length &&
      this.#backends.every(({ id, weight }, i) => id === this.#built[i]?.[0] && weight === this.#built[i]?.[1]);
    if (isSame) return;
    this.#built = this.#backends.map(({ id, weight }) => [id, weight]);
    this.#owners = backends.length === 0 ? new Int32Array(0) : layOut(this.#backends);
    this.#positions = new Int32Array(0);
  }

  /** The backend at a position; undefined if it has none. */
  at(position: number): Backend | undefined {
    return this.#backends[this.#owners[position] ?? NOWHERE];
  }

  /** The first position at or after this one, clockwise, that belongs to one of `candidates`; −1 if they have none. */
  next(position: number, candidates: readonly Backend[]): number {
    // If all are candidates, so is the owner of the position.
    if (candidates.length === this.#backends.length) return position;
    if (this.#areFew(candidates)) return this.#search(position, candidates, 0);
    const owners = this.#owners;
    this.#eligible.mark(candidates);
    for (let at = position; at < owners.length; at++) if (this.#eligible.has(owners[at] ?? 0)) return at;
    for (let at = 0; at < position; at++) if (this.#eligible.has(owners[at] ?? 0)) return at;
    return NOWHERE;
  }

  /**
   * The last position before this one that belongs to one of `candidates`, going back around the circle; −1 if they
   * have none.
   */
  previous(position: number, candidates: readonly Backend[]): number {
    if (this.#areFew(candidates)) return this.#search(position, candidates, 1);
    const owners = this.#owners;
    this.#eligible.mark(candidates);
    for (let at = position - 1; at >= 0; at--) if (this.#eligible.has(owners[at] ?? 0)) return at;
    for (let at = owners.length - 1; at >= position; at--) if (this.#eligible.has(owners[at] ?? 0)) return at;
    return NOWHERE;
  }

  /** Like {@link next}, among those with room. While the first one has room, no other is examined. */
  nextWithRoom(position: number, candidates: readonly Backend[], hasRoom: (backend: Backend) => boolean): number {
    const nearest = this.next(position, candidates);
    const owner = this.at(nearest);
    if (owner === undefined || hasRoom(owner)) return nearest;
    let count = 0;
    for (const backend of candidates) if (hasRoom(backend)) this.#withRoom[count++] = backend;
    this.#withRoom.length = count;
    return this.next(nearest, this.#withRoom);
  }

  /** Whether a search is cheaper than a walk past the positions of all other backends. */
  #areFew({ length }: readonly Backend[]): boolean {
    return WALK_STEPS * length * length < this.#backends.length;
  }

  /** The nearest position at or after this one, or, `back` by 1, before it. */
  #search(position: number, candidates: readonly Backend[], back: 0 | 1): number {
    const size = this.#owners.length;
    if (this.#positions.length < size) this.#sortByOwner();
    let nearest = NOWHERE;
    let least = size;
    for (const { index } of candidates) {
      const start = this.#starts[index] ?? 0;
      const end = this.#starts[index + 1] ?? start;
      if (start === end) continue;
      let at = this.#firstFrom(position, start, end) - back;
      if (at === end) at = start;
      else if (at < start) at = end - 1;
      const own = this.#positions[at] ?? 0;
      const ahead = back === 0 ? own - position : position - 1 - own;
      const distance = ahead < 0 ? ahead + size : ahead;
      if (distance >= least) continue;
      nearest = own;
      least = distance;
    }
    return nearest;
  }

  /** Finds the first sorted position not before `position`, starting from an interpolated guess. */
  #firstFrom(position: number, start: number, end: number): number {
    const positions = this.#positions;
    let at = start + Math.floor(((end - start) * position) / positions.length);
    while (at > start && (positions[at - 1] ?? 0) >= position) at--;
    while (at < end && (positions[at] ?? 0) < position) at++;
    return at;
  }

  /** A counting sort: positions stay in ascending order. */
  #sortByOwner(): void {
    const owners = this.#owners;
    const backends = this.#backends.length;
    const starts = new Int32Array(backends + 2);
    for (let at = 0; at < owners.length; at++) {
      const place = owners[at] ?? 0;
      starts[place + 2] = (starts[place + 2] ?? 0) + 1;
    }
    for (let place = 2; place < starts.length; place++) starts[place] = (starts[place] ?? 0) + (starts[place - 1] ?? 0);
    const positions = new Int32Array(owners.length);
    for (let position = 0; position < owners.length; position++) {
      const place = owners[position] ?? 0;
      const at = starts[place + 1] ?? 0;
      positions[at] = position;
      starts[place + 1] = at + 1;
    }
    this.#starts = starts;
    this.#positions = positions;
  }
}

/**
 * A balancer that hashes keys onto a ring or a lookup table.
 *
 * @param layOut - Builds it for the backends in table order, and may reuse the previous one.
 * @param choose - Returns undefined if no eligible backend has a position; the first one is picked then.
 */
export function hashBalancer<Circle extends { readonly owners: Int32Array }>(
  layOut: (backends: readonly Backend[], before?: Circle) => Circle,
  choose: (
    circle: Circle,
    table: HashedTable,
    eligible: readonly Backend[],
    request: PickRequest,
  ) => Backend | undefined,
): Balancer {
  const table = new HashedTable();
  let circle: Circle | undefined;
  return {
    update(backends) {
      table.update(backends, (inOrder) => {
        circle = layOut(inOrder, circle);
        return circle.owners;
      });
    },
    pick(eligible, request) {
      const first = firstOf(eligible);
      if (eligible.length === 1 || circle === undefined) return first;
      return choose(circle, table, eligible, request) ?? first;
    },
    onDone() {},
  };
}
