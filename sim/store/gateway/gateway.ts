import { findAlgorithm, parseOptions } from '../../algorithms/algorithm.ts';
import type { Balancer, GatewaySeat } from '../../algorithms/balancers/balancer.ts';
import { balancers, createBalancer } from '../../algorithms/balancers/registry.ts';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { codeIn, codeOf } from '../../algorithms/codes/code.ts';
import { createRetryBudget } from '../../algorithms/retry-budgets/registry.ts';
import type { RetryBudget } from '../../algorithms/retry-budgets/retry-budget.ts';
import type { Boot, Exchange, Host, Message, NodeId, RandomStream, Service } from '../../host.ts';
import type { StoreEvent } from '../events.ts';
import { isValidGatewayRequest } from '../messages/block-shapes.ts';
import type { GatewayReply } from '../messages/gateway.ts';
import { isMapChanged } from '../messages/metadata.ts';
import { MetadataChannel } from '../metadata/channel.ts';
import { MapCache, type MapListener } from '../metadata/map-cache.ts';
import { PassiveHealth } from '../passive-health.ts';
import { Stepwise } from '../stripes/stepwise.ts';
import { type AccessEntry, AccessLog } from './access-log.ts';
import { Attempts } from './attempts.ts';
import { type GatewayConfig, inForce } from './config.ts';
import type { GatewayContext } from './context.ts';
import { BackendPool, type PooledBackend } from './health/backend-pool.ts';
import { BackendGuard } from './health/guard.ts';
import { HealthReporter } from './health/health-reporter.ts';
import { LoadProber } from './health/load-prober.ts';
import type { SwitchedOff } from './health/policy.ts';
import { ReplicaSelector } from './health/replica-selector.ts';
import { StragglerReporter } from './health/straggler-reporter.ts';
import { createLayers } from './layers.ts';
import type { MapRefresh } from './map-refresh.ts';
import { GatewayMetrics } from './metrics.ts';
import { compose, type Middleware, type Next } from './middleware.ts';
import { ReadProxy } from './read-proxy.ts';
import { RequestContext } from './request-context.ts';
import { StripeProxy } from './stripe-proxy.ts';
import { WriteFanout } from './write-fanout.ts';

/** The state of a running gateway, and its operator's controls. */
export interface GatewayView {
  readonly config: GatewayConfig;
  /** 0 until it has a map, and serves. */
  readonly epoch: number;
  /** No call to a data node is open, and every late replica of a write has been reported to metadata. */
  readonly isIdle: boolean;
  readonly metrics: Readonly<GatewayMetrics>;
  /** What the layer `access-log` has kept, oldest first; none without that layer. */
  accessLog(): readonly AccessEntry[];
  /** Policies that the settings name and that do nothing now, by their own rule. */
  switchedOff(): readonly SwitchedOff[];
  /**
   * Reloads these or the same settings without an interruption: a successor without any state takes over as soon as it
   * has a map, and this one finishes its requests.
   */
  reload(settings?: GatewayConfig): void;
  /** Reads from this data node only as a last resort, until the returned function is called or the gateway reloads. */
  disable(id: NodeId): () => void;
}

/**
 * A reverse proxy for blocks. A request passes the middleware, is directed to the owners of its partition, and one of
 * them (read: the balancer's choice) or all of them (write) get it.
 */
export class Gateway implements GatewayContext, Service, MapListener, GatewayView {
  readonly host: Host;
  readonly config: GatewayConfig;
  readonly balancer: Balancer;
  /** The id of the balancer's next pick. */
  nextPickId = 0;
  readonly replicaSelector: ReplicaSelector;
  readonly budget: RetryBudget;
  readonly health: PassiveHealth<PooledBackend>;
  readonly guard: BackendGuard;
  readonly metrics = new GatewayMetrics();
  readonly attempts: Attempts = new Attempts(this);
  readonly reporter: HealthReporter;
  readonly stragglers: StragglerReporter;
  /** For pauses before retries. */
  readonly jitter: RandomStream;
  /** Notified of each new map while they are in this set. */
  readonly refreshes = new Set<MapRefresh>();
  readonly coding: Stepwise;
  /** Known with the first map. */
  code = codeOf(1, 0);
  readonly #pool: BackendPool;
  readonly #prober: LoadProber;
  readonly #maps: MapCache;
  readonly #layers: readonly Middleware[];
  readonly #enter: Next;
  readonly #startSuccessor: (config: GatewayConfig, predecessor: Gateway) => void;
  #predecessor: Gateway | undefined;
  #serving = false;
  /** The newest map that the predecessor had when this gateway took over. */
  #inheritedEpoch = 0;
  /** How this gateway first learned that a newer map exists. */
  #mapVia: 'push' | 'stale-answer' | 'refresh' = 'refresh';

  /** @param startSuccessor - Starts another gateway on the same host, in the place of the given one. */
  constructor(
    host: Host,
    config: GatewayConfig,
    startSuccessor: (config: GatewayConfig, predecessor: Gateway) => void,
    predecessor: Gateway | undefined,
  ) {
    this.#startSuccessor = startSuccessor;
    this.#predecessor = predecessor;
    this.host = host;
    this.config = config;
    this.coding = new Stepwise(host.timers);
    this.balancer = createBalancer(config.balancer.name, config.balancer.options, {
      random: host.random.stream('balancer'),
      nowMs: () => host.clock.nowMs(),
      reportMs: () => host.clock.reportMs?.(),
      probe: ({ id }) => this.#prober.ask(id),
      ...positionAmong(config.gateways, host.id),
    });
    this.#pool = new BackendPool(this.balancer, config.healthChecks);
    this.#prober = new LoadProber(host, this.#pool, this.balancer);
    this.replicaSelector = new ReplicaSelector(this.#pool);
    this.budget = createRetryBudget(config.retryBudget, host.clock);
    this.health = new PassiveHealth(config.passiveHealth);
    this.guard = new BackendGuard(host, this.#pool, this.health, this.metrics, config);
    this.jitter = host.random.stream('retry-backoff');
    const channel = new MetadataChannel(host, config);
    this.stragglers = new StragglerReporter(host, channel, config.confirmEveryMs);
    this.reporter = new HealthReporter(host, channel, this.#pool, config);
    this.#maps = new MapCache(host, channel, config.mapPollMs, this);
    this.#layers = createLayers(host, config.middleware, config);
    this.#enter = compose(this.#layers, (context) => this.#proxy(context));
  }

  /** The epoch of the map that routes requests. */
  get epoch(): number {
    return this.#maps.epoch;
  }

  get isIdle(): boolean {
    return this.stragglers.isIdle && this.#pool.table.every(({ inFlight }) => inFlight === 0);
  }

  /** Serves only once it has a map: before that it could answer nothing but "unavailable". */
  start(): void {
    this.#maps.start();
  }

  onMap(map: ClusterMap): void {
    const { writeQuorum } = this.config;
    if (map.quorums === undefined && writeQuorum > map.replication)
      throw new RangeError(
        `writeQuorum: found ${writeQuorum}, accepted: at most the replication of the map, ${map.replication}`,
      );
    this.code = codeIn(map);
    this.#pool.update(map);
    this.replicaSelector.update(map);
    this.guard.update();
    this.#reportMap(map);
    if (!this.#serving) {
      this.#serving = true;
      this.host.network.serve(this);
      this.#prober.start();
      if (this.#predecessor !== undefined) this.#predecessor.#retire();
      this.#predecessor = undefined;
    }
    for (const refresh of [...this.refreshes]) refresh.onMap();
  }

  noticeEpoch(epoch: number): void {
    if (epoch <= this.epoch) return;
    if (this.#mapVia === 'refresh') this.#mapVia = 'stale-answer';
    this.#maps.noticeEpoch(epoch);
  }

  onRequest(message: Message, exchange: Exchange): void {
    if (!isValidGatewayRequest(message) || !this.replicaSelector.has(message.block.partition)) {
      const reply: GatewayReply = { kind: 'gateway.error', error: 'bad-request', attempts: 0, epoch: this.epoch };
      this.metrics.onAnswer(reply);
      exchange.reply(reply);
      return;
    }
    this.metrics.requests += 1;
    this.noticeEpoch(message.epoch);
    this.#enter(new RequestContext(message, exchange, this.#layers, this.metrics));
  }

  accessLog(): readonly AccessEntry[] {
    return this.#layers.flatMap((layer) => (layer instanceof AccessLog ? layer.entries() : []));
  }

  switchedOff(): readonly SwitchedOff[] {
    const { offBecause } = this.balancer;
    const { name } = this.config.balancer;
    const policies = this.guard.switchedOff();
    if (offBecause === undefined) return policies;
    return [{ policy: typeof name === 'string' ? name : name.name, why: offBecause }, ...policies];
  }

  reload(settings = this.config): void {
    this.#startSuccessor(inForce(settings), this);
  }

  disable(id: NodeId): () => void {
    const backend = this.#pool.get(id);
    backend?.disable(1);
    return () => backend?.disable(-1);
  }

  onMessage(message: Message, _from: NodeId): void {
    if (isMapChanged(message) && message.epoch > this.epoch && this.#mapVia === 'refresh') this.#mapVia = 'push';
    this.#maps.onMessage(message);
  }

  /** Leaves out only what a predecessor has reported: the checks must see a map that repeats or goes back. */
  #reportMap(map: ClusterMap): void {
    this.#inheritedEpoch = this.#predecessor?.epoch ?? this.#inheritedEpoch;
    const seen: StoreEvent = { kind: 'map-seen', epoch: map.epoch, via: this.#mapVia, map };
    if (map.epoch > this.#inheritedEpoch && !this.guard.isRetired) this.host.trace.emit(seen);
    this.#mapVia = 'refresh';
  }

  /** A successor has taken over. Stops everything that open requests do not need. */
  #retire(): void {
    this.#maps.stop();
    this.#prober.stop();
    this.guard.retire();
  }

  #proxy(context: RequestContext): void {
    const { request } = context;
    if (this.code.striped) new StripeProxy(this, context).start();
    else if (request.kind === 'gateway.get') new ReadProxy(this, context, request).start();
    else new WriteFanout(this, context, request).start();
  }
}

/**
 * Boots a gateway.
 *
 * @param onStart - Gets a read-only view of the gateway at each of its starts and reloads. Its counters start again
 * each time.
 * @throws AlgorithmError or RangeError on an unknown balancer, option or middleware, naming it, before anything starts.
 */
export function gateway(settings: GatewayConfig, onStart?: (view: GatewayView) => void): Boot {
  const config = inForce(settings);
  const { name, options } = config.balancer;
  parseOptions('balancer', findAlgorithm('balancer', balancers, name), options);
  for (const layer of config.middleware)
    if (typeof layer !== 'string') parseOptions('layer', layer.name, layer.options);
  return (host) => {
    const begin = (current: GatewayConfig, predecessor?: Gateway): void => {
      const started = new Gateway(host, current, begin, predecessor);
      onStart?.(started);
      started.start();
    };
    begin(config);
  };
}

/** The position of gateway `id` among all gateways; nothing if it is not listed. */
function positionAmong(gateways: GatewayConfig['gateways'], id: NodeId): { readonly seat?: GatewaySeat } {
  const position = gateways.findIndex((gateway) => gateway.id === id);
  const own = gateways[position];
  return own === undefined ? {} : { seat: { zone: own.zone, position, zones: gateways.map(({ zone }) => zone) } };
}
