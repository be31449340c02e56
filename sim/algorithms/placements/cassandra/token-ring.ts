const circle = 0x100000000;

/** Bounds on the share of a range that a new node takes. */
const mostTaken = 0.9;
const leastTaken = 1 - mostTaken;

/** The range from the previous token to this one. */
interface Range {
  start: number;
  length: number;
  readonly token: number;
}

interface Owner {
  readonly place: number;
  length: number;
  readonly ranges: Range[];
}

/** A token, and the index of the node that owns the range before it. */
export type OwnedToken = readonly [token: number, place: number];

/**
 * A circle of tokens. Each new node gets tokens that cut into the largest ranges of the nodes that own most, so that
 * all own about the same.
 *
 * Source: Apache Cassandra, `NoReplicationTokenAllocator.addUnit`. If nodes own equally much, Cassandra leaves the
 * order to chance; here it is that of their positions.
 */
export class TokenRing {
  /** The largest owner first. */
  readonly #owners: Owner[] = [];

  constructor(tokens: readonly OwnedToken[]) {
    const sorted = [...tokens].sort(([a], [b]) => a - b);
    const owners = new Map<number, Owner>();
    let start = sorted.at(-1)?.[0] ?? 0;
    for (const [token, place] of sorted) {
      const owner = owners.get(place) ?? { place, length: 0, ranges: [] };
      owners.set(place, owner);
      give(owner, { start, length: token > start ? token - start : token - start + circle, token });
      start = token;
    }
    this.#owners.push(...[...owners.values()].sort(byLength));
  }

  /** Allocates the tokens of a new node. Existing nodes must have at least as many. */
  join(place: number, count: number): number[] {
    const { givers, target } = this.#giversTo(count);
    const joiner: Owner = { place, length: 0, ranges: [] };
    const tokens = givers.flatMap((giver, at) => {
      const cuts = Math.floor(count / givers.length) + (at < count % givers.length ? 1 : 0);
      return relieve(giver, target, cuts, joiner);
    });
    this.#owners.splice(0, givers.length);
    for (const owner of [...givers, joiner]) this.#enter(owner);
    return tokens;
  }

  /** The largest owners that exceed the mean of themselves and the new node, and that mean. */
  #giversTo(count: number): { readonly givers: readonly Owner[]; readonly target: number } {
    let target = 0;
    let sum = 0;
    let givers = 0;
    for (const { length } of this.#owners.slice(0, count)) {
      sum += length;
      const average = sum / (givers + 2);
      if (length <= average) break;
      givers++;
      target = average;
    }
    return { givers: this.#owners.slice(0, givers), target };
  }

  #enter(owner: Owner): void {
    let low = 0;
    let high = this.#owners.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const other = this.#owners[middle];
      if (other !== undefined && byLength(other, owner) < 0) low = middle + 1;
      else high = middle;
    }
    this.#owners.splice(low, 0, owner);
  }
}

function byLength(a: Owner, b: Owner): number {
  return b.length - a.length || a.place - b.place;
}

function give(owner: Owner, range: Range): void {
  owner.length += range.length;
  owner.ranges.push(range);
}

/**
 * Cuts the largest ranges of a node that should own `target`, and gives away the first part of each. Returns the tokens
 * at the ends of those parts.
 */
function relieve(giver: Owner, target: number, cuts: number, joiner: Owner): number[] {
  giver.ranges.sort((a, b) => b.length - a.length || a.token - b.token);
  const largest = giver.ranges.slice(0, cuts);
  const among = largest.reduce((sum, { length }) => sum + length, 0);
  const excess = giver.length - target;
  const share = excess < among ? Math.min(mostTaken, Math.max(leastTaken, excess / among)) : mostTaken;
  return largest.map((range) => {
    const length = Math.floor(range.length * share);
    const token = (range.start + length) % circle;
    give(joiner, { start: range.start, length, token });
    giver.length -= length;
    range.length -= length;
    range.start = token;
    return token;
  });
}
