import type { DiskHandler, DiskResult, Host } from '../../../host.ts';
import { encodeName, IDENTITY_FILE } from './disk-identity.ts';

const APPENDED = 0;
const SYNCED = 1;

/**
 * The cluster that the blocks on this disk belong to. It is written before the first block is accepted, and sent with
 * each registration. So a metadata service that has lost its state and bootstraps a new cluster cannot take the blocks
 * for garbage. HDFS's datanodes keep the cluster id of their namenode in the same way, Ceph's OSDs the fsid, and
 * Kafka's brokers the cluster id.
 */
export class ClusterMark implements DiskHandler {
  readonly #host: Host;
  #cluster: string;
  #onDurable: () => void = () => {};

  /** @param cluster - The stored id; '' for none yet. */
  constructor(host: Host, cluster: string) {
    this.#host = host;
    this.#cluster = cluster;
  }

  get cluster(): string {
    return this.#cluster;
  }

  /** Stores the id unless one is stored, and calls back when it is durable. */
  persist(cluster: string, onDurable: () => void): void {
    if (this.#cluster !== '') {
      onDurable();
      return;
    }
    this.#cluster = cluster;
    this.#onDurable = onDurable;
    const bytes = encodeName('cluster', cluster);
    const { disk } = this.#host;
    disk.append(IDENTITY_FILE, bytes, bytes.length, this, APPENDED);
    disk.sync(IDENTITY_FILE, this, SYNCED);
  }

  onDisk(tag: number, result: DiskResult): void {
    if (!result.ok) this.#host.abort(`disk check failed: the cluster id cannot be written: ${result.error}`);
    else if (tag === SYNCED) this.#onDurable();
  }
}
