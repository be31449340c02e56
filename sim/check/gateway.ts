import type { ClusterMap } from '../algorithms/cluster-map.ts';
import { changedPartitions } from '../algorithms/map-changes.ts';
import type { NodeId } from '../host.ts';
import type { OperationEndEvent } from '../record/operations.ts';
import type { StoreEvent } from '../store/events.ts';
import { Check } from './check.ts';

/** The event that a gateway finished one attempt to read from or write to a data node. */
export type AttemptEvent = Extract<StoreEvent, { kind: 'attempt' }>;

/** Counters of one gateway process at the end of a run. */
export interface GatewayCounts {
  readonly node: NodeId;
  /** The number of well-formed requests that the gateway received. */
  readonly requests: number;
  /** The number of answers that the gateway sent to well-formed requests. */
  readonly answers: number;
  /** The number of finished attempts at data nodes, including retries. */
  readonly attempts: number;
  readonly retries: number;
}

export interface AttemptLimits {
  /** Maximum number of attempts that a client makes per block. Metadata requests are retried until their deadline. */
  readonly clientAttempts?: number | undefined;
  /** Returns a gateway's maximum number of attempts per client request, for a partition with this many owners. */
  readonly gatewayAttempts?: ((owners: number) => number) | undefined;
  /**
   * A gateway's retry budget: `ratio` of its first attempts, plus a `burst` per process that refills every `everyMs`.
   */
  readonly retries?: { readonly ratio: number; readonly burst: number; readonly everyMs?: number } | undefined;
}

/** How long a gateway may use a map that was replaced. */
const STALE_MS = 60_000;
const MAX_MAPS = 64;
const METADATA = '';

/**
 * Checks invariant I15: gateways pick only eligible replicas, answer each request once, and keep their attempts within
 * the budgets, where limits are given.
 */
export class GatewayCheck extends Check {
  readonly id = 'I15';
  readonly statement =
    'Each request is answered at most once, and a gateway picks only nodes that hold or receive the partition.';
  readonly #limits: AttemptLimits;
  /**
   * The recent cluster maps of metadata and of each gateway, newest last. They may differ, since a gateway may be cut
   * off, or get a map from a follower first.
   */
  readonly #maps = new Map<NodeId, { readonly map: ClusterMap; replacedMs: number }[]>();
  #newest: ClusterMap | undefined;
  readonly #attempts = new Map<
    NodeId,
    { first: number; retries: number; afterMiss: number; processes: number; sinceMs: number; untilMs: number }
  >();
  /** The largest number of owners that any partition has had. */
  #owners = 0;

  constructor(limits: AttemptLimits) {
    super();
    this.#limits = limits;
  }

  /** Checks at the end of the run that there were no more answers than requests, and that budgets were kept. */
  close(sent: number, answered: number, gateways: readonly GatewayCounts[] = []): void {
    if (answered > sent)
      this.tally.fail(`${answered} answers came to ${sent} requests`, { timeMs: null, event: 'answer' });
    for (const counts of gateways) this.#closeProcess(counts);
    this.#closeCounts(gateways);
    const { retries: budget } = this.#limits;
    if (budget === undefined) return;
    for (const [node, { first, retries: all, afterMiss, processes, sinceMs, untilMs }] of this.#attempts) {
      const retries = all - afterMiss;
      // The retry budget accumulates up to the burst size, or up to one retry if the burst is 0.
      const bursts = processes + Math.floor((untilMs - sinceMs) / (budget.everyMs ?? Number.POSITIVE_INFINITY));
      const most = Math.floor(budget.ratio * first + bursts * Math.max(1, budget.burst));
      if (retries > most)
        this.tally.fail(`${node} made ${retries} retries on ${first} first attempts; its budget allows ${most}`, {
          timeMs: null,
          node,
          event: 'attempt',
        });
      else this.tally.pass();
    }
  }

  /** Grants a restarted gateway another full burst of retries. */
  onRestart(node: NodeId): void {
    const attempts = this.#attempts.get(node);
    if (attempts !== undefined) attempts.processes++;
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} attempts and answers`, 'no attempt was seen'];
  }

  onAttempt(gateway: NodeId, event: AttemptEvent, nowMs: number): void {
    let attempts = this.#attempts.get(gateway);
    if (attempts === undefined) {
      attempts = { first: 0, retries: 0, afterMiss: 0, processes: 1, sinceMs: nowMs, untilMs: nowMs };
      this.#attempts.set(gateway, attempts);
    }
    attempts.untilMs = nowMs;
    if (event.retry) attempts.retries++;
    else attempts.first++;
    if (event.afterMiss) attempts.afterMiss++;
    if (this.#newest === undefined) return;
    const { backend, partition } = event;
    if (holds(this.#newest, partition, backend) || this.#heldLately(gateway, event, nowMs)) return this.tally.pass();
    this.tally.failAt(
      { timeMs: nowMs, node: gateway, key: `partition ${partition}`, event: 'attempt' },
      `${gateway} asked ${backend} for partition ${partition}, which it neither holds nor receives`,
    );
  }

  onOperation({ op, key, attempts }: OperationEndEvent, node: NodeId, nowMs: number): void {
    const most = this.#limits.clientAttempts;
    if (most === undefined || attempts <= most) return this.tally.pass();
    this.tally.failAt(
      { timeMs: nowMs, node, key, event: op },
      `a ${op} of ${key} took ${attempts} attempts; ${most} are allowed`,
    );
  }

  onMap(map: ClusterMap, nowMs: number, holder: NodeId = METADATA): void {
    const maps = this.#maps.get(holder) ?? [];
    const last = maps.at(-1);
    if (last !== undefined && map.epoch <= last.map.epoch) return;
    if (last !== undefined) last.replacedMs = nowMs;
    const usable = maps.filter(({ replacedMs }) => replacedMs > nowMs - STALE_MS);
    this.#maps.set(holder, [...usable.slice(1 - MAX_MAPS), { map, replacedMs: Number.POSITIVE_INFINITY }]);
    if (map.epoch <= (this.#newest?.epoch ?? 0)) return;
    for (const number of changedPartitions(this.#newest?.partitions ?? [], map.partitions)) {
      const { replicas = [], joining = [], readers = [] } = map.partitions[number] ?? {};
      this.#owners = Math.max(this.#owners, replicas.length + joining.length + readers.length);
    }
    this.#newest = map;
  }

  /** Checks that a gateway process sent no more answers than it had requests, and kept its limit of attempts. */
  #closeProcess({ node, requests, answers, attempts }: GatewayCounts): void {
    const witness = { timeMs: null, node, event: 'end of the run' };
    if (answers > requests) this.tally.fail(`${node} gave ${answers} answers to ${requests} requests`, witness);
    else this.tally.pass();
    const most = this.#limits.gatewayAttempts?.(this.#owners);
    if (most === undefined || attempts <= most * requests) return this.tally.pass();
    this.tally.fail(
      `${node} made ${attempts} attempts for ${requests} requests; ${most} are allowed for each`,
      witness,
    );
  }

  /** Checks that each gateway's counters of attempts and retries match the events that it reported. */
  #closeCounts(gateways: readonly GatewayCounts[]): void {
    for (const node of new Set(gateways.map((counts) => counts.node))) {
      const counted = { attempts: 0, retries: 0 };
      for (const counts of gateways) {
        if (counts.node !== node) continue;
        counted.attempts += counts.attempts;
        counted.retries += counts.retries;
      }
      const { first = 0, retries = 0 } = this.#attempts.get(node) ?? {};
      if (counted.attempts === first + retries && counted.retries === retries) this.tally.pass();
      else
        this.tally.fail(
          `${node} counted ${counted.attempts} attempts, ${counted.retries} of them retries, and reported ${first + retries} and ${retries}`,
          { timeMs: null, node, event: 'attempt' },
        );
    }
  }

  #heldLately(gateway: NodeId, { partition, backend }: AttemptEvent, nowMs: number): boolean {
    return [gateway, METADATA].some((holder) =>
      this.#maps
        .get(holder)
        ?.some(({ map, replacedMs }) => replacedMs > nowMs - STALE_MS && holds(map, partition, backend)),
    );
  }
}

function holds(map: ClusterMap, partition: number, node: NodeId): boolean {
  const entry = map.partitions[partition];
  if (entry === undefined) return false;
  const { replicas, joining, readers = [] } = entry;
  return replicas.includes(node) || joining.includes(node) || readers.includes(node);
}
