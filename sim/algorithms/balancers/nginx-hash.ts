import { z } from 'zod';
import { CRC32_START, crc32Byte, crc32Final, crc32Text } from '../hashes/crc32.ts';
import type { AttemptOutcome, Backend, Balancer, BalancerDefinition, PickRequest } from './balancer.ts';
import { EligibleMarks, firstOf, wholeWeights } from './shared/eligible.ts';
import { maxFailsOption, SmoothWeights } from './shared/smooth-weights.ts';

/** The options of nginx's two hashing balancers for keys whose backend is not eligible. */
export function nginxOptions(tries: string) {
  return {
    maxTries: z
      .int()
      .min(0)
      .max(1_000_000)
      .default(20)
      .describe(`${tries} before smooth weighted round robin takes over.`),
    maxFails: maxFailsOption.describe(
      'In the fallback to round robin, a failure lowers the effective weight by weight / maxFails; 0: ' +
        'failures cost nothing.',
    ),
  };
}

const options = z.strictObject(nginxOptions('How many backends that are not eligible are passed over'));

/**
 * Bits 16 to 30 of the key's CRC-32, modulo the total weight, counted down along the table. Where that backend is not
 * eligible, the key is hashed again with the attempt number as prefix, and the hashes add up; after `maxTries` of them,
 * and for an empty key, the eligible take turns.
 */
class NginxHash implements Balancer {
  readonly #maxTries: number;
  readonly #marks = new EligibleMarks();
  readonly #turns: SmoothWeights;
  /** The backends, in the order of their places. */
  #backends: readonly Backend[] = [];
  /** Sum of the weights of the table up to and including each place. */
  #ends = new Float64Array(0);

  constructor(maxTries: number, maxFails: number) {
    this.#maxTries = maxTries;
    this.#turns = new SmoothWeights(maxFails);
  }

  update(backends: readonly Backend[]): void {
    this.#turns.update(backends);
    this.#marks.resize(backends.length);
    this.#backends = [...backends].sort((a, b) => a.index - b.index);
    let end = 0;
    this.#ends = Float64Array.from(wholeWeights(this.#backends), (weight) => (end += weight));
  }

  pick(eligible: readonly Backend[], request: PickRequest): Backend {
    const first = firstOf(eligible);
    if (eligible.length === 1) return first;
    this.#marks.mark(eligible);
    const { key } = request;
    const total = this.#ends[this.#ends.length - 1] ?? 1;
    let hash = 0;
    for (let tries = 0; key !== '' && tries <= this.#maxTries; tries++) {
      hash += tryHash(key, tries);
      const place = this.#placeOf(hash % total);
      if (this.#marks.has(place)) return this.#backends[place] ?? first;
    }
    return this.#turns.step(eligible);
  }

  onDone(backend: Backend, outcome: AttemptOutcome): void {
    this.#turns.onDone(backend, outcome);
  }

  /** The first place whose weights and all before it sum up to more than `at`. */
  #placeOf(at: number): number {
    let low = 0;
    let high = this.#ends.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#ends[middle] ?? 0) > at) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

/** CRC-32 of the decimal number of the try, which the first one lacks, and the key; as in Cache::Memcached. */
function tryHash(key: string, tries: number): number {
  let register = CRC32_START;
  for (let digits = tries, scale = scaleOf(tries); scale > 0; scale = Math.floor(scale / 10)) {
    register = crc32Byte(register, 48 + Math.floor(digits / scale));
    digits %= scale;
  }
  return (crc32Final(crc32Text(register, key)) >>> 16) & 0x7fff;
}

/** The place value of the first digit; 0 has no digits here. */
function scaleOf(tries: number): number {
  if (tries === 0) return 0;
  let scale = 1;
  while (tries >= scale * 10) scale *= 10;
  return scale;
}

export const nginxHash: BalancerDefinition<z.infer<typeof options>> = {
  name: 'nginx-hash',
  summary: 'Hash modulo the total weight; a key whose backend can’t answer is hashed again, up to 20 times.',
  source: 'nginx, ngx_http_upstream_hash_module.c, directive `hash`; bit-exact for whole weights.',
  complexity: 'Pick O(tries × log backends), maxTries tries at most; memory O(backends).',
  weakness:
    'A change of the table moves nearly every key; only 32,768 hashes; with few of many backends eligible most picks end in round robin.',
  options,
  create: (_context, chosen) => new NginxHash(chosen.maxTries, chosen.maxFails),
};
