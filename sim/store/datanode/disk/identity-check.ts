import type { DiskError, DiskHandler, DiskResult, Host } from '../../../host.ts';
import type { ClusterMark } from './cluster-mark.ts';
import type { DiskHealth } from './disk-health.ts';
import { decodeName, encodeName, IDENTITY_FILE, type IdentityKind, NAME_COPIES } from './disk-identity.ts';

const LISTED = 0;
const READ = 1;
const APPENDED = 2;
const SYNCED = 3;

/**
 * Verifies the names of the disk and of its cluster, and replaces damaged copies. A node refuses a disk whose name it
 * cannot read at the next start, so damage must be repaired while the process still knows the names.
 */
export class IdentityCheck implements DiskHandler {
  readonly #host: Host;
  readonly #health: DiskHealth;
  readonly #diskId: string;
  readonly #mark: ClusterMark;
  /** The names that the file should hold, as of the start of the check. */
  #names: (readonly [IdentityKind, string])[] = [];
  #onChecked: (() => void) | undefined;

  constructor(host: Host, health: DiskHealth, diskId: string, mark: ClusterMark) {
    this.#host = host;
    this.#health = health;
    this.#diskId = diskId;
    this.#mark = mark;
  }

  /** Checks once. `onChecked` is called when the names are in order, or cannot be repaired now. */
  run(onChecked: () => void): void {
    this.#onChecked = onChecked;
    const { cluster } = this.#mark;
    this.#names = [['disk', this.#diskId]];
    if (cluster !== '') this.#names.push(['cluster', cluster]);
    this.#host.disk.list(this, LISTED);
  }

  onDisk(tag: number, result: DiskResult): void {
    if (!result.ok) this.#failed(tag, result.error);
    else if (tag === LISTED) {
      const lengthBytes = result.files?.find(({ name }) => name === IDENTITY_FILE)?.lengthBytes ?? 0;
      this.#host.disk.read(IDENTITY_FILE, 0, lengthBytes, lengthBytes, this, READ);
    } else if (tag === READ) this.#verify(result.bytes ?? new Uint8Array(0));
    else if (tag === SYNCED) this.#end();
  }

  /** Appends, since intact copies must stay until the new copies are durable. */
  #verify(bytes: Uint8Array): void {
    const bad = this.#names.filter(([what]) => decodeName(what, bytes).length < NAME_COPIES);
    if (bad.length === 0) return this.#end();
    const { disk } = this.#host;
    for (const [what, name] of bad) {
      this.#health.errors += 1;
      const copies = encodeName(what, name);
      disk.append(IDENTITY_FILE, copies, copies.length, this, APPENDED);
    }
    disk.sync(IDENTITY_FILE, this, SYNCED);
  }

  #failed(tag: number, error: DiskError): void {
    if (tag === SYNCED) return this.#host.abort(`sync of ${IDENTITY_FILE} failed: ${error}`);
    this.#health.operationFailed();
    // The sync that follows an append is answered too.
    if (tag !== APPENDED) this.#end();
  }

  #end(): void {
    const onChecked = this.#onChecked;
    this.#onChecked = undefined;
    onChecked?.();
  }
}
