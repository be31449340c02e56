import { itemAt, sumOf } from '../../base/collections.ts';
import { exp, log1p, pow } from '../../base/math.ts';
import type { RandomStream } from '../../host.ts';
import { mixPair, toUnit } from '../hash.ts';
import type { LoadPlan, NetGrowth, Recording } from '../load-plan.ts';
import { folderOf, KeySpace } from '../models/keys.ts';
import { Mix } from '../models/mix.ts';
import { RateCurve, type RatePiece } from '../models/rate-curve.ts';
import type { SizeModel } from '../models/sizes.ts';
import type { StoredObject, Streams, TrafficRequest, TrafficSource } from '../request.ts';
import type { ProfileSpec } from '../schema.ts';
import { keysWrittenIn, type WrittenKeys } from '../written-keys.ts';
import { countsOf } from './popularity-curve.ts';
import { Quantiles } from './quantiles.ts';
import { ReferenceProcess } from './references.ts';
import type { Profile, ProfileClass } from './schema.ts';

/** The keys of a profile by rank. */
class ProfileKeys implements SizeModel {
  readonly counts: Uint32Array;
  readonly total: number;
  readonly #profile: Profile;
  readonly #classes: readonly ReturnType<typeof prepareClass>[];
  readonly #classOf: Uint8Array;
  readonly #birthSeed: number;

  constructor(profile: Profile, seed: number) {
    this.#profile = profile;
    this.counts = countsOf(profile.popularity);
    this.total = this.counts.reduce((sum, count) => sum + count, 0);
    this.#classes = profile.classes.map(prepareClass);
    this.#classOf = Uint8Array.from(this.counts, (count) => classOf(profile.classes, count));
    this.#birthSeed = mixPair(seed, 3);
  }

  gaps(rank: number): Quantiles {
    return this.#class(rank).gaps;
  }

  mix(rank: number): Mix {
    return this.#class(rank).mix;
  }

  /** True if the key's first request is a put. All other keys are stored before the traffic starts. */
  isBornByPut(rank: number): boolean {
    return toUnit(mixPair(this.#birthSeed, rank)) < this.#class(rank).bornByPut;
  }

  /** How often one pass writes its keys, on average. */
  writes(): WrittenKeys[] {
    const keysByCount = new Map<number, number>();
    for (const count of this.counts) keysByCount.set(count, 1 + (keysByCount.get(count) ?? 0));
    const { classes } = this.#profile;
    return [...keysByCount].flatMap(([count, keys]) => {
      const { bornByPut, mix = { put: 1 } } = itemAt(classes, classOf(classes, count));
      const later = (mix.put ?? 0) / sumOf(Object.values(mix), (weight) => weight ?? 0);
      const first = bornByPut + (1 - bornByPut) * later;
      const written = 1 - (1 - first) * pow(1 - later, count - 1);
      return written > 0 ? { keys: keys * written, times: (first + (count - 1) * later) / written } : [];
    });
  }

  sizeBytes(hash: number, rank: number): number {
    return this.#profile.hottestBytes[rank] ?? Math.round(this.#class(rank).sizes.at(toUnit(hash)));
  }

  describe(): string {
    return 'recorded';
  }

  #class(rank: number) {
    const found = this.#classes[this.#classOf[rank] ?? 0];
    if (!found) throw new RangeError(`no class for rank ${rank}`);
    return found;
  }
}

function prepareClass(spec: ProfileClass) {
  return {
    gaps: new Quantiles(spec.gaps),
    sizes: new Quantiles(spec.sizes),
    mix: new Mix(spec.mix ?? { put: 1 }),
    bornByPut: spec.bornByPut,
  };
}

/** Index of the last class that begins at or below this count. */
function classOf(classes: readonly ProfileClass[], count: number): number {
  let index = 0;
  while ((classes[index + 1]?.fromCount ?? Infinity) <= count) index++;
  return index;
}

/** A part of a profile whose first `passMs` repeat. */
interface ProfilePart {
  readonly fromMs: number;
  readonly passMs: number;
  readonly rateFactor: number;
}

/** Traffic drawn from a profile. */
export class ProfilePlan implements LoadPlan {
  readonly durationMs: number;
  readonly expectedRequests: number;
  readonly keyCount: number;
  readonly #profile: Profile;
  readonly #spec: ProfileSpec;
  readonly #seed: number;
  readonly #keys: ProfileKeys;
  readonly #names: KeySpace;
  readonly #rateFactor: number;
  readonly #part: ProfilePart | undefined;

  constructor(profile: Profile, spec: ProfileSpec, limitMs: number, seed: number, part?: ProfilePart) {
    const recordedPerSecond = recordedRate(profile, spec);
    this.#profile = profile;
    this.#spec = spec;
    this.#seed = seed;
    this.#keys = new ProfileKeys(profile, seed);
    this.#names = new KeySpace(profile.keys, 'object/', this.#keys, seed);
    this.#rateFactor = ((part?.rateFactor ?? 1) * (spec.rate ?? recordedPerSecond)) / recordedPerSecond;
    this.#part = part;
    this.durationMs = part ? limitMs : Math.min(limitMs, profile.durationMs / spec.timeScale);
    this.expectedRequests = this.#curve(undefined).total;
    this.keyCount = this.#keys.counts.filter((_, rank) => !this.#keys.isBornByPut(rank)).length;
  }

  get keySpace(): Iterable<StoredObject> {
    return { [Symbol.iterator]: () => storedObjects(this.#names, this.#keys) };
  }

  recording(): Recording {
    const profile = this.#profile;
    const passMs = this.durationMs;
    const part = (fromMs: number, lengthMs: number, rateFactor = 1) =>
      new ProfilePlan(profile, this.#spec, lengthMs, this.#seed, { fromMs, passMs, rateFactor });
    return {
      passMs,
      binMs: profile.rate.binMs / this.#spec.timeScale,
      bins: this.#pieces(undefined, passMs).map(({ perMs }) => {
        return { perS: 1000 * perMs, hotKeyPerS: 0, bytesPerS: 1000 * perMs * profile.check.meanBytes };
      }),
      growth: growthOf(profile),
      part,
      sample: (fromMs, lengthMs, requests) =>
        part(fromMs, lengthMs, requests / part(fromMs, lengthMs).expectedRequests),
      knownWritesMs: 0,
      writtenKeys: (_fromMs, requests) => keysWrittenIn(requests / profile.requests, this.#keys.writes()),
    };
  }

  source(streams: Streams): TrafficSource {
    const walk = this.#curve(streams('traffic:bursts')).walk();
    const clients = this.#profile.clients || this.#spec.clients;
    const references = new ReferenceProcess(this.#keys, mixPair(this.#seed, streams('traffic:keys').below(1 << 30)));
    const arrivalStream = streams('traffic:arrivals');
    const mixStream = streams('traffic:mix');
    const clientStream = streams('traffic:clients');
    const request: TrafficRequest = { atMs: 0, op: 'get', key: '', sizeBytes: 0, client: 0 };
    const listShare = (this.#profile.listings ?? 0) / this.#profile.requests;
    let rank = 0;
    return {
      next: () => {
        const atMs = walk.advance(arrivalStream.exponential(1));
        if (atMs === Infinity) return undefined;
        if (listShare > 0 && mixStream.next() < listShare) request.op = 'list';
        else {
          rank = references.next();
          const drawn = this.#keys.mix(rank).draw(mixStream);
          request.op = references.isFirst && this.#keys.isBornByPut(rank) ? 'put' : drawn.op;
        }
        request.atMs = atMs;
        request.key = this.#names.name(rank);
        request.sizeBytes = this.#names.sizeBytes(rank);
        request.client = clientStream.below(clients);
        if (request.op === 'list') {
          request.key = folderOf(request.key);
          request.sizeBytes = 0;
        }
        return request;
      },
    };
  }

  describe(): string {
    const { name, requests, keys } = this.#profile;
    const rate = (this.expectedRequests / this.durationMs) * 1000;
    return `profile ${name}: ${Number(rate.toPrecision(3))} requests/s (recorded: ${requests} requests, ${keys} keys)`;
  }

  #curve(bursts: RandomStream | undefined): RateCurve {
    const { durationMs } = this;
    const { fromMs = 0, passMs = durationMs } = this.#part ?? {};
    const pieces: RatePiece[] = [];
    for (let originMs = -fromMs; originMs < durationMs; originMs += passMs)
      for (const piece of this.#pieces(bursts, Math.min(passMs, durationMs - originMs))) {
        if (originMs + piece.fromMs <= 0) pieces.length = 0;
        pieces.push({ ...piece, fromMs: Math.max(0, originMs + piece.fromMs) });
      }
    return new RateCurve(pieces, durationMs);
  }

  /** The recorded rate over time, with random bursts inside its bins if there is a stream to draw them from. */
  #pieces(bursts: RandomStream | undefined, untilMs: number): RatePiece[] {
    const { binMs, requests, windowMs, burstiness } = this.#profile.rate;
    const { timeScale } = this.#spec;
    const pieces: RatePiece[] = [];
    requests.forEach((count, bin) => {
      const fromMs = bin * binMs;
      const lengthMs = Math.min(binMs, this.#profile.durationMs - fromMs);
      const perMs = (count / lengthMs) * timeScale * this.#rateFactor;
      const factors = bursts && burstiness > 0 ? burstFactors(bursts, Math.ceil(lengthMs / windowMs), burstiness) : [1];
      factors.forEach((factor, i) => {
        const atMs = (fromMs + (lengthMs * i) / factors.length) / timeScale;
        if (atMs < untilMs) pieces.push({ fromMs: atMs, perMs: perMs * factor, slope: 0 });
      });
    });
    return pieces;
  }
}

/** The first put of a key may have made a new object, or replaced one from before the log began. */
function growthOf({ classes, requests, check: { mix, meanBytes } }: Profile): NetGrowth {
  const deletes = (mix.delete ?? 0) / sumOf(Object.values(mix), (weight) => weight ?? 0);
  const births = sumOf(classes, ({ keys, bornByPut }) => keys * bornByPut) / requests;
  return { least: -deletes * meanBytes, most: (births - deletes) * meanBytes };
}

/** Log-normal factors with mean 1 and the given variance, brought to a mean of exactly 1. */
function burstFactors(stream: RandomStream, count: number, variance: number): number[] {
  const sigma = Math.sqrt(log1p(variance));
  const factors = Array.from({ length: count }, () => exp(sigma * stream.normal()));
  const mean = factors.reduce((sum, factor) => sum + factor, 0) / count;
  return factors.map((factor) => factor / mean);
}

function* storedObjects(names: KeySpace, keys: ProfileKeys): Generator<StoredObject> {
  for (let rank = 0; rank < names.count; rank++) {
    if (!keys.isBornByPut(rank)) yield { key: names.name(rank), sizeBytes: names.sizeBytes(rank) };
  }
}

/** The mean requests per second of a profile that is played without a `rate`. */
export function recordedRate({ requests, durationMs }: Profile, { timeScale }: Pick<ProfileSpec, 'timeScale'>): number {
  return (requests / durationMs) * 1000 * timeScale;
}
