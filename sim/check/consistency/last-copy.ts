import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import { Check } from '../check.ts';

type Missed = Extract<StoreEvent, { kind: 'read-missed' }>;

/** Checks that a read does not fail on replicas that lack a block while another replica holds it (invariant I8). */
export class SurvivingCopyReadCheck extends Check {
  readonly id = 'I8-last-copy';
  readonly statement = 'No read fails for a missing block while a healthy replica of the newest map holds it.';
  override readonly kind = 'liveness';
  readonly #blocksOn: (node: NodeId) => Iterable<string>;

  constructor(blocksOn: (node: NodeId) => Iterable<string>) {
    super();
    this.#blocksOn = blocksOn;
  }

  /** Counts a read that tried another replica after one lacked the block. */
  onContinued(): void {
    this.tally.pass();
  }

  onMissed(
    gateway: NodeId,
    { id, partition, epoch, ruledOut }: Missed,
    map: ClusterMap | undefined,
    nowMs: number,
  ): void {
    if (epoch !== map?.epoch) return;
    const holder = map.partitions[partition]?.replicas
      .filter((replica) => !ruledOut.includes(replica))
      .filter((replica) => map.nodes.some((node) => node.id === replica && node.liveness === 'up'))
      .find((replica) => [...this.#blocksOn(replica)].includes(id));
    if (holder === undefined) return this.tally.pass();
    this.tally.failAt(
      { timeMs: nowMs, node: gateway, key: `partition ${partition}`, event: 'read-missed' },
      `${gateway} gave up a read of block ${id} without asking ${holder}, which holds it`,
    );
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} attempts found no block`, 'no read met a replica that lacked its block'];
  }
}
