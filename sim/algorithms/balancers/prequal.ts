import { z } from 'zod';
import type { RandomStream } from '../../host.ts';
import type {
  AttemptOutcome,
  Backend,
  Balancer,
  BalancerContext,
  BalancerDefinition,
  LoadFeedback,
} from './balancer.ts';
import { DistinctDraws } from './shared/distinct-draws.ts';
import { firstOf } from './shared/eligible.ts';
import { ProbePool } from './shared/probe-pool.ts';
import { Table } from './shared/table.ts';

const options = z.strictObject({
  probesPerRequest: z.number().min(0).max(16).default(3).describe('Probes sent for a request; fractions add up.'),
  removalsPerRequest: z
    .number()
    .min(0)
    .max(16)
    .default(1)
    .describe(
      'Probe answers removed from the pool per request, alternating between oldest and worst; fractions add up.',
    ),
  poolSize: z.int().min(2).max(4096).default(16).describe('Answers that are kept, at most one a backend.'),
  maxAgeMs: z.number().positive().max(3_600_000).default(1_000).describe('Older answers are forgotten.'),
  maxIdleMs: z
    .number()
    .min(1)
    .max(3_600_000)
    .default(500)
    .describe('Idle time after which probes are sent without a request.'),
  hotQuantile: z
    .number()
    .min(0)
    .max(1)
    .default(0.84)
    .describe(
      'A backend is hot with more requests in flight than this quantile of the latest answers; 0: by requests alone, 1: by latency alone.',
    ),
  reuseSlack: z
    .number()
    .min(0)
    .max(100)
    .default(1)
    .describe('How much more often than needed an answer may be used: δ in (1 + δ) / ((1 − m/n) probes − removals).'),
});

export type PrequalOptions = z.infer<typeof options>;

/** With fewer probe answers, a random pick does better. */
const MIN_ANSWERS = 2;

/**
 * Probes a few backends with each request, and picks by earlier answers: the fastest backend that is not hot, or the
 * one with the fewest requests if all are hot.
 */
class Prequal implements Balancer {
  readonly #random: RandomStream;
  readonly #nowMs: () => number;
  readonly #probe: ((backend: Backend) => void) | undefined;
  readonly #options: PrequalOptions;
  readonly #table = new Table();
  readonly #pool: ProbePool;
  readonly #rif: RifQuantile;
  readonly #draws: DistinctDraws;
  #probedMs = Number.NEGATIVE_INFINITY;
  #probesDue = 0;
  #removalsDue = 0;

  constructor({ random, nowMs, probe }: BalancerContext, chosen: PrequalOptions) {
    this.#random = random;
    this.#nowMs = nowMs;
    this.#probe = probe;
    this.#options = chosen;
    this.#pool = new ProbePool(chosen.poolSize, chosen.maxAgeMs);
    this.#rif = new RifQuantile(chosen.hotQuantile);
    this.#draws = new DistinctDraws(random, Math.ceil(chosen.probesPerRequest) + 1);
  }

  update(backends: readonly Backend[]): void {
    this.#pool.update(this.#table.update(backends));
  }

  pick(eligible: readonly Backend[]): Backend {
    const first = firstOf(eligible);
    const nowMs = this.#nowMs();
    this.#pool.expire(nowMs);
    const threshold = this.#rif.threshold;
    const picked = this.#best(eligible, threshold) ?? eligible[this.#random.below(eligible.length)] ?? first;
    this.#pool.use(picked.index);
    this.#removalsDue += this.#options.removalsPerRequest;
    for (; this.#removalsDue >= 1; this.#removalsDue--) this.#pool.evict(threshold);
    this.#sendProbes(eligible, nowMs);
    return picked;
  }

  refresh(healthy: readonly Backend[]): number {
    if (this.#probe === undefined) return Number.POSITIVE_INFINITY;
    const nowMs = this.#nowMs();
    const leftMs = this.#probedMs + this.#options.maxIdleMs - nowMs;
    if (leftMs > 0) return leftMs;
    this.#sendProbes(healthy, nowMs);
    return this.#options.maxIdleMs;
  }

  onFeedback(backend: Backend, feedback: LoadFeedback): void {
    const index = this.#table.indexOf(backend.id);
    if (feedback.kind !== 'probe' || index === undefined) return;
    this.#rif.add(feedback.inFlight);
    this.#pool.add(index, feedback.inFlight, feedback.latencyMs, this.#nowMs(), this.#uses());
  }

  onDone(backend: Backend, outcome: AttemptOutcome): void {
    const index = this.#table.indexOf(backend.id);
    // A backend that fails at once has few requests in flight, and must not attract more by that.
    if (index !== undefined && (outcome === 'failed' || outcome === 'timeout')) this.#pool.drop(index);
  }

  /**
   * Picks a backend by the hot-cold lexicographic rule; undefined if too few of the eligible backends have answered.
   */
  #best(eligible: readonly Backend[], threshold: number): Backend | undefined {
    let best: Backend | undefined;
    let answers = 0;
    let isBestHot = true;
    let leastRif = 0;
    let leastMs = 0;
    let ties = 0;
    for (const backend of eligible) {
      const answer = this.#pool.of(backend.index);
      if (answer === undefined) continue;
      answers++;
      const { inFlight, latencyMs } = answer;
      const isHot = inFlight > threshold;
      if (best !== undefined) {
        if (isHot && !isBestHot) continue;
        if (isHot === isBestHot) {
          const over = isHot ? inFlight - leastRif || latencyMs - leastMs : latencyMs - leastMs || inFlight - leastRif;
          if (over > 0) continue;
          // Ties are broken at random; otherwise the first backend would get all requests of an idle cluster.
          if (over === 0 && this.#random.below(++ties) !== 0) continue;
          if (over < 0) ties = 1;
        } else ties = 1;
      } else ties = 1;
      best = backend;
      isBestHot = isHot;
      leastRif = inFlight;
      leastMs = latencyMs;
    }
    return answers < MIN_ANSWERS ? undefined : best;
  }

  #sendProbes(backends: readonly Backend[], nowMs: number): void {
    if (this.#probe === undefined) return;
    this.#probedMs = nowMs;
    this.#probesDue += this.#options.probesPerRequest;
    const probes = Math.trunc(this.#probesDue);
    this.#probesDue -= probes;
    this.#draws.among(backends.length);
    for (let left = Math.min(probes, backends.length); left > 0; left--) {
      const backend = backends[this.#draws.next()];
      if (backend !== undefined) this.#probe(backend);
    }
  }

  /**
   * How often a new answer may be used, on average as the paper has it: often enough that the pool does not run dry.
   */
  #uses(): number {
    const { poolSize, probesPerRequest, removalsPerRequest, reuseSlack } = this.#options;
    const gained = (1 - poolSize / this.#table.size) * probesPerRequest - removalsPerRequest;
    // With as few backends as the pool has places, answers are replaced before they can be used too often.
    if (gained <= 0) return Number.POSITIVE_INFINITY;
    const uses = Math.max(1, (1 + reuseSlack) / gained);
    const whole = Math.floor(uses);
    return uses > whole && this.#random.next() < uses - whole ? whole + 1 : whole;
  }
}

export const prequal: BalancerDefinition<PrequalOptions> = {
  name: 'prequal',
  summary:
    'Probes a few backends with each request and picks from a pool of answers: the fastest that is not hot, else the one with the fewest requests.',
  source:
    'B. Wydrowski, R. Kleinberg, S. M. Rumble, A. Archer, "Load is not what you should balance: Introducing Prequal" (NSDI ’24), asynchronous mode, rules and numbers as its reproductions quote them (prequal-rs, MoeinDSP, go-prequel). They name no time for probes while idle: after half an answer’s age, the pool never goes stale. A failure drops the backend’s answer, in place of its guard against sinkholes.',
  complexity: 'Pick O(eligible + poolSize) and probesPerRequest messages; memory O(backends + poolSize).',
  weakness:
    'Costs probes. Only answers of replicas that hold the block help: where each request has few, a pool of 16 serves some 16 backends; raise poolSize with their number.',
  options,
  create: (context, chosen) => new Prequal(context, chosen),
};

/** Window of the distribution, in probe answers. */
const REMEMBERED = 128;

/** Requests in flight are capped at this. */
const MAX_IN_FLIGHT = 4095;

/** Quantile of the requests in flight in the latest answers: the limit beyond which a backend counts as busy. */
export class RifQuantile {
  readonly #quantile: number;
  readonly #latest = new Uint16Array(REMEMBERED);
  /** Histogram of the window. */
  readonly #counts = new Uint16Array(MAX_IN_FLIGHT + 1);
  #seen = 0;
  #threshold = Number.POSITIVE_INFINITY;
  #isStale = false;

  constructor(quantile: number) {
    this.#quantile = quantile;
  }

  add(inFlight: number): void {
    const at = this.#seen % REMEMBERED;
    if (this.#seen >= REMEMBERED) this.#count(this.#latest[at] ?? 0, -1);
    const value = Math.min(MAX_IN_FLIGHT, Math.max(0, Math.trunc(inFlight)));
    this.#latest[at] = value;
    this.#count(value, 1);
    this.#seen++;
    this.#isStale = true;
  }

  /** Backends with more requests than that are hot. Infinite before the first answer. */
  get threshold(): number {
    if (!this.#isStale) return this.#threshold;
    this.#isStale = false;
    const below = Math.floor(this.#quantile * (Math.min(this.#seen, REMEMBERED) - 1));
    let value = 0;
    for (let seen = this.#counts[0] ?? 0; seen <= below && value < MAX_IN_FLIGHT; seen += this.#counts[value] ?? 0)
      value++;
    this.#threshold = value;
    return value;
  }

  #count(value: number, change: number): void {
    this.#counts[value] = (this.#counts[value] ?? 0) + change;
  }
}
