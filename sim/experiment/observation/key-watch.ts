import { LRUCache } from 'lru-cache';
import type { KeyspaceInfo, ServedEvent } from '../../record/hotspots/node-work.ts';
import type { RunRecord } from '../../record/schema.ts';
import { keyMapOf } from '../../traffic/key-space/key-map.ts';
import { KeySample } from '../../traffic/key-space/key-sample.ts';
import type { Load, TrafficPlan } from '../../traffic/plan.ts';
import type { TrafficRequest } from '../../traffic/request.ts';
import { partitionsPerRangeOf } from '../cluster/key-ranges.ts';
import { hasNewDataPolicy } from '../schema/new-data.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';

/** How many recent requests are remembered with their tenant. Must exceed the number of requests in flight. */
const MAX_REMEMBERED = 50_000;

/** Records which keys the loads request, for the key map of ordered keys and to attribute requests to tenants. */
export class RequestedKeyTracker implements KeyspaceInfo {
  readonly rangeLength: number | undefined;
  readonly placesNewData: boolean;
  readonly #plan: TrafficPlan;
  readonly #sample: KeySample | undefined;
  readonly #tenants: LRUCache<string, string> | undefined;

  constructor(cluster: ClusterSpec, plan: TrafficPlan) {
    this.#plan = plan;
    this.placesNewData = hasNewDataPolicy(cluster);
    if (plan.names.length > 1) this.#tenants = new LRUCache({ max: MAX_REMEMBERED });
    if (cluster.keyLayout !== 'ordered') return;
    this.rangeLength = partitionsPerRangeOf(cluster);
    this.#sample = new KeySample();
  }

  watched(loads: readonly Load[]): readonly Load[] {
    if (this.#sample === undefined && this.#tenants === undefined) return loads;
    return loads.map((load) => ({
      ...load,
      source: { next: (nowMs) => this.#recordRequest(load.source.next(nowMs), load.name) },
    }));
  }

  /** The load that a key belongs to. A key that several loads share belongs to the load that requested it last. */
  tenantOf(key: string, op: ServedEvent['op']): string | undefined {
    return this.#tenants?.peek(`${op === 'read' ? 'get' : 'put'} ${key}`);
  }

  finish(): Pick<RunRecord, 'keyMap'> {
    if (this.#sample === undefined) return {};
    const { keySpace, durationMs } = this.#plan;
    for (const { key } of keySpace) this.#sample.addKey(key);
    return { keyMap: keyMapOf(this.#sample.sorted(), { startMs: 0, durationMs, gridMs: 1 }) };
  }

  #recordRequest(request: TrafficRequest | undefined, tenant: string): TrafficRequest | undefined {
    if (request === undefined) return undefined;
    this.#sample?.add(request.key, request.op, request.atMs);
    this.#tenants?.set(`${request.op} ${request.key}`, tenant);
    return request;
  }
}
