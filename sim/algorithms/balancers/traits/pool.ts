import { itemAt, sumOf } from '../../../base/collections.ts';
import type { RandomStream } from '../../../host.ts';
import { hashKey } from '../../hashes/hash.ts';
import { Shares } from '../../traits/shares.ts';
import { NAMINGS, type Naming, type Start, type Started, times } from '../../traits/trait.ts';
import type { AttemptOutcome, Backend, Balancer, BalancerContext, PickRequest } from '../balancer.ts';
import { seededStream } from '../shared/seeded-stream.ts';
import { type TestAttempt, TestGateway } from '../shared/test-gateway.ts';

export interface BalancerStart extends Start {
  /** The time at which the gateways are built. */
  readonly clockMs: number;
  /** Plays what happened before the run, and leaves the table as it was. */
  playHistory(pool: BackendTestBed): void;
}

export type BalancerSubject = Started<(context: BalancerContext) => Balancer, BalancerStart>;

/** A backend that serves one request at a time, at a speed in proportion to its weight. */
export interface Server {
  readonly id: string;
  readonly zone: string;
  weight: number;
  /** Multiplies its service time. */
  slowness: number;
  /** How it ends requests. It fails and cancels them at once. */
  outcome: AttemptOutcome;
  /** The gateways know that it is down, so it is not eligible. */
  isDown: boolean;
  freeMs: number;
  open: number;
}

export interface PoolSettings {
  readonly gateways?: number;
  readonly naming?: Naming;
  /** How many backends, drawn for each request, are eligible; by default all. */
  readonly replicas?: number;
  /** Mean service time of a backend of mean weight. */
  readonly serviceMs?: number;
}

export interface Sent {
  readonly server: Server;
  readonly eligible: readonly Server[];
  readonly latencyMs: number;
  /** Whether another eligible backend had fewer open requests, and whether all others had. */
  readonly hadBetter: boolean;
  readonly wasWorst: boolean;
}

/** Backends that may answer a request, and their places in the table. */
interface Eligible {
  readonly servers: readonly Server[];
  readonly places: readonly number[];
}

interface Open {
  readonly gateway: TestGateway;
  readonly attempt: TestAttempt;
  readonly server: Server;
  readonly outcome: AttemptOutcome;
  readonly serviceMs: number;
  readonly latencyMs: number;
  readonly endMs: number;
}

/** Long enough that a few hundred requests span the cool-downs and decay times of real balancers. */
const SERVICE_MS = 50;
const TIMEOUT_IN_SERVICE_TIMES = 60;

/** Making and hashing a new key for each request would take a tenth of a run. */
export const REQUESTS = times(8_192, (i) => requestOf(`/item/${i}`));

/** Gateways in front of backends, in virtual time. */
export class BackendTestBed {
  servers: readonly Server[];
  readonly gateways: TestGateway[];
  readonly serviceMs: number;
  readonly draws: RandomStream;
  readonly #subject: BalancerSubject;
  readonly #seed: number;
  readonly #settings: PoolSettings;
  readonly #meanWeight: number;
  readonly #clock: { nowMs: number };
  readonly #byId = new Map<string, Server>();
  /** The next to end is last. */
  readonly #open: Open[] = [];
  #gatewaysMade = 0;
  #up: Eligible = { servers: [], places: [] };
  readonly #isUp = ({ id }: Backend) => !this.#serverOf(id).isDown;

  constructor(subject: BalancerSubject, seed: number, weights: readonly number[], settings: PoolSettings = {}) {
    this.#subject = subject;
    this.#seed = seed;
    this.#settings = settings;
    this.#clock = { nowMs: subject.start.clockMs };
    this.#meanWeight = sumOf(weights, (weight) => weight) / weights.length;
    this.serviceMs = settings.serviceMs ?? SERVICE_MS;
    this.draws = seededStream(-seed);
    this.servers = weights.map((weight) => this.newServer(weight));
    this.gateways = times(settings.gateways ?? 1, () => this.newGateway());
    subject.start.playHistory(this);
  }

  at(position: number): Server {
    return itemAt(this.servers, position);
  }

  /** Creates a server, which gets requests once an {@link update} lists it. */
  newServer(weight = 1): Server {
    const position = this.#byId.size;
    const id = (this.#settings.naming ?? NAMINGS.numbered)(this.#subject.start.firstNumber + position, this.#seed);
    const zone = zoneAt(position);
    const server: Server = { id, zone, weight, slowness: 1, outcome: 'ok', isDown: false, freeMs: 0, open: 0 };
    this.#byId.set(id, server);
    return server;
  }

  /** Gateways know of each other only if the pool has several. */
  newGateway(): TestGateway {
    const position = this.#gatewaysMade++;
    const { gateways = 1 } = this.#settings;
    const seat = gateways > 1 && { seat: { zone: zoneAt(position), position, zones: times(gateways, zoneAt) } };
    const random = seededStream(1_000 * this.#seed + position);
    return new TestGateway((world) => this.#subject.create({ ...world, ...seat, random }), this.servers, this.#clock);
  }

  update(servers = this.servers): void {
    this.servers = servers;
    for (const gateway of this.gateways) gateway.update(servers);
  }

  wait(ms: number): void {
    const untilMs = this.#clock.nowMs + ms;
    while (this.#open.length > 0) {
      const { gateway, attempt, server, outcome, serviceMs, latencyMs, endMs } = itemAt(
        this.#open,
        this.#open.length - 1,
      );
      if (endMs > untilMs) break;
      this.#open.pop();
      this.#clock.nowMs = endMs;
      server.open--;
      gateway.close(attempt, outcome, latencyMs, () => {
        if (outcome === 'ok') gateway.feed(attempt.backend, { kind: 'answer', inFlight: server.open, serviceMs });
      });
    }
    this.#clock.nowMs = untilMs;
  }

  /** Sends a request. The key and the gateway are random by default. */
  send(key?: string, gateway = this.#anyGateway()): Sent {
    const request = key === undefined ? itemAt(REQUESTS, this.draws.below(REQUESTS.length)) : requestOf(key);
    gateway.refreshIfDue(this.#isUp);
    const { servers: eligible, places } = this.#drawEligible();
    const attempt = gateway.open(places, request.key, request.keyHash);
    this.#answerProbes(gateway);
    const server = this.at(attempt.backend.index);
    let better = 0;
    for (const { open } of eligible) if (open < server.open) better++;
    const latencyMs = this.#serve(gateway, attempt, server);
    return { server, eligible, latencyMs, hadBetter: better > 0, wasWorst: better === eligible.length - 1 };
  }

  /**
   * Sends requests at random times.
   *
   * @param load - The part of the healthy pool's capacity that they use; Infinity sends all at once.
   */
  play(requests: number, load: number, send: (position: number) => Sent = () => this.send()): Sent[] {
    const capacity = sumOf(this.servers, ({ weight }) => weight) / this.#meanWeight / this.serviceMs;
    return times(requests, (position) => {
      this.wait(this.draws.exponential(1 / (load * capacity)));
      return send(position);
    });
  }

  /** A request is owed to its eligible backends in proportion to their present weights. */
  sharesOf(sent: readonly Sent[], servers = this.servers): Shares {
    const shares = new Map(servers.map((server) => [server, { id: server.id, got: 0, fair: 0 }]));
    const requests = new Map<readonly Server[], number>();
    for (const { server, eligible } of sent) {
      const picked = shares.get(server);
      if (picked === undefined) continue;
      picked.got++;
      requests.set(eligible, (requests.get(eligible) ?? 0) + 1);
    }
    for (const [eligible, count] of requests) {
      const weight = sumOf(eligible, (each) => (shares.has(each) ? each.weight : 0));
      for (const each of eligible) {
        const share = shares.get(each);
        if (share !== undefined) share.fair += (count * each.weight) / weight;
      }
    }
    return new Shares('requests', [...shares.values()]);
  }

  shares(...traffic: Parameters<BackendTestBed['play']>): Shares {
    return this.sharesOf(this.play(...traffic));
  }

  #anyGateway(): TestGateway {
    const { gateways } = this;
    return itemAt(gateways, gateways.length === 1 ? 0 : this.draws.below(gateways.length));
  }

  #serverOf(id: string): Server {
    const server = this.#byId.get(id);
    if (server === undefined) throw new RangeError(`${id} is not of the pool`);
    return server;
  }

  #drawEligible(): Eligible {
    if (!this.#areSameUp())
      this.#up = this.#eligibleAt([...this.servers.keys()].filter((place) => !this.at(place).isDown));
    const { replicas } = this.#settings;
    if (replicas === undefined) return this.#up;
    const left = [...this.#up.places];
    return this.#eligibleAt(times(replicas, () => itemAt(left.splice(this.draws.below(left.length), 1), 0)));
  }

  #eligibleAt(places: readonly number[]): Eligible {
    return { places, servers: places.map((place) => this.at(place)) };
  }

  /** Whether the lists of the last request still hold. Building them for each request would take most of a run. */
  #areSameUp(): boolean {
    const { servers, places } = this.#up;
    let count = 0;
    for (let place = 0; place < this.servers.length; place++) {
      const server = this.servers[place];
      if (server?.isDown) continue;
      if (servers[count] !== server || places[count] !== place) return false;
      count++;
    }
    return count === servers.length;
  }

  #meanServiceMs({ slowness, weight }: Server): number {
    return (this.serviceMs * slowness * this.#meanWeight) / weight;
  }

  #answerProbes(gateway: TestGateway): void {
    for (const backend of gateway.takeProbes()) {
      const server = this.#serverOf(backend.id);
      if (server.isDown || server.outcome === 'timeout') continue;
      const latencyMs = (server.open + 1) * this.#meanServiceMs(server);
      gateway.feed(backend, { kind: 'probe', inFlight: server.open, latencyMs });
    }
  }

  /** Returns the latency. */
  #serve(gateway: TestGateway, attempt: TestAttempt, server: Server): number {
    const { nowMs } = this.#clock;
    const serviceMs = this.draws.exponential(this.#meanServiceMs(server));
    const answerMs = Math.max(0, server.freeMs - nowMs) + serviceMs;
    const timeoutMs = TIMEOUT_IN_SERVICE_TIMES * this.serviceMs;
    const outcome = server.outcome === 'ok' && answerMs > timeoutMs ? 'timeout' : server.outcome;
    const latencyMs = outcome === 'ok' ? answerMs : outcome === 'timeout' ? timeoutMs : this.serviceMs / 50;
    const endMs = nowMs + latencyMs;
    if (outcome === 'ok') server.freeMs = endMs;
    server.open++;
    let at = this.#open.length;
    for (; at > 0 && itemAt(this.#open, at - 1).endMs <= endMs; at--) this.#open[at] = itemAt(this.#open, at - 1);
    this.#open[at] = { gateway, attempt, server, outcome, serviceMs, latencyMs, endMs };
    return latencyMs;
  }
}

/** Whether two runs sent any request to different backends. */
export function picksDiffer(some: readonly Sent[], others: readonly Sent[]): boolean {
  return some.some(({ server }, at) => server.id !== others[at]?.server.id);
}

function requestOf(key: string): PickRequest {
  return { key, keyHash: hashKey(key) };
}

export function zoneAt(position: number): string {
  return `zone-${position % 3}`;
}
