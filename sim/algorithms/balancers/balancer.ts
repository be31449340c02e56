import type { NodeId, RandomStream } from '../../host.ts';
import type { AlgorithmDefinition, Custom } from '../algorithm.ts';

/**
 * A data node as one gateway sees it. Only the gateway changes it.
 *
 * @example `const load = (backend: Backend) => backend.inFlight / backend.weight`
 */
export interface Backend {
  readonly id: NodeId;
  /** The backend's position in the current table, 0 to n − 1. Valid until the next `update`. */
  readonly index: number;
  readonly zone: string;
  /**
   * The share of the load that it should get, relative to the others; above 0. It changes only with an `update`. A slow
   * start lowers it for a while.
   */
  readonly weight: number;
  /** Open requests of this gateway to it. */
  readonly inFlight: number;
}

/**
 * The request for which a replica is picked.
 *
 * @example `const sticky = (eligible: Backend[], request: PickRequest) => eligible[request.keyHash % eligible.length]`
 */
export interface PickRequest {
  readonly key: string;
  /** Unsigned 32-bit hash of the key: the same on every gateway. */
  readonly keyHash: number;
}

/**
 * The outcome of an attempt: `failed` is an error answer or a refused call, `cancelled` says nothing about the backend.
 *
 * @example `const isBad = (outcome: AttemptOutcome) => outcome === 'failed' || outcome === 'timeout'`
 */
export type AttemptOutcome = 'ok' | 'failed' | 'timeout' | 'cancelled';

/**
 * A data node's report of its load. With the answer to a read: how long it worked on that request. With the answer to a
 * probe: how long a request would take now, judged by the latest ones that found it about as busy.
 *
 * @example `const ms = (load: LoadFeedback) => (load.kind === 'probe' ? load.latencyMs : load.serviceMs)`
 */
export type LoadFeedback =
  | { readonly kind: 'answer'; readonly inFlight: number; readonly serviceMs: number }
  | { readonly kind: 'probe'; readonly inFlight: number; readonly latencyMs: number };

/**
 * Picks the replica that answers a read. Each gateway has one instance. It is on the path of every request, so a pick
 * allocates nothing and the state is O(1) for each backend.
 *
 * @example `const first: Balancer = { update() {}, pick: (eligible) => eligible[0]!, onDone() {} }`
 */
export interface Balancer {
  /**
   * The table of backends has changed: a start, join, leave or new weight. Keep the state of backends that stay, by
   * their ids.
   */
  update(backends: readonly Backend[]): void;
  /**
   * Picks one of `eligible`: the replicas that hold the block, were not tried for this request yet, and are fit by the
   * cluster map and the gateway's policies. They are in the order of the map, never empty, and elements of the current
   * table. Do not keep or change the array.
   *
   * @param pickId - A number that no other pick of this instance has. Gateways always pass it.
   */
  pick(eligible: readonly Backend[], request: PickRequest, pickId?: number): Backend;
  /**
   * An attempt on `backend` has ended, `latencyMs` after it was sent. Called once for every pick that was sent.
   *
   * @param pickId - That of the pick which has ended.
   */
  onDone(backend: Backend, outcome: AttemptOutcome, latencyMs: number, pickId?: number): void;
  /**
   * A data node has reported its load: with an answer, just before the `onDone` of that attempt, or in reply to a
   * probe. `inFlight` counts its remaining requests from all gateways. Data nodes report only if the balancer has this
   * method.
   */
  onFeedback?(backend: Backend, feedback: LoadFeedback): void;
  /**
   * A chance to send probes while no request comes. Called once there is a first table, and again after as many ms as
   * the last call returned: more than 0, or Infinity for never.
   *
   * @param healthy - The backends that are healthy now, in the order of the table; may be empty.
   */
  refresh?(healthy: readonly Backend[]): number;
  /** Why the balancer's rule has no effect with the current table; undefined if it has one. */
  readonly offBecause?: string | undefined;
}

/**
 * This gateway's position among all gateways, for balancers that divide the backends between them.
 *
 * @example `const myZone = (seat: GatewaySeat) => seat.zones[seat.position]`
 */
export interface GatewaySeat {
  readonly zone: string;
  /** This gateway's position among all gateways, 0 to n − 1. All gateways agree on the order. */
  readonly position: number;
  /** The zones of all gateways by position, including its own. */
  readonly zones: readonly string[];
}

/**
 * The first argument of a balancer's `create`.
 *
 * @example `const coin = ({ random }: BalancerContext) => random.below(2) === 0`
 */
export interface BalancerContext {
  /** The balancer's own random stream. */
  readonly random: RandomStream;
  /** Monotonic time, in ms. */
  readonly nowMs: () => number;
  /** The time as the report and `run --at` count it, for debugging. Undefined before time 0, and in a real cluster. */
  readonly reportMs?: () => number | undefined;
  /**
   * Asks a backend for its load. The answer, if one comes, arrives at `onFeedback`. Absent if probes are not possible.
   */
  readonly probe?: (backend: Backend) => void;
  /** Always set in a scenario and under `serve`. It can be absent in traits and conformance tests. */
  readonly seat?: GatewaySeat;
}

/**
 * A balancer as scenarios choose it: its description, its options, and how to create it.
 *
 * @example `const defaults = <Options>(balancer: BalancerDefinition<Options>) => balancer.options.parse({})`
 */
export type BalancerDefinition<Options> = AlgorithmDefinition<Options, BalancerContext, Balancer>;

/**
 * A custom balancer. A scenario names it by the path of its file.
 *
 * @example
 * ```ts
 * export const anyone: CustomBalancer = {
 *   name: 'anyone',
 *   summary: 'Each replica is as likely as any other.',
 *   source: 'an example',
 *   complexity: 'O(1)',
 *   weakness: 'Blind to load and weight.',
 *   create: ({ random }) => ({
 *     update() {},
 *     pick: (eligible) => eligible[random.below(eligible.length)]!,
 *     onDone() {},
 *   }),
 * };
 * ```
 */
export type CustomBalancer<Options = unknown> = Custom<BalancerDefinition<Options>>;
