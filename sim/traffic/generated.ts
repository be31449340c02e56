import type { RandomStream } from '../host.ts';
import { type Arrivals, arrivalKinds } from './arrivals.ts';
import type { ClosedLoop } from './closed-loop.ts';
import { Details } from './details.ts';
import { folderOf, KeySpace, NewKeys } from './keys.ts';
import type { LoadPlan } from './load-plan.ts';
import { Mix } from './mix.ts';
import { phaseKinds, type Redirect } from './phases.ts';
import { type Popularity, popularityKinds } from './popularity.ts';
import { RateCurve, type RateWalk } from './rate-curve.ts';
import type { TrafficRequest } from './request.ts';
import type { GeneratedSpec } from './schema.ts';
import { sizeKinds } from './sizes.ts';
import type { Streams, TrafficSource } from './source.ts';

/** Traffic drawn from distributions. The seed decides which keys are hot and how large each object is. */
export class GeneratedPlan implements LoadPlan {
  readonly durationMs: number;
  readonly expectedRequests: number;
  readonly keySpace: KeySpace;
  readonly #spec: GeneratedSpec;
  readonly #curve: RateCurve;
  readonly #redirects: readonly Redirect[];
  readonly #mix: Mix;
  readonly #sizes: string;

  constructor(spec: GeneratedSpec, durationMs: number, seed: number) {
    const context = { rate: spec.rate, keyCount: spec.keys.count, durationMs };
    const effects = spec.phases.map((phase) => phaseKinds.build(phase, context));
    const sizes = sizeKinds.build(spec.sizes, spec.keys.count);
    const factors = effects.map((effect) => effect.factor);
    this.#spec = spec;
    this.#sizes = sizes.describe();
    this.#curve = RateCurve.of(spec.rate, factors, durationMs);
    this.#redirects = effects.flatMap((effect) => effect.redirect ?? []);
    this.#mix = new Mix(spec.mix);
    this.durationMs = durationMs;
    this.expectedRequests = this.#curve.total;
    this.keySpace = new KeySpace(spec.keys.count, spec.keys.prefix, sizes, seed);
  }

  get keyCount(): number {
    return this.keySpace.count;
  }

  get closedLoop(): ClosedLoop | undefined {
    const { arrivals } = this.#spec;
    return arrivals.kind === 'closed-loop' ? arrivals : undefined;
  }

  source(streams: Streams): TrafficSource {
    const mix = this.#mix;
    return new GeneratedSource(
      this.#spec,
      this.#curve.walk(),
      mix,
      this.keySpace,
      this.#redirects,
      streams,
      // Creating a stream changes the run's fingerprint, even if nothing is drawn from it.
      mix.plain ? undefined : new Details(this.keySpace, this.#spec.keys.prefix, streams('traffic:details')),
    );
  }

  describe(): string {
    const { arrivals, keys, rate } = this.#spec;
    const phases = this.#spec.phases.map((phase) => phase.kind).join(', ');
    const count = grouped(this.#spec.keys.count);
    const pace =
      arrivals.kind === 'closed-loop'
        ? `a closed loop of ${arrivals.users} users, who think for ${arrivals.thinkTime} ms on average after each answer`
        : `${rate} requests/s, ${arrivalKinds.build(arrivals, rate / 1000).describe()}`;
    return (
      `${pace}; ` +
      `${count} keys, ${popularityKinds.build(keys.popularity, keys.count).describe()}${keys.drift ? ', drifting' : ''}; ` +
      `${this.#sizes}; ${this.#mix.describe()}${phases ? `; ${phases}` : ''}`
    );
  }
}

class GeneratedSource implements TrafficSource {
  readonly #walk: RateWalk;
  readonly #arrivals: Arrivals;
  readonly #popularity: Popularity;
  readonly #mix: Mix;
  readonly #keys: KeySpace;
  readonly #newKeys: NewKeys;
  readonly #redirects: readonly Redirect[];
  readonly #driftMs: number | undefined;
  readonly #clients: number;
  readonly #details: Details | undefined;
  readonly #arrivalStream: RandomStream;
  readonly #keyStream: RandomStream;
  readonly #redirectStream: RandomStream;
  readonly #mixStream: RandomStream;
  readonly #clientStream: RandomStream;
  readonly #request: TrafficRequest = { atMs: 0, op: 'get', key: '', sizeBytes: 0, client: 0 };
  #expected = 0;

  constructor(
    spec: GeneratedSpec,
    walk: RateWalk,
    mix: Mix,
    keys: KeySpace,
    redirects: readonly Redirect[],
    streams: Streams,
    details: Details | undefined,
  ) {
    this.#walk = walk;
    this.#arrivals = arrivalKinds.build(spec.arrivals, spec.rate / 1000);
    this.#popularity = popularityKinds.build(spec.keys.popularity, keys.count);
    this.#mix = mix;
    this.#keys = keys;
    this.#newKeys = new NewKeys(keys.count);
    this.#redirects = redirects;
    this.#driftMs = spec.keys.drift;
    this.#clients = spec.clients;
    this.#details = details;
    this.#arrivalStream = streams('traffic:arrivals');
    this.#keyStream = streams('traffic:keys');
    this.#redirectStream = streams('traffic:hot-keys');
    this.#mixStream = streams('traffic:mix');
    this.#clientStream = streams('traffic:clients');
  }

  next(nowMs?: number): TrafficRequest | undefined {
    const atMs = nowMs ?? this.#nextArrival();
    if (atMs === Infinity) return undefined;
    const request = this.#request;
    const shape = this.#mix.draw(this.#mixStream);
    // The rank is drawn even if a new key replaces it, so that later draws stay the same.
    const drawn = this.#redirected(atMs, this.#popular(atMs));
    const rank = shape.fresh ? this.#newKeys.add() : drawn;
    request.atMs = atMs;
    request.op = shape.op;
    request.key = this.#keys.name(rank);
    request.sizeBytes = this.#keys.sizeBytes(rank);
    request.client = this.#clientStream.below(this.#clients);
    if (this.#details !== undefined) request.detail = shape.plain ? undefined : this.#details.add(request, shape);
    if (shape.plain && shape.op === 'list') {
      request.key = folderOf(request.key);
      request.sizeBytes = 0;
    }
    return request;
  }

  #nextArrival(): number {
    this.#expected += this.#arrivals.gap(this.#arrivalStream);
    return this.#walk.timeOf(this.#expected);
  }

  #popular(atMs: number): number {
    const rank = this.#popularity.rank(this.#keyStream, this.#newKeys.newest(atMs));
    return this.#driftMs === undefined ? rank : (rank + Math.floor(atMs / this.#driftMs)) % this.#keys.count;
  }

  #redirected(atMs: number, rank: number): number {
    for (const redirect of this.#redirects) {
      if (atMs < redirect.fromMs || atMs >= redirect.untilMs) continue;
      if (this.#redirectStream.next() < redirect.share) {
        const moves = Math.floor((atMs - redirect.fromMs) / redirect.moveEveryMs);
        return (redirect.rank + moves) % this.#keys.count;
      }
    }
    return rank;
  }
}

/** 1,234,567. Not by `toLocaleString`, which differs between machines. */
function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}
