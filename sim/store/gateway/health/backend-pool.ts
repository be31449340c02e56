import type { Backend, Balancer } from '../../../algorithms/balancers/balancer.ts';
import type { ClusterMap, MapNode } from '../../../algorithms/cluster-map.ts';
import type { NodeId } from '../../../host.ts';
import type { PeerFailureState } from '../../passive-health.ts';
import { TrafficWindow } from '../traffic-window.ts';

/**
 * What the map says of a data node as a source of reads: `healthy` (up and not gray), `degraded` (suspect or gray: read
 * only where no healthy one can be), `down` (the last resort, because a failure detector may be wrong).
 */
export type BackendHealth = 'healthy' | 'degraded' | 'down';

/** Bits of {@link PooledBackend.exclusions}: why a policy of this gateway leaves the backend out. */
export const EJECTED = 1;
export const CIRCUIT_OPEN = 2;
const DISABLED = 4;

/** A data node, and what this gateway knows of it. */
export class PooledBackend implements Backend, PeerFailureState {
  readonly id: NodeId;
  index = 0;
  zone: string;
  /** What balancers see: the map's weight times {@link ramp}. */
  weight: number;
  inFlight = 0;
  /** Retries among the requests in flight. */
  retriesInFlight = 0;
  health: BackendHealth;
  /** If it is degraded: whether for a gray failure, and not as a suspect. */
  isGray = false;
  /** Why it is left out, as bits; 0 if it is not. */
  exclusions = 0;
  /**
   * Whether the backend's circuit is half-open. A read then runs to its end even if the caller gives up. A client gives
   * up as soon as another block of the object is refused; with cancelled probes the circuit would never close.
   */
  awaitsProbes = false;
  /** Share of its weight that it may take by now: 1 unless it is starting slowly. */
  ramp = 1;
  fails = 0;
  failedMs = 0;
  checkedMs = 0;
  /** Since the last report. */
  readonly traffic = new TrafficWindow();
  #disables = 0;

  constructor(node: MapNode) {
    this.id = node.id;
    this.zone = node.zone;
    this.weight = node.weight;
    this.health = healthOf(node);
  }

  /** Disables may overlap: the backend is back when each has been undone. */
  disable(change: 1 | -1): void {
    this.#disables = Math.max(0, this.#disables + change);
    this.exclusions = this.#disables > 0 ? this.exclusions | DISABLED : this.exclusions & ~DISABLED;
  }

  /** True if both the map and all policies consider it healthy. */
  get isHealthy(): boolean {
    return this.health === 'healthy' && this.exclusions === 0;
  }
}

/**
 * The data nodes that may be sent requests, by id. Entries outlive changes of the map, so that counts of open requests
 * do too.
 */
export class BackendPool {
  readonly #balancer: Balancer;
  readonly #healthChecks: boolean;
  readonly #byId = new Map<NodeId, PooledBackend>();
  #table: readonly PooledBackend[] = [];
  #weights = new Map<NodeId, number>();

  /** @param healthChecks - Without them every backend counts as healthy, whatever the map says of it. */
  constructor(balancer: Balancer, healthChecks = true) {
    this.#balancer = balancer;
    this.#healthChecks = healthChecks;
  }

  /** All backends, each at its `index`. */
  get table(): readonly PooledBackend[] {
    return this.#table;
  }

  get(id: NodeId): PooledBackend | undefined {
    return this.#byId.get(id);
  }

  /**
   * Takes over the nodes of a new map, and forgets nodes that left. The balancer gets them by {@link reweigh}, after
   * the policies have set the weights of new nodes.
   *
   * @throws RangeError naming a node that is listed twice or has no finite weight above 0. Nothing is changed then.
   */
  update(map: ClusterMap): void {
    checkNodes(map);
    const table: PooledBackend[] = [];
    this.#weights = new Map(map.nodes.map(({ id, weight }) => [id, weight]));
    for (const node of map.nodes) {
      if (node.membership === 'left') continue;
      let backend = this.#byId.get(node.id);
      if (backend === undefined) {
        backend = new PooledBackend(node);
        this.#byId.set(node.id, backend);
      }
      backend.zone = node.zone;
      backend.health = this.#healthChecks ? healthOf(node) : 'healthy';
      backend.isGray = node.gray;
      backend.index = table.length;
      table.push(backend);
    }
    for (const [id, backend] of [...this.#byId]) if (table[backend.index] !== backend) this.#byId.delete(id);
    this.#table = table;
  }

  /** Computes the weights again and passes the table to the balancer. */
  reweigh(): void {
    for (const backend of this.#table)
      backend.weight = (this.#weights.get(backend.id) ?? backend.weight) * backend.ramp;
    this.#balancer.update(this.#table);
  }
}

function healthOf({ liveness, gray }: MapNode): BackendHealth {
  if (liveness === 'down') return 'down';
  return liveness === 'suspect' || gray ? 'degraded' : 'healthy';
}

function checkNodes({ epoch, nodes }: ClusterMap): void {
  const seen = new Set<NodeId>();
  for (const { id, weight } of nodes) {
    if (seen.has(id)) throw new RangeError(`map ${epoch}: nodes: found ${id} twice, accepted: distinct ids`);
    seen.add(id);
    if (!(weight > 0 && Number.isFinite(weight)))
      throw new RangeError(`map ${epoch}: node ${id}: weight: found ${weight}, accepted: a finite number above 0`);
  }
}
