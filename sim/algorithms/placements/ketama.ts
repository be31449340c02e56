import { z } from 'zod';
import { utf8 } from '../hashes/hash.ts';
import { md5 } from '../hashes/md5.ts';
import type { PlacementDefinition, PlacementNode } from './placement.ts';
import { HashRing } from './shared/hash-ring.ts';
import { placementByRing } from './shared/owner-stream.ts';

const pointsPerDigest = 4;
const digest = new Uint32Array(pointsPerDigest);

function digestOf(text: string): void {
  const { bytes, length } = utf8(text);
  md5(bytes, length, digest);
}

export interface KetamaCluster {
  readonly nodes: number;
  readonly totalWeight: number;
  /** Points of a node of mean weight, four a digest. */
  readonly virtualNodes: number;
}

/**
 * How many points a node has in libketama's continuum, four a digest: computed with its single-precision steps, without
 * which some weights get one digest more or fewer.
 */
export function ketamaPointCount(weight: number, { nodes, totalWeight, virtualNodes }: KetamaCluster): number {
  const share = Math.fround(Math.fround(weight) / Math.fround(totalWeight));
  return pointsPerDigest * Math.floor(Math.fround(share * (virtualNodes / pointsPerDigest) * nodes));
}

/**
 * The points of one node in libketama's continuum: four of each MD5 digest of `<id>-<k>`.
 *
 * Source: R. Jones, libketama, `ketama.c` (2007).
 */
export function ketamaPoints({ id }: Pick<PlacementNode, 'id'>, count: number): Uint32Array {
  const points = new Uint32Array(count);
  for (let at = 0; at < count; at += pointsPerDigest) {
    digestOf(`${id}-${at / pointsPerDigest}`);
    points.set(digest, at);
  }
  return points;
}

/** The point of a key in libketama's continuum: the first word of its MD5 digest. */
export function ketamaPoint(key: string): number {
  digestOf(key);
  return digest[0] ?? 0;
}

/** libketama's continuum, for the placement and the balancer. */
export function ketamaRing<Owner extends Pick<PlacementNode, 'id' | 'weight'>>(
  nodes: readonly Owner[],
  virtualNodes: number,
  before?: HashRing<Owner>,
): HashRing<Owner> {
  const cluster = {
    nodes: nodes.length,
    totalWeight: nodes.reduce((sum, { weight }) => sum + weight, 0),
    virtualNodes,
  };
  return new HashRing(nodes, ({ weight }) => ketamaPointCount(weight, cluster), ketamaPoints, before);
}

const options = z.strictObject({
  virtualNodes: z
    .int()
    .min(4)
    .max(10_000)
    .multipleOf(4)
    .default(160)
    .describe('Points on the ring of a node of mean weight, a multiple of four.'),
});

export const ketama: PlacementDefinition<z.infer<typeof options>> = {
  name: 'ketama',
  summary: 'The ring of libketama, point by point: what memcached’s clients agree on.',
  source: 'R. Jones, libketama (2007); a partition’s key is its number in decimal.',
  complexity: 'Lookup O(replicas) expected after one MD5; memory O(p), build O(p) for p = nodes × virtualNodes.',
  weakness:
    'As the ring; points are a share of all weight, so that a join of another weight takes or gives a few points of all, and a node of too little weight has none.',
  weightDisruption: 2.5,
  options,
  create: (nodes, { virtualNodes }) =>
    placementByRing(nodes, ketamaRing(nodes, virtualNodes), (partition) => ketamaPoint(String(partition))),
};
