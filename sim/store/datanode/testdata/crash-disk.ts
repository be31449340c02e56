import type { Disk, DiskHandler, DiskResult } from '../../../host.ts';

/** `syncedBytes` is undefined if the file was never synced, so that even its name may be lost. */
export interface StoredFile {
  readonly bytes: Uint8Array;
  readonly syncedBytes: number | undefined;
}

/** The files that a starting process finds. What was not synced before its start can still be lost after it. */
export type DiskImage = ReadonlyMap<string, StoredFile>;

/** The offsets at which the whole records of a file end. */
export type RecordEnds = (bytes: Uint8Array) => readonly number[];

type Change = (file: StoredFile | undefined) => StoredFile | undefined;

/** A disk whose operations end only when the test says so, and that lists everything a crash could leave behind. */
export class CrashDisk implements Disk {
  readonly usedBytes = 0;
  readonly capacityBytes = 1e12;
  readonly #files: Map<string, StoredFile>;
  readonly #open: { readonly name: string; readonly change: Change; answer(): void }[] = [];

  constructor(image: DiskImage) {
    this.#files = new Map(image);
  }

  append(name: string, bytes: Uint8Array, _charged: number, handler: DiskHandler, tag: number): number {
    const offset = this.#versions(name).at(-1)?.bytes.length ?? 0;
    this.#issue(name, handler, tag, (file) => ({
      bytes: Buffer.concat(file === undefined ? [bytes] : [file.bytes, bytes]),
      syncedBytes: file?.syncedBytes,
    }));
    return offset;
  }

  sync(name: string, handler: DiskHandler, tag: number): void {
    this.#issue(name, handler, tag, (file) => file && { bytes: file.bytes, syncedBytes: file.bytes.length });
  }

  truncate(name: string, length: number, handler: DiskHandler, tag: number): void {
    this.#issue(name, handler, tag, (file) => file && cut(file, length));
  }

  remove(name: string, handler: DiskHandler, tag: number): void {
    this.#issue(name, handler, tag, () => undefined);
  }

  read(name: string, offset: number, length: number, _charged: number, handler: DiskHandler, tag: number): void {
    this.#issue(name, handler, tag, unchanged, () => {
      const bytes = this.#files.get(name)?.bytes.subarray(offset, offset + length);
      if (bytes === undefined) return { ok: false, error: 'not-found' };
      return bytes.length < length ? { ok: false, error: 'out-of-range' } : { ok: true, bytes };
    });
  }

  list(handler: DiskHandler, tag: number): void {
    this.#issue('', handler, tag, unchanged, () => ({
      ok: true,
      files: [...this.#files]
        .map(([name, { bytes }]) => ({ name, lengthBytes: bytes.length, chargedBytes: bytes.length }))
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    }));
  }

  /** The files with open operations, in the order of those operations. */
  busyFiles(): readonly string[] {
    return [...new Set(this.#open.map(({ name }) => name))];
  }

  /** Ends the file's oldest operation. */
  finish(name: string): void {
    const [operation] = this.#open.splice(
      this.#open.findIndex((each) => each.name === name),
      1,
    );
    const file = operation?.change(this.#files.get(name));
    if (file === undefined) this.#files.delete(name);
    else this.#files.set(name, file);
    operation?.answer();
  }

  /**
   * For each file, every state in which a crash may leave it: its open operations are done or not, and its unsynced
   * part is kept, lost, or torn at the end of a record, in a header or in a body. Undefined: the file is gone.
   */
  outcomes(recordEnds: RecordEnds): ReadonlyMap<string, readonly (StoredFile | undefined)[]> {
    const names = [...new Set([...this.#files.keys(), ...this.busyFiles()])].sort();
    return new Map(
      names.map((name) => {
        const all = this.#versions(name).flatMap((file) => (file === undefined ? [file] : torn(file, recordEnds)));
        return [name, [...new Map(all.map((file) => [describeFile(file), file])).values()]];
      }),
    );
  }

  /** The file now, and after each of its open operations. */
  #versions(name: string): readonly (StoredFile | undefined)[] {
    const versions = [this.#files.get(name)];
    for (const operation of this.#open) if (operation.name === name) versions.push(operation.change(versions.at(-1)));
    return versions;
  }

  #issue(name: string, handler: DiskHandler, tag: number, change: Change, result = (): DiskResult => ({ ok: true })) {
    this.#open.push({ name, change, answer: () => handler.onDisk(tag, result()) });
  }
}

export function describeFile(file: StoredFile | undefined): string {
  return file === undefined ? 'gone' : `${file.bytes.length} bytes, ${file.syncedBytes ?? 'never'} synced`;
}

const unchanged: Change = (file) => file;

function cut({ bytes, syncedBytes }: StoredFile, length: number): StoredFile {
  return { bytes: bytes.subarray(0, length), syncedBytes: syncedBytes && Math.min(syncedBytes, length) };
}

function torn(file: StoredFile, recordEnds: RecordEnds): readonly (StoredFile | undefined)[] {
  const { bytes, syncedBytes } = file;
  if (syncedBytes === bytes.length) return [file];
  const lengths = [syncedBytes ?? 0, ...recordEnds(bytes), bytes.length]
    .flatMap((end) => [end - 1, end, end + 7])
    .filter((length) => length >= (syncedBytes ?? 0) && length <= bytes.length);
  return [...(syncedBytes === undefined ? [undefined] : []), ...lengths.map((length) => cut(file, length))];
}
