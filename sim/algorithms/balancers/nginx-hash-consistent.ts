import { z } from 'zod';
import { CRC32_START, crc32Byte, crc32Final, crc32OfText, crc32Text } from '../hashes/crc32.ts';
import { HashRing } from '../placements/shared/hash-ring.ts';
import type { AttemptOutcome, Backend, Balancer, BalancerDefinition, PickRequest } from './balancer.ts';
import { nginxOptions } from './nginx-hash.ts';
import { firstOf, wholeWeights } from './shared/eligible.ts';
import { HashedTable } from './shared/hashed-table.ts';
import { SmoothWeights } from './shared/smooth-weights.ts';

const options = z.strictObject({
  ...nginxOptions('Points of backends that are not eligible that are passed over'),
  servers: z
    .record(z.string(), z.string())
    .optional()
    .describe('The name of each data node in nginx’s `server` lines, which decides its points; by default its id.'),
});

export type NginxHashConsistentOptions = z.infer<typeof options>;

const POINTS_PER_WEIGHT = 160;
/**
 * Fractional weights are scaled so that the largest is this: a resolution of 1/16, without a ring of millions of
 * points.
 */
const MAX_WEIGHT = 16;

/**
 * The points of one server: CRC-32 of host, NUL, port and the point before, in order. An id without a port has an empty
 * one.
 */
function nginxPoints(id: string, length: number): readonly number[] {
  const [, host = id, port = ''] = /^(.*):(\d*)$/.exec(id) ?? [];
  const base = crc32Text(crc32Byte(crc32Text(CRC32_START, host), 0), port);
  let previous = 0;
  return Array.from({ length }, () => {
    let register = base;
    for (let shift = 0; shift < 32; shift += 8) register = crc32Byte(register, previous >>> shift);
    previous = crc32Final(register);
    return previous;
  });
}

/**
 * The ring of a table. Of equal points the first one in nginx's order of sorting is kept; here, the one of the lesser
 * id.
 */
export function nginxRing(
  backends: readonly Backend[],
  before?: HashRing<Backend>,
  servers: NginxHashConsistentOptions['servers'] = {},
): HashRing<Backend> {
  const weights = wholeWeights(backends, MAX_WEIGHT);
  const pointsOf = ({ id }: Backend, length: number) => nginxPoints(servers[id] ?? id, length);
  return new HashRing(backends, ({ index }) => (weights[index] ?? 1) * POINTS_PER_WEIGHT, pointsOf, before);
}

/**
 * The owner of the first point at or after the key's CRC-32 whose backend is eligible. After `maxTries` points of
 * others, and for an empty key, the eligible backends take turns.
 */
class NginxHashConsistent implements Balancer {
  readonly #maxTries: number;
  readonly #servers: NginxHashConsistentOptions['servers'];
  readonly #turns: SmoothWeights;
  readonly #table = new HashedTable();
  #ring: HashRing<Backend> | undefined;
  /** Reused to give the found backend a round-robin turn. */
  readonly #found: Backend[] = [];

  constructor({ maxTries, maxFails, servers }: NginxHashConsistentOptions) {
    this.#servers = servers;
    this.#maxTries = maxTries;
    this.#turns = new SmoothWeights(maxFails);
  }

  update(backends: readonly Backend[]): void {
    this.#turns.update(backends);
    this.#table.update(backends, (inOrder) => {
      this.#ring = nginxRing(inOrder, this.#ring, this.#servers);
      return this.#ring.owners;
    });
  }

  pick(eligible: readonly Backend[], request: PickRequest): Backend {
    const first = firstOf(eligible);
    if (eligible.length === 1) return first;
    if (this.#ring === undefined || request.key === '') return this.#turns.step(eligible);
    const start = this.#ring.successor(crc32OfText(request.key));
    const position = this.#table.next(start, eligible);
    const passed = position < start ? position + this.#ring.size - start : position - start;
    if (passed > this.#maxTries) return this.#turns.step(eligible);
    this.#found[0] = this.#table.at(position) ?? first;
    return this.#turns.step(this.#found);
  }

  onDone(backend: Backend, outcome: AttemptOutcome): void {
    this.#turns.onDone(backend, outcome);
  }
}

export const nginxHashConsistent: BalancerDefinition<NginxHashConsistentOptions> = {
  name: 'nginx-hash-consistent',
  summary: 'Consistent hashing as nginx does it: 160 points a unit of weight, each the CRC-32 of the one before.',
  source: 'nginx, ngx_http_upstream_hash_module.c, directive `hash … consistent`; bit-exact for whole weights.',
  complexity:
    'Pick O(eligible × √points), or O(backends / eligible) where that is less; memory O(160 × total weight); update O(p) for p points.',
  weakness:
    'Blind to load; CRC-32 is linear, so keys and points that differ little form patterns; with few of many backends eligible many picks end in round robin.',
  options,
  create: (_context, chosen) => new NginxHashConsistent(chosen),
};
