import type { NodeId } from '../../../host.ts';
import type { ModelNode } from '../model/model-node.ts';
import type { Disk } from '../start/disks.ts';

interface Call {
  readonly atMs: number;
  readonly shardsLeft: number;
  readonly partitions: number;
  readonly down: readonly Disk[];
  /** When no partition had so few any more. */
  untilMs?: number;
}

/** Finds the moment with the fewest shards in service, and of those the one that hit the most partitions. */
export class ClosestCall {
  worst: Call | undefined;
  readonly #nodes: ReadonlyMap<NodeId, ModelNode>;
  readonly #shardsOf = new Map<number, number>();
  /** Degraded partitions, by the shards that they have left. */
  readonly #withShards: readonly Set<number>[];

  constructor(nodes: ReadonlyMap<NodeId, ModelNode>, width: number) {
    this.#nodes = nodes;
    this.#withShards = Array.from({ length: width }, () => new Set());
  }

  set(partition: number, shards: number): void {
    this.#withShards[this.#shardsOf.get(partition) ?? shards]?.delete(partition);
    this.#withShards[shards]?.add(partition);
    this.#shardsOf.set(partition, shards);
  }

  tick(nowMs: number, ownersOf: (partition: number) => readonly NodeId[]): void {
    const { worst } = this;
    const shardsLeft = this.#withShards.findIndex(({ size }) => size > 0);
    const hit = this.#withShards[shardsLeft];
    if (worst && (hit === undefined || shardsLeft > worst.shardsLeft)) worst.untilMs ??= nowMs;
    if (hit === undefined || (worst && (shardsLeft - worst.shardsLeft || worst.partitions - hit.size) >= 0)) return;
    const owners = new Set([...hit].flatMap(ownersOf));
    const stopped = [...this.#nodes.values()].flatMap(({ process, disk }) => (process === 'serving' ? [] : disk));
    const hosts = new Set(stopped.flatMap(({ id, host }) => (owners.has(id) ? host : [])));
    this.worst = { atMs: nowMs, shardsLeft, partitions: hit.size, down: stopped.filter(({ host }) => hosts.has(host)) };
  }
}
