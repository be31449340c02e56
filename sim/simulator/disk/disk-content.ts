import { byName } from '../../base/names.ts';
import type { DiskRecord, FileInfo, RandomStream } from '../../host.ts';
import type { NamedFile } from './disk-damage.ts';
import type { DiskOperation } from './disk-operation.ts';
import { SimulatedFile } from './simulated-file.ts';

/**
 * The files on a disk, and what of them survives a crash. Of unsynced data a random prefix survives; an unfinished
 * truncation or removal may not have happened. A sync or append that a fault made fail loses its data whatever later
 * syncs report, as on Linux (Rebello et al., "Can applications recover from fsync failures?", USENIX ATC 2020).
 */
export class DiskContent {
  /** Declared size of all files. */
  usedBytes = 0;
  readonly #files = new Map<string, SimulatedFile>();
  /** Truncations and removals that have not finished, oldest first. */
  #revocable: DiskOperation[] = [];
  /** Syncs that have not finished. */
  #syncs: DiskOperation[] = [];

  file(name: string): SimulatedFile | undefined {
    return this.#files.get(name);
  }

  /** Appends to a file, which is made if it is not there. */
  append(name: string, bytes: Uint8Array, chargedBytes: number, records?: readonly DiskRecord[]): SimulatedFile {
    let file = this.#files.get(name);
    if (file === undefined) {
      file = new SimulatedFile();
      this.#files.set(name, file);
    }
    file.append(bytes, chargedBytes, records);
    this.usedBytes += chargedBytes;
    return file;
  }

  /** Everything in the file by now will be durable when the operation has been served. */
  sync(operation: DiskOperation, file: SimulatedFile): void {
    operation.syncedBytes = file.lengthBytes;
    this.#syncs.push(operation);
  }

  truncate(operation: DiskOperation, file: SimulatedFile, lengthBytes: number): void {
    this.usedBytes -= file.chargedBytes;
    operation.cut = file.truncate(lengthBytes);
    this.usedBytes += file.chargedBytes;
    this.#revocable.push(operation);
    for (const sync of this.#syncs) {
      if (sync.file === file && sync.syncedBytes > lengthBytes) sync.syncedBytes = lengthBytes;
    }
  }

  remove(operation: DiskOperation, file: SimulatedFile): void {
    this.#files.delete(operation.fileName);
    this.usedBytes -= file.chargedBytes;
    this.#revocable.push(operation);
  }

  /**
   * Records an operation's end. A successful sync, a truncation or a removal now survives a crash. A failed sync, or an
   * append's I/O error, limits what later syncs make durable.
   */
  served(operation: DiskOperation): void {
    const { file, kind } = operation;
    if (file === undefined) return;
    if (kind === 'sync') {
      this.#syncs.splice(this.#syncs.indexOf(operation), 1);
      if (operation.result.ok) {
        file.syncedBytes = Math.max(file.syncedBytes, Math.min(operation.syncedBytes, file.durableLimitBytes));
        file.everSynced = true;
      } else file.durableLimitBytes = Math.min(file.durableLimitBytes, file.syncedBytes);
    } else if (kind === 'append' && !operation.result.ok && operation.result.error === 'io-error') {
      file.durableLimitBytes = Math.min(file.durableLimitBytes, file.syncedBytes);
    } else if (kind === 'truncate' || kind === 'remove') {
      const index = this.#revocable.indexOf(operation);
      if (index >= 0) this.#revocable.splice(index, 1);
    }
  }

  /** Loses or tears what was not synced. */
  crash(random: RandomStream): void {
    this.#syncs = [];
    for (const operation of this.#revocable.reverse()) if (random.below(2) === 1) this.#revoke(operation);
    this.#revocable = [];
    this.usedBytes = 0;
    for (const [name, file] of this.#files) {
      file.lastChangeMs = 0;
      const unsynced = Math.min(file.lengthBytes, file.durableLimitBytes) - file.syncedBytes;
      if (file.lengthBytes > file.syncedBytes) file.truncate(file.syncedBytes + random.below(unsynced + 1));
      // After a crash the page cache is empty, so earlier failed syncs no longer matter.
      file.durableLimitBytes = Number.POSITIVE_INFINITY;
      file.syncedBytes = file.lengthBytes;
      if (file.lengthBytes === 0 && !file.everSynced) this.#files.delete(name);
      else this.usedBytes += file.chargedBytes;
    }
  }

  /** Removes all files, and returns their number. */
  wipe(): number {
    const files = this.#files.size;
    this.#files.clear();
    this.usedBytes = 0;
    return files;
  }

  /** All files by name, ascending. */
  list(): FileInfo[] {
    const files: FileInfo[] = [];
    for (const [name, { lengthBytes, chargedBytes }] of this.#files) files.push({ name, lengthBytes, chargedBytes });
    return files.sort((a, b) => byName(a.name, b.name));
  }

  /** All files with their names, sorted by name. */
  namedFiles(): NamedFile[] {
    return this.list().flatMap(({ name }) => {
      const file = this.#files.get(name);
      return file === undefined ? [] : [{ name, file }];
    });
  }

  /** Replaces the content by the durable content of another disk. */
  copyFrom(other: DiskContent): void {
    this.wipe();
    for (const { name, file } of other.namedFiles()) {
      if (!file.everSynced) continue;
      const copy = file.durableCopy();
      this.#files.set(name, copy);
      this.usedBytes += copy.chargedBytes;
    }
  }

  /** Undoes an unfinished truncation or removal, unless the file has changed since. */
  #revoke({ file, fileName, kind, cut }: DiskOperation): void {
    if (file === undefined) return;
    if (kind === 'remove') {
      if (!this.#files.has(fileName)) this.#files.set(fileName, file);
    } else if (cut !== undefined && this.#files.get(fileName) === file && file.untouchedSince(cut)) {
      file.restore(cut);
    }
  }
}
