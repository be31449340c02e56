import type { DiskHandler, DiskResult, FileInfo, Host } from '../../host.ts';
import type { Entry, HardState, Snapshot } from './core/entry.ts';
import { raftFiles, singleFiles } from './log-files.ts';
import { decodeFrame, type LogFrame } from './log-frame.ts';
import { type Bootstrap, decodeRecord, decodeSnapshot } from './raft-files.ts';

/** A member's durable state. */
export interface Recovered {
  /** Undefined if the disk never held a vote or an entry. */
  readonly bootstrap: Bootstrap | undefined;
  readonly snapshot: Snapshot | undefined;
  readonly hardState: HardState;
  /** After the snapshot, without a gap. */
  readonly entries: readonly Entry[];
  /** Checksums of the entries, by index. */
  readonly checksums: ReadonlyMap<number, number>;
  /** Index of the log file to append to. */
  readonly fileIndex: number;
  /** A crash interrupted the start of that file, so only an older one holds some entries, the term or the vote. */
  readonly isPartial: boolean;
  readonly lengthBytes: number;
  readonly snapshotBytes: number;
  readonly files: readonly LogFileAt[];
}

/** A file of the log, and the index after which it begins or that it covers. */
export interface LogFileAt {
  readonly name: string;
  readonly index: number;
}

export interface RecoveryHandler {
  onRecovered(found: Recovered): void;
  /** A vote or an acknowledged entry may be missing, so nothing on the disk may be used. */
  onDamaged(why: string, files: readonly LogFileAt[]): void;
}

const tagList = 1;
const tagSnapshot = 2;
const tagLog = 3;
const tagTruncate = 4;
const tagSync = 5;

/**
 * Reads a member's files back at start: the newest complete snapshot, and every log, oldest first. A torn tail of the
 * last log is cut off, since nothing on it was acknowledged. Anything else that does not fit (a wrong checksum, a gap
 * after the snapshot) is damage. A disk that cannot be read at all ends the process.
 */
export class RaftRecovery implements DiskHandler {
  readonly #host: Pick<Host, 'disk' | 'abort'>;
  readonly #handler: RecoveryHandler;
  #lengths = new Map<string, number>();
  #snapshots: number[] = [];
  #logs: number[] = [];
  #step = 'list';
  #position = 0;
  #snapshot: Snapshot | undefined;
  #snapshotBytes = 0;
  #bootstrap: Bootstrap | undefined;
  #hardState: HardState = { term: 0, vote: undefined, commit: 0 };
  #entries: Entry[] = [];
  readonly #checksums = new Map<number, number>();
  /** What the current log file holds by itself. */
  #inFile = { hasState: false, lastIndex: 0 };
  #openSyncs = 0;

  constructor(host: Pick<Host, 'disk' | 'abort'>, handler: RecoveryHandler) {
    this.#host = host;
    this.#handler = handler;
  }

  start(): void {
    this.#host.disk.list(this, tagList);
  }

  onDisk(tag: number, result: DiskResult): void {
    if (!result.ok) this.#host.abort(`raft log: ${this.#step}: ${result.error}`);
    else if (tag === tagList) this.#onList(result.files ?? []);
    else if (tag === tagSnapshot) this.#onSnapshot(result.bytes ?? new Uint8Array());
    else if (tag === tagLog) this.#onLog(result.bytes ?? new Uint8Array());
    else if (tag === tagTruncate) this.#sync();
    else if (--this.#openSyncs === 0) this.#finish();
  }

  #onList(files: readonly FileInfo[]): void {
    if (files.some(({ name }) => singleFiles.parse(name) !== undefined)) {
      this.#host.abort(
        'metadata: members: found several, accepted: 1, because this disk holds the log of a single member',
      );
      return;
    }
    for (const { name, lengthBytes } of files) {
      const parsed = raftFiles.parse(name);
      if (parsed === undefined) continue;
      this.#lengths.set(name, lengthBytes);
      (parsed.kind === 'log' ? this.#logs : this.#snapshots).push(parsed.revision);
    }
    this.#logs.sort((a, b) => a - b);
    this.#snapshots.sort((a, b) => b - a);
    this.#readSnapshot();
  }

  #readSnapshot(): void {
    const index = this.#snapshots[this.#position];
    if (index !== undefined) {
      this.#read(raftFiles.snapshot(index), tagSnapshot);
      return;
    }
    this.#position = 0;
    this.#readLog();
  }

  #onSnapshot(bytes: Uint8Array): void {
    const snapshot = decodeSnapshot(bytes, this.#snapshots[this.#position] ?? 0);
    if (snapshot === undefined) {
      // A crash during a snapshot leaves the previous snapshot and the later logs intact.
      this.#position += 1;
      this.#readSnapshot();
      return;
    }
    this.#snapshot = snapshot;
    this.#snapshotBytes = bytes.length;
    this.#position = 0;
    this.#readLog();
  }

  #readLog(): void {
    const start = this.#logs[this.#position];
    if (start === undefined || start >= (this.#snapshot?.index ?? 0)) this.#joinSnapshot();
    // Logs before the snapshot are removed in any order, so a crash may leave gaps between them.
    else if (start > this.#lastIndex()) this.#entries = [];
    if (start === undefined) this.#sync();
    else if (start > this.#lastIndex()) this.#damaged(`no entries between ${this.#lastIndex()} and ${start}`);
    else this.#read(raftFiles.log(start), tagLog);
  }

  #onLog(bytes: Uint8Array): void {
    const start = this.#logs[this.#position] ?? 0;
    const file = raftFiles.log(start);
    this.#inFile = { hasState: false, lastIndex: start };
    let offset = 0;
    let read = decodeFrame(bytes, offset);
    for (; read.kind === 'frame'; read = decodeFrame(bytes, offset)) {
      const wrong = this.#takeRecord(read.frame);
      if (wrong !== undefined) {
        this.#damaged(`${file}: ${wrong} at byte ${offset}`);
        return;
      }
      offset = read.endBytes;
    }
    if (read.kind === 'corrupt') {
      this.#damaged(`${file}: ${read.why}`);
    } else if (read.kind === 'torn' && this.#position < this.#logs.length - 1) {
      this.#damaged(`${file}: ends within a record, and is not the last`);
    } else if (read.kind === 'torn') {
      this.#joinSnapshot();
      this.#lengths.set(file, offset);
      this.#host.disk.truncate(file, offset, this, tagTruncate);
    } else {
      this.#position += 1;
      this.#readLog();
    }
  }

  /** Returns the error in a record, if any. */
  #takeRecord({ revision: index, text, checksum }: LogFrame): string | undefined {
    const record = decodeRecord(index, text);
    if (record === undefined) return 'a record of an unknown kind or format';
    if (record.kind === 'bootstrap') this.#bootstrap = record.bootstrap;
    else if (this.#bootstrap === undefined) return 'no bootstrap before the first record';
    else if (record.kind === 'state') this.#takeState(record.state);
    else if (!this.#take(record.entry)) return `no entries before ${index}`;
    else this.#checksums.set(index, checksum);
    return undefined;
  }

  #takeState(state: HardState): void {
    this.#hardState = { ...state, commit: Math.max(state.commit, this.#hardState.commit) };
    this.#inFile.hasState = true;
  }

  /** Makes a new entry the end of the log. False if that would leave a gap. */
  #take(entry: Entry): boolean {
    const first = this.#entries[0]?.index ?? entry.index;
    const known = this.#entries.length;
    const place = entry.index - first;
    if (known === 0) {
      const start = this.#snapshot?.index ?? 0;
      if (entry.index > start + 1) return false;
    }
    if (place < 0 || place > known) return false;
    if (entry.index <= this.#inFile.lastIndex + 1) this.#inFile.lastIndex = entry.index;
    // A new file repeats the entries after its snapshot, and a crash may have left only the first of those copies.
    if (this.#entries[place]?.term === entry.term) return true;
    this.#entries.length = place;
    this.#entries.push(entry);
    return true;
  }

  /** Drops entries that the snapshot covers. Later ones stay only if they continue its history. */
  #joinSnapshot(): void {
    const { index, term } = this.#snapshot ?? { index: 0, term: 0 };
    const first = this.#entries[0]?.index ?? index + 1;
    if (first > index) return;
    const same = this.#entries[index - first]?.term === term;
    this.#entries = same ? this.#entries.slice(index - first + 1) : [];
  }

  /** The data may not have been durable. It must not vanish in the next crash after the member has acted on it. */
  #sync(): void {
    this.#step = 'sync';
    const files = this.#logs.slice(-1).map((start) => raftFiles.log(start));
    if (this.#snapshot !== undefined) files.push(raftFiles.snapshot(this.#snapshot.index));
    this.#openSyncs = files.length;
    for (const file of files) this.#host.disk.sync(file, this, tagSync);
    if (files.length === 0) this.#finish();
  }

  #finish(): void {
    const bootstrap = this.#bootstrap;
    if (this.#hardState.commit > this.#lastIndex()) {
      this.#damaged(`no entries after ${this.#lastIndex()}, though ${this.#hardState.commit} is committed`);
      return;
    }
    if (bootstrap === undefined && this.#snapshot !== undefined) {
      this.#damaged('a snapshot without the log that follows it');
      return;
    }
    const index = this.#snapshot?.index ?? 0;
    const fileIndex = this.#logs.at(-1) ?? index;
    this.#handler.onRecovered({
      bootstrap,
      snapshot: this.#snapshot,
      hardState: this.#hardState,
      entries: this.#entries,
      checksums: this.#checksums,
      fileIndex,
      isPartial: this.#logs.length > 1 && (!this.#inFile.hasState || this.#inFile.lastIndex < this.#lastIndex()),
      lengthBytes: this.#lengths.get(raftFiles.log(fileIndex)) ?? 0,
      snapshotBytes: this.#snapshotBytes,
      files: this.#files(),
    });
  }

  /** The last index covered by snapshot and entries. */
  #lastIndex(): number {
    return this.#entries.at(-1)?.index ?? this.#snapshot?.index ?? 0;
  }

  #files(): readonly LogFileAt[] {
    return [...this.#lengths.keys()].map((name) => ({ name, index: raftFiles.parse(name)?.revision ?? 0 }));
  }

  #read(file: string, tag: number): void {
    this.#step = file;
    const length = this.#lengths.get(file) ?? 0;
    this.#host.disk.read(file, 0, length, length, this, tag);
  }

  #damaged(why: string): void {
    this.#handler.onDamaged(why, this.#files());
  }
}
