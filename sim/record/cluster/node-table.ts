import type { NodeId } from '../../host.ts';
import { NODE_STATES, type NodeRecord, type NodeState } from '../schema.ts';

/** A node, as described to the recorder. */
export interface NodeInfo {
  readonly id: NodeId;
  readonly name?: string | undefined;
  readonly role: NodeRecord['role'];
  readonly zone: string;
  readonly rack: string;
  readonly host?: string | undefined;
  readonly weight: number;
  /** Its fair share of the requests; `weight` by default. */
  readonly loadWeight?: number;
  /** For how long a request keeps it busy while it is healthy. Unknown for real processes. */
  readonly workMs?: (op: 'read' | 'write', sizeBytes: number, isCached?: boolean) => number;
  /** Its read cache; undefined if the scenario does not speak of one. */
  readonly cacheBytes?: number | undefined;
  /** When it joins, infinite if not known yet; 0 by default. It is absent until it is reported as up. */
  readonly fromMs?: number;
}

/** Actual state of a node's process, which the cluster may not have noticed. */
export type ProcessState = 'absent' | 'up' | 'paused' | 'down';

/** Something that happened to a node: "data-3 went down". */
export interface NodeChange {
  readonly node: string;
  readonly atMs: number;
  readonly text: string;
}

/** One node's counts and its states over time. */
export class TrackedNode {
  readonly info: NodeInfo;
  readonly index: number;
  /** Requests that it answered or ended, since the start. */
  requests = 0;
  errors = 0;
  /** Blocks that it has read for clients, and those among them that its cache held. */
  reads = 0;
  cachedReads = 0;
  /** Requests that a gateway sent to data nodes after warm-up. */
  forwarded = 0;
  /** Its share of the requests. It never changes: a new weight is no new hardware. */
  readonly loadWeight: number;
  /** Its share of the stored data, by the cluster map. */
  dataWeight: number;
  #process: ProcessState;
  #membership: 'active' | 'draining' | 'left' = 'active';
  #liveMs = 0;
  #liveSinceMs = 0;
  #worst: number;
  #presentSinceMs: number;

  constructor(info: NodeInfo, index: number, process: ProcessState) {
    this.info = info;
    this.index = index;
    this.loadWeight = info.loadWeight ?? info.weight;
    this.dataWeight = info.weight;
    this.#process = process;
    this.#presentSinceMs = process === 'absent' ? Number.POSITIVE_INFINITY : 0;
    this.#worst = NODE_STATES.indexOf(this.state);
  }

  get process(): ProcessState {
    return this.#process;
  }

  get state(): NodeState {
    if (this.#process === 'absent') return 'absent';
    if (this.#membership === 'left') return 'left';
    if (this.#process !== 'up') return this.#process;
    return this.#membership === 'draining' ? 'draining' : 'up';
  }

  /** When its process was first there; infinite while it is absent. */
  get presentSinceMs(): number {
    return this.#presentSinceMs;
  }

  /** It runs and is a member of the cluster, so it should have its share of the load. */
  get live(): boolean {
    return this.#process === 'up' && this.#membership !== 'left';
  }

  setProcess(process: ProcessState, nowMs: number): void {
    this.#accrueLiveTime(nowMs);
    if (process !== 'absent') this.#presentSinceMs = Math.min(this.#presentSinceMs, nowMs);
    this.#process = process;
    this.#updateWorstState();
  }

  /** Returns true if the membership changed. */
  setMembership(membership: 'active' | 'draining' | 'left', nowMs: number): boolean {
    if (membership === this.#membership) return false;
    this.#accrueLiveTime(nowMs);
    this.#membership = membership;
    this.#updateWorstState();
    return true;
  }

  /** How long it has been live by `nowMs`, altogether. */
  liveMs(nowMs: number): number {
    return this.#liveMs + (this.live ? nowMs - this.#liveSinceMs : 0);
  }

  /** Index of the worst state since the last call. */
  takeWorstState(): number {
    const worst = this.#worst;
    this.#worst = NODE_STATES.indexOf(this.state);
    return worst;
  }

  #accrueLiveTime(nowMs: number): void {
    if (this.live) this.#liveMs += nowMs - this.#liveSinceMs;
    this.#liveSinceMs = nowMs;
  }

  #updateWorstState(): void {
    this.#worst = Math.max(this.#worst, NODE_STATES.indexOf(this.state));
  }
}

/** All nodes of a run, in the order in which they were named. */
export class NodeTable {
  readonly all: TrackedNode[] = [];
  readonly data: TrackedNode[] = [];
  readonly #byId = new Map<NodeId, TrackedNode>();

  constructor(nodes: readonly NodeInfo[]) {
    for (const info of nodes) {
      if (this.#byId.has(info.id)) throw new Error(`recorder: node ${info.id} is named twice; ids are unique`);
      const node = new TrackedNode(info, this.all.length, (info.fromMs ?? 0) > 0 ? 'absent' : 'up');
      this.#byId.set(info.id, node);
      this.all.push(node);
      if (info.role === 'data') this.data.push(node);
    }
  }

  has(id: NodeId): boolean {
    return this.#byId.has(id);
  }

  /** Throws for an unknown node: its events are an error of the harness. */
  get(id: NodeId): TrackedNode {
    const node = this.#byId.get(id);
    if (node === undefined) {
      throw new Error(`recorder: node ${id} is unknown; known are ${this.all.map(({ info }) => info.id).join(', ')}`);
    }
    return node;
  }
}
