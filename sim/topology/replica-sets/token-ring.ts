import { sumOf } from '../../base/collections.ts';
import { type Holder, type ListedOwnership, type WeightedReplicaSet, withData } from './holders.ts';

/** Cassandra's ring: a replica set for each token range, in the order of the tokens, with the token's node first. */

export interface Token {
  readonly node: number;
  /** The end of its range, as a share of the ring. */
  readonly at: number;
}

const FITTING_ROUNDS = 200;
const TOLERANCE = 1e-4;
/** Many tokens need few rounds, so a large ring gets no more than this many steps. */
const MAX_FITTING_STEPS = 2_000_000;
/** Some orders of few tokens cannot give the listed ownership, and are drawn again. */
const MAX_REDRAWN_TOKENS = 300;

export function hasListedTokens(holders: readonly Holder[]): boolean {
  return holders.every(({ held, token }) => held === 0 || token !== undefined);
}

export function drawTokens({ tokens = 1 }: Holder, node: number, random: () => number): readonly Token[] {
  return Array.from({ length: tokens }, () => ({ node, at: random() }));
}

/** The listed ring, or else a random one whose ranges are stretched until the nodes own what the listing says. */
export function tokenRing({ holders, width }: ListedOwnership, random: () => number): readonly WeightedReplicaSet[] {
  if (hasListedTokens(holders)) {
    const tokens = withData(holders).map(({ node, token = 0 }) => ({ node, at: token }));
    return rangesOf(tokens, holders, width);
  }
  for (let draws = 1; ; draws++) {
    const ranges = randomRing(holders, width, random);
    if (stretch(ranges, holders, width) || draws * ranges.length >= MAX_REDRAWN_TOKENS) return ranges;
  }
}

export function randomRing(holders: readonly Holder[], width: number, random: () => number) {
  const tokens = withData(holders).flatMap((holder) => drawTokens(holder, holder.node, random));
  return rangesOf(tokens, holders, width);
}

function rangesOf(unsorted: readonly Token[], holders: readonly Holder[], width: number) {
  const tokens = unsorted.toSorted((a, b) => a.at - b.at);
  const replicasAt = replicasOn(tokens, holders, width);
  return tokens.map((_, i) => ({ nodes: replicasAt(i), share: rangeBefore(tokens, i) }));
}

export function rangeBefore(tokens: readonly Token[], position: number): number {
  return (tokens[position]?.at ?? 0) - (tokens.at(position - 1)?.at ?? 0) + Number(position === 0);
}

/**
 * `NetworkTopologyStrategy`: a range lies on the nodes of the next tokens, and takes a rack twice only as often as
 * there are too few racks.
 */
export function replicasOn(tokens: readonly Token[], holders: readonly Holder[], width: number) {
  const racks = new Set(tokens.map(({ node }) => holders[node]?.rack)).size;
  return (position: number): readonly number[] => {
    const nodes: number[] = [];
    let repeats = width - racks;
    for (let step = 0; step < tokens.length && nodes.length < width; step++) {
      const node = tokens[(position + step) % tokens.length]?.node ?? 0;
      if (nodes.includes(node)) continue;
      const isNewRack = nodes.every((other) => holders[other]?.rack !== holders[node]?.rack);
      if (isNewRack || repeats-- > 0) nodes.push(node);
    }
    return nodes;
  };
}

/** The share of all data of which each node has a copy. */
export function ownership(ranges: readonly WeightedReplicaSet[], count: number): Float64Array {
  const owned = new Float64Array(count);
  for (const { nodes, share } of ranges) for (const node of nodes) owned[node] = (owned[node] ?? 0) + share;
  return owned;
}

/** @returns whether the nodes now own what the listing says */
function stretch(
  ranges: { readonly nodes: readonly number[]; share: number }[],
  holders: readonly Holder[],
  width: number,
) {
  const partitions = sumOf(holders, ({ held }) => held) / width;
  for (let round = 0; round < Math.min(FITTING_ROUNDS, MAX_FITTING_STEPS / ranges.length); round++) {
    const factors = ownership(ranges, holders.length).map((owned, node) =>
      owned > 0 ? (holders[node]?.held ?? 0) / partitions / owned : 1,
    );
    if (factors.every((factor) => Math.abs(factor - 1) < TOLERANCE)) return true;
    for (const range of ranges) {
      let sum = 0;
      for (const node of range.nodes) sum += factors[node] ?? 1;
      range.share *= sum / width;
    }
  }
  return false;
}
