import { z } from 'zod';
import { isObject, show } from '../../input/fields.ts';
import type { shapedMixSchema } from './mix.ts';
import type { popularityKinds } from './popularity.ts';

/** A YCSB workload over its default data: 1,000 records of ten fields of 100 bytes. */
const ycsbWorkload = (popularity: z.input<typeof popularityKinds.schema>, mix: z.input<typeof shapedMixSchema>) => ({
  keys: { count: 1_000, popularity },
  sizes: { kind: 'fixed', bytes: 1_000 },
  mix,
});

/**
 * The core workloads of the Yahoo! Cloud Serving Benchmark (Cooper et al., SoCC'10), with the constants of its property
 * files. Its `scan` is a listing of the next 1 to 100 keys, which returns their sizes but not their content.
 */
export const workloads = {
  'ycsb-a': ycsbWorkload({ kind: 'scrambled-zipf' }, { get: 0.5, put: 0.5 }),
  'ycsb-b': ycsbWorkload({ kind: 'scrambled-zipf' }, { get: 0.95, put: 0.05 }),
  'ycsb-c': ycsbWorkload({ kind: 'scrambled-zipf' }, { get: 1 }),
  'ycsb-d': ycsbWorkload({ kind: 'latest' }, { get: 0.95, insert: 0.05 }),
  'ycsb-e': ycsbWorkload({ kind: 'scrambled-zipf' }, { listNext: 0.95, insert: 0.05 }),
  'ycsb-f': ycsbWorkload({ kind: 'scrambled-zipf' }, { get: 0.5, readModifyWrite: 0.5 }),
};

export type WorkloadName = keyof typeof workloads;

/** Replaces the name of a workload by its fields. Fields beside the name override them. */
export function withWorkload(traffic: object, context: z.RefinementCtx): object {
  if (!('workload' in traffic)) return traffic;
  const { workload: name, ...own } = traffic;
  if (!isWorkload(name)) {
    const message = `found ${show(name)}; accepted: ${Object.keys(workloads).join(', ')}`;
    context.addIssue({ code: 'custom', path: ['workload'], message, input: name });
    return z.NEVER;
  }
  const { keys, ...workload } = workloads[name];
  const ownKeys = 'keys' in own ? own.keys : {};
  return { ...workload, ...own, keys: isObject(ownKeys) ? { ...keys, ...ownKeys } : ownKeys };
}

function isWorkload(name: unknown): name is WorkloadName {
  return typeof name === 'string' && Object.hasOwn(workloads, name);
}
