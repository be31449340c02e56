import { itemAt } from '../../../base/collections.ts';
import type { NodeId } from '../../../host.ts';
import { hashKey } from '../../hashes/hash.ts';
import type { AttemptOutcome, Backend, Balancer, BalancerContext, LoadFeedback } from '../balancer.ts';

export interface TestBackendSpec {
  readonly id: NodeId;
  readonly weight: number;
  /** By default the backends are spread over three zones in turn. */
  readonly zone?: string;
}

interface Load {
  inFlight: number;
}

export interface TestAttempt {
  readonly backend: Backend;
  readonly load: Load;
  readonly pickId: number;
}

/** All backends share one getter, so that they have one shape and V8 reads them quickly. */
class FrozenBackend implements Backend {
  static readonly #IN_FLIGHT = {
    enumerable: true,
    get(this: FrozenBackend) {
      return this.#load.inFlight;
    },
  };

  readonly id: NodeId;
  readonly index: number;
  readonly weight: number;
  readonly zone: string;
  declare readonly inFlight: number;
  readonly #load: Load;

  constructor({ id, weight, zone }: TestBackendSpec, index: number, load: Load) {
    this.id = id;
    this.index = index;
    this.weight = weight;
    this.zone = zone ?? `zone-${index % 3}`;
    this.#load = load;
    // `inFlight` is an own property, as in the gateway, so that a copy of the backend has it too.
    Object.freeze(Object.defineProperty(this, 'inFlight', FrozenBackend.#IN_FLIGHT));
  }
}

const NO_BACKENDS: readonly Backend[] = [];

export type BuildBalancer = (world: Omit<BalancerContext, 'random'>) => Balancer;

/**
 * Drives a balancer without the store, for the conformance suite and the traits. It is strict: backends are frozen
 * and replaced at each update, and the list of eligible ones is reused. A balancer that writes to a backend throws
 * here, and one that keeps the list picks wrongly.
 */
export class TestGateway {
  table: readonly Backend[] = [];
  readonly #balancer: Balancer;
  readonly #clock: { readonly nowMs: number };
  readonly #loads = new Map<NodeId, Load>();
  readonly #eligible: Backend[] = [];
  readonly #probed: Backend[] = [];
  /** The places of the last pick, and a copy of its list that the balancer cannot change. */
  #places: readonly number[] | undefined;
  #offered: readonly Backend[] = [];
  #refreshMs = 0;
  #picks = 0;

  constructor(build: BuildBalancer, members: readonly TestBackendSpec[], clock: { readonly nowMs: number }) {
    this.#clock = clock;
    this.#balancer = build({
      nowMs: () => clock.nowMs,
      probe: (backend) => {
        if (!this.table.includes(backend)) throw new Error(`${backend.id}, which was probed, is not of the table`);
        this.#probed.push(backend);
      },
    });
    this.update(members);
  }

  update(members: readonly TestBackendSpec[]): void {
    this.table = Object.freeze(
      members.map((member, index) => new FrozenBackend(member, index, this.#loadOf(member.id))),
    );
    this.#places = undefined;
    this.#balancer.update(this.table);
  }

  /** Picks for a request that these places of the table could answer, and checks the pick. Nothing is sent. */
  pick(places: readonly number[], key: string, keyHash = hashKey(key)): Backend {
    if (places !== this.#places) this.#offer(places);
    const eligible = this.#eligible;
    const offered = this.#offered;
    const picked = this.#balancer.pick(eligible, { key, keyHash }, this.#picks++);
    let isSame = eligible.length === offered.length;
    for (let i = 0; isSame && i < offered.length; i++) isSame = eligible[i] === offered[i];
    if (!isSame) throw new Error('the list of eligible backends was changed');
    if (!offered.includes(picked)) throw new Error(`${picked?.id} is not one of the eligible`);
    return picked;
  }

  /** Picks, and counts the request as open. */
  open(places: readonly number[], key: string, keyHash?: number): TestAttempt {
    const backend = this.pick(places, key, keyHash);
    const load = this.#loadOf(backend.id);
    load.inFlight++;
    return { backend, load, pickId: this.#picks - 1 };
  }

  /**
   * Ends an attempt; its backend may have left the table.
   *
   * @param report - Gives the feedback that arrives just before, once the attempt no longer counts as open.
   */
  close({ backend, load, pickId }: TestAttempt, outcome: AttemptOutcome, latencyMs: number, report: () => void): void {
    load.inFlight--;
    report();
    this.#balancer.onDone(backend, outcome, latencyMs, pickId);
  }

  feed(backend: Backend, feedback: LoadFeedback): void {
    this.#balancer.onFeedback?.(backend, feedback);
  }

  /** The backends that were probed since the last call. */
  takeProbes(): readonly Backend[] {
    return this.#probed.length === 0 ? NO_BACKENDS : this.#probed.splice(0);
  }

  refreshIfDue(isHealthy?: (backend: Backend) => boolean): void {
    if (this.#clock.nowMs < this.#refreshMs) return;
    const healthy = isHealthy === undefined ? this.table : this.table.filter(isHealthy);
    const pauseMs = this.#balancer.refresh?.(healthy) ?? Number.POSITIVE_INFINITY;
    if (!(pauseMs > 0)) throw new Error(`refresh returned ${pauseMs}`);
    this.#refreshMs = this.#clock.nowMs + pauseMs;
  }

  #offer(places: readonly number[]): void {
    this.#places = places;
    this.#offered = places.map((place) => itemAt(this.table, place));
    this.#eligible.splice(0, this.#eligible.length, ...this.#offered);
  }

  #loadOf(id: NodeId): Load {
    const known = this.#loads.get(id);
    if (known !== undefined) return known;
    const load = { inFlight: 0 };
    this.#loads.set(id, load);
    return load;
  }
}

/** A gateway that a script steps through: a millisecond passes with each request, and attempts end when it says so. */
export class SteppedGateway extends TestGateway {
  readonly #clock: { nowMs: number };
  readonly #attempts: TestAttempt[] = [];

  constructor(build: BuildBalancer, members: readonly TestBackendSpec[]) {
    const clock = { nowMs: 0 };
    super(build, members, clock);
    this.#clock = clock;
  }

  send(places: readonly number[], key: string, afterMs = 1): Backend {
    this.#clock.nowMs += afterMs;
    this.refreshIfDue();
    const attempt = this.open(places, key);
    this.#attempts.push(attempt);
    return attempt.backend;
  }

  /** Ends one of the attempts in flight, if there are any. Probed backends answer then. */
  finish(which: number, outcome: AttemptOutcome): void {
    const attempt = this.#attempts.splice(which % Math.max(1, this.#attempts.length), 1)[0];
    if (attempt === undefined) return;
    this.close(attempt, outcome, 1 + (which % 100), () => {
      for (const probed of this.takeProbes())
        this.feed(probed, { kind: 'probe', inFlight: probed.inFlight, latencyMs: 1 + probed.inFlight });
      const { backend } = attempt;
      if (outcome === 'ok') this.feed(backend, { kind: 'answer', inFlight: backend.inFlight, serviceMs: 0.5 });
    });
  }
}
