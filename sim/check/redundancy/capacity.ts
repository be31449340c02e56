import type { NodeId } from '../../host.ts';
import type { OperationEndEvent } from '../../record/operations.ts';
import { Check } from '../check.ts';

export interface DiskSpaceUsage {
  readonly usedBytes: number;
  /** Bytes that are reserved, but not yet written, for incoming copies and for segments that are being rewritten. */
  readonly reservedBytes: number;
  readonly capacityBytes: number;
}

/**
 * Checks invariant I10: no disk holds or has reserved more than its capacity, and data can always be deleted from a
 * full one.
 */
export class CapacityCheck extends Check {
  readonly id = 'I10';
  readonly statement =
    'No disk holds more bytes than its capacity, including reservations, and no delete is refused for lack of space.';
  #fullest = 0;

  /** Checks a disk's usage against its capacity. `event` names the event that prompted the check. */
  onDisk(
    node: NodeId,
    { usedBytes, reservedBytes, capacityBytes }: DiskSpaceUsage,
    nowMs: number,
    event = 'look',
  ): void {
    const fullness = usedBytes / capacityBytes;
    if (fullness > this.#fullest) this.#fullest = fullness;
    if (usedBytes + reservedBytes <= capacityBytes) return this.tally.pass();
    const reserved = reservedBytes === 0 ? '' : ` and has promised room for ${reservedBytes} more`;
    this.tally.failAt(
      { timeMs: nowMs, node, event },
      `${node} holds ${usedBytes} bytes${reserved}; its capacity is ${capacityBytes}`,
    );
  }

  onDelete({ key, status, error }: OperationEndEvent, node: NodeId, nowMs: number): void {
    if (status === 'ok') return this.tally.pass();
    if (!error.includes('space') && !error.includes('full')) return;
    this.tally.failAt(
      { timeMs: nowMs, node, key, event: 'delete' },
      `a delete of ${key} was refused for lack of space (${error})`,
    );
  }

  protected details(): [string, string] {
    return [`the fullest disk was ${Math.round(this.#fullest * 1000) / 10} % full`, 'no disk was read'];
  }
}
