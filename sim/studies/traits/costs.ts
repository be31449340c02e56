import type { Backend, Balancer } from '../../algorithms/balancers/balancer.ts';
import { seededStream } from '../../algorithms/balancers/shared/seeded-stream.ts';
import { REQUESTS } from '../../algorithms/balancers/traits/pool.ts';
import { nodesOf } from '../../algorithms/placements/traits/layout.ts';
import { NEW_CLUSTER } from '../../algorithms/placements/traits/starts.ts';
import { viewOf } from '../../algorithms/rebalancers/traits/scene.ts';
import { AT_REST } from '../../algorithms/rebalancers/traits/starts.ts';
import { equalWeights, times } from '../../algorithms/traits/trait.ts';
import { itemAt } from '../../base/collections.ts';
import type { Family } from '../../experiment/schema/scenario-schema.ts';
import { balancerOf, type Choice, placementOf, rebalancerOf } from './measure.ts';

/**
 * The workloads whose time and memory are measured, on a small and a large cluster. They run without the contract
 * guards.
 */

export interface Work {
  /** Makes one call of the algorithm. */
  step(position: number): void;
  /** The algorithm's instance, whose memory is measured. */
  readonly held?: unknown;
}

export interface Cost {
  readonly name: string;
  /** For a time cost: the call that is timed, and the size of the cluster, both in words. */
  readonly timed?: { readonly call: string; readonly among: string };
  /** The call is made only at a start or a change of members. */
  readonly isRare?: true;
  /** For a memory cost: how many calls to make before the memory is measured. Absent for a time cost. */
  readonly steps?: number;
  /** Builds the algorithm and its workload. The algorithm reads the time from `clock`. */
  prepare(choice: Choice, clock: { nowMs: number }): Work;
}

/** A slower call is timed only once, since comparing two revisions takes 48 samples. */
export const MAX_CALL_MS = 250;

const SMALL_CLUSTER = 8;
const LARGE_CLUSTER = 300;
/** The number of requests in flight at any time. */
const OPEN_REQUESTS = 16;

function timedCostLabel(call: string, among: string) {
  return { name: `time of ${call}, ${among}`, timed: { call, among } };
}

function withoutGuards<Part>(part: Part): Part {
  return typeof part === 'object' && part !== null && 'unguarded' in part ? (part.unguarded as Part) : part;
}

type OwnBackend = Omit<Backend, 'inFlight'> & { inFlight: number };

function createBackends(count: number, first = 0): OwnBackend[] {
  return times(count, (index) => ({
    id: `data-${first + index}`,
    index,
    zone: `zone-${index % 3}`,
    weight: 1,
    inFlight: 0,
  }));
}

/**
 * A minimal gateway that does only what the balancer's contract demands, so that the measured time is the balancer's.
 */
class BareGateway {
  readonly balancer: Balancer;
  readonly #clock: { nowMs: number };
  readonly #open: { backend: OwnBackend; pickId: number }[] = [];
  readonly #probed: Backend[] = [];
  #table: readonly OwnBackend[] = [];
  #picks = 0;
  #refreshMs = 0;

  constructor(choice: Choice, clock: { nowMs: number }, table: readonly OwnBackend[]) {
    this.#clock = clock;
    const probe = (backend: Backend) => void this.#probed.push(backend);
    this.balancer = withoutGuards(balancerOf(choice)({ random: seededStream(1), nowMs: () => clock.nowMs, probe }));
    this.update(table);
  }

  /** Updates the backends and then picks once, since a balancer may defer rebuilding until the next pick. */
  update(table: readonly OwnBackend[]): void {
    this.#table = table;
    this.balancer.update(table);
    this.send();
  }

  send(eligible = this.#table): void {
    const pickId = this.#picks++;
    const nowMs = ++this.#clock.nowMs;
    const old = this.#open[pickId % OPEN_REQUESTS];
    if (old !== undefined) {
      old.backend.inFlight--;
      this.balancer.onFeedback?.(old.backend, {
        kind: 'answer',
        inFlight: old.backend.inFlight,
        serviceMs: OPEN_REQUESTS,
      });
      this.balancer.onDone(old.backend, 'ok', OPEN_REQUESTS, old.pickId);
    }
    if (nowMs >= this.#refreshMs) this.#refreshMs = nowMs + (this.balancer.refresh?.(this.#table) ?? Infinity);
    const backend: OwnBackend = this.balancer.pick(eligible, itemAt(REQUESTS, pickId % REQUESTS.length), pickId);
    backend.inFlight++;
    this.#open[pickId % OPEN_REQUESTS] = { backend, pickId };
    this.#answerProbes();
  }

  /** Without answers, a balancer that probes would be timed on its fallback. */
  #answerProbes(): void {
    for (let backend = this.#probed.pop(); backend !== undefined; backend = this.#probed.pop())
      this.balancer.onFeedback?.(backend, { kind: 'probe', inFlight: backend.inFlight, latencyMs: OPEN_REQUESTS });
  }
}

function balancerCosts(size: number): Cost[] {
  /** Replacing all backends repeatedly reveals a balancer that keeps state for removed backends. */
  const stepsPerTable = size === SMALL_CLUSTER ? 20 : 250;
  return [
    {
      ...timedCostLabel('a pick', `${size} backends`),
      prepare(choice, clock) {
        const gateway = new BareGateway(choice, clock, createBackends(size));
        return { step: () => gateway.send() };
      },
    },
    {
      ...timedCostLabel('a pick of 3 replicas', `${size} backends`),
      prepare(choice, clock) {
        const table = createBackends(size);
        const sets = times(size, (first) => times(3, (i) => itemAt(table, (first + 3 * i) % size)));
        const gateway = new BareGateway(choice, clock, table);
        return { step: (i) => gateway.send(sets[i % size]) };
      },
    },
    {
      ...timedCostLabel('building', `${size} backends`),
      isRare: true,
      prepare: (choice, clock) => ({ step: () => void new BareGateway(choice, clock, createBackends(size)) }),
    },
    {
      ...timedCostLabel('an update', `${size} backends`),
      isRare: true,
      prepare(choice, clock) {
        const all = createBackends(size);
        const tables = [all.slice(0, -1), all];
        const gateway = new BareGateway(choice, clock, all);
        return { step: (i) => gateway.update(itemAt(tables, i % 2)) };
      },
    },
    {
      name: `memory, ${size} backends`,
      steps: size === SMALL_CLUSTER ? 4_000 : 1_000,
      prepare(choice, clock) {
        const gateway = new BareGateway(choice, clock, createBackends(size));
        const step = (i: number) =>
          i % stepsPerTable === 0 ? gateway.update(createBackends(size, (size * i) / stepsPerTable)) : gateway.send();
        return { step, held: gateway.balancer };
      },
    },
  ];
}

function placementCosts(size: number): Cost[] {
  const nodes = nodesOf(NEW_CLUSTER, 1, equalWeights(size)).map((node, i) => ({ ...node, zone: `zone-${i % 3}` }));
  const builderOf = ({ name, options }: Choice) => placementOf({ name: withoutGuards(name), options });
  const lookingUp = (choice: Choice): Work => {
    const placement = builderOf(choice)(nodes);
    return { step: (i) => void placement.replicas(i % 4_096, 3), held: placement };
  };
  return [
    { ...timedCostLabel('a look-up', `${size} nodes`), prepare: lookingUp },
    {
      ...timedCostLabel('building', `${size} nodes`),
      isRare: true,
      prepare: (choice) => ({ step: () => void builderOf(choice)(nodes).replicas(0, 3) }),
    },
    {
      ...timedCostLabel('an update', `${size} nodes`),
      isRare: true,
      prepare(choice) {
        const build = builderOf(choice);
        const before = build(nodes.slice(0, -1)).table?.();
        return { step: () => void build(nodes, before).replicas(0, 3) };
      },
    },
    { name: `memory, ${size} nodes`, steps: 1_000, prepare: lookingUp },
  ];
}

function rebalancerCosts(size: number): Cost[] {
  const planning = (joining: number) => (choice: Choice) => {
    const nodes = times(size, (i) => ({
      zone: `zone-${i % 3}`,
      membership: i < joining ? ('joining' as const) : ('active' as const),
    }));
    const view = viewOf({ nodes, partitions: 10 * size }, AT_REST, 1);
    const rebalancer = withoutGuards(rebalancerOf(choice)());
    return { step: (i: number) => void rebalancer.plan({ ...view, nowMs: view.nowMs + i }), held: rebalancer };
  };
  return [
    { ...timedCostLabel('a plan after a join', `${size} nodes`), prepare: planning(Math.ceil(size / 10)) },
    { ...timedCostLabel('a plan at rest', `${size} nodes`), prepare: planning(0) },
    { name: `memory, ${size} nodes`, steps: 600 / size, prepare: planning(Math.ceil(size / 10)) },
  ];
}

export const COSTS: Readonly<Record<Family, readonly Cost[]>> = {
  balancer: [SMALL_CLUSTER, LARGE_CLUSTER].flatMap(balancerCosts),
  placement: [SMALL_CLUSTER, LARGE_CLUSTER].flatMap(placementCosts),
  rebalancer: [12, 120].flatMap(rebalancerCosts),
};

export function unitOf({ steps }: Cost): 'ms' | 'bytes' {
  return steps === undefined ? 'ms' : 'bytes';
}
