import { z } from 'zod';

const soft = (what: string, fallback = 1.1) =>
  z.number().min(1).default(fallback).describe(`Soft: how far ${what} may be from the mean, as a factor.`);
const hard = (what: string) =>
  z.number().min(0).default(0).describe(`Hard: most ${what} a second for each unit of a node's weight; 0: no limit.`);

/** The goals' thresholds, with Cruise Control's defaults. */
export const limits = {
  minTopicLeaders: z.int().min(0).default(0).describe('Hard: minimum leaders of each topic on a node.'),
  maxReplicasPerNode: z.int().min(1).default(10_000).describe('Hard: maximum replicas on one node.'),
  diskCapacity: z.number().gt(0).max(1).default(0.8).describe('Hard: maximum share of a disk in use.'),
  maxWrittenBytesPerS: hard('bytes written'),
  maxReadBytesPerS: hard('bytes read'),
  maxRequestsPerS: hard('requests'),
  replicaBalance: soft('the number of replicas on a node'),
  diskBalance: soft("a disk's utilisation"),
  servedBalance: soft('what a node serves in bytes written, bytes read and requests'),
  topicBalance: soft('the number of replicas of a topic on a node', 3),
  leaderBalance: soft('the number of leaders on a node'),
};

export type GoalLimits = { readonly [name in keyof typeof limits]: z.output<(typeof limits)[name]> };

/**
 * A plan aims at this share of the allowed distance from the mean, so that the next change does not trigger another
 * plan at once.
 */
const margin = 0.9;

/** Bounds around a mean of 1, for nodes that may differ from it by `factor`. */
export function around(factor: number): readonly [lower: number, upper: number] {
  const distance = (factor - 1) * margin;
  return [Math.max(0, 1 - distance), 1 + distance];
}

/** Whole numbers around a mean. */
export function countsAround(mean: number, factor: number): readonly [least: number, most: number] {
  const [lower, upper] = around(factor);
  return [Math.floor(mean * lower), Math.ceil(mean * upper)];
}
