import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import { Check } from '../check.ts';

/** The event that a data node made a write durable. */
export type BlockAcceptedEvent = Extract<StoreEvent, { kind: 'block-accepted' }>;

/** Checks epoch fencing: a replica rejects writers with an old map once a writer with a newer map has written to it. */
export class FencingCheck extends Check {
  readonly id = 'I6-fencing';
  readonly statement =
    'No replica accepts a write under an older epoch after one under a newer epoch, nor under an epoch that it has not received.';
  /** The newest map epoch under which each node has accepted a write, by partition. */
  readonly #newest = new Map<NodeId, Map<number, number>>();

  onBlock({ id, partition, writerEpoch, nodeEpoch }: BlockAcceptedEvent, node: NodeId, nowMs: number): void {
    let newest = this.#newest.get(node);
    if (newest === undefined) {
      newest = new Map();
      this.#newest.set(node, newest);
    }
    const before = newest.get(partition) ?? 0;
    if (writerEpoch <= nodeEpoch && writerEpoch >= before) {
      if (writerEpoch > before) newest.set(partition, writerEpoch);
      return this.tally.pass();
    }
    const witness = { timeMs: nowMs, node, key: id, event: 'block-accepted' };
    const how =
      writerEpoch > nodeEpoch
        ? `under epoch ${writerEpoch}, though it knew no newer one than ${nodeEpoch}`
        : `of partition ${partition} under epoch ${writerEpoch} after one under epoch ${before}`;
    this.tally.failAt(witness, `${node} accepted block ${id} ${how}`);
  }

  /** Forgets the epochs that a node has accepted, since its replicas were destroyed with its disk. */
  onDestroyed(node: NodeId): void {
    this.#newest.delete(node);
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} writes to replicas`, 'no replica reported a write'];
  }
}
