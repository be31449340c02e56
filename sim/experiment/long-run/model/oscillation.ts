import { itemAt } from '../../../base/collections.ts';
import type { MetadataSettings } from '../../../store/metadata/config.ts';

/** A rebalancer counts as oscillating once it has moved a partition's replicas this many times each, per fault. */
const MAX_MOVES_PER_FAULT = 4;

/** Notices a rebalancer that would move the same partitions for ever. */
export class OscillationWatch {
  isEndless = false;
  readonly #timesCopied: Uint32Array;
  readonly #maxTimes: number;

  constructor({ partitions, replication }: MetadataSettings, faults: number) {
    this.#timesCopied = new Uint32Array(partitions);
    this.#maxTimes = MAX_MOVES_PER_FAULT * replication * (faults + 1);
  }

  onCopied(partition: number): void {
    const times = itemAt(this.#timesCopied, partition) + 1;
    this.#timesCopied[partition] = times;
    this.isEndless ||= times > this.#maxTimes;
  }

  /** A rebalancer that follows the traffic does not oscillate. */
  onNewTraffic(): void {
    this.#timesCopied.fill(0);
  }
}
