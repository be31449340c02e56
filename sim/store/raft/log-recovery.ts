import type { DiskHandler, DiskResult, Host } from '../../host.ts';
import { raftFiles, singleFiles } from './log-files.ts';
import { decodeFrame, snapshotTexts } from './log-frame.ts';

interface RecoveringLog {
  onSnapshot(revision: number, records: readonly string[]): void;
  onEntry(revision: number, text: string, checksum: number): void;
  onRecovered(found: RecoveredLog): void;
}

export interface RecoveredLog {
  /** The file to append to. */
  readonly file: string;
  readonly lengthBytes: number;
  readonly snapshotBytes: number;
  /** The files that were read: the snapshot first, the log to be continued last. */
  readonly used: readonly string[];
  /** Files that a snapshot made obsolete, and incomplete snapshots. */
  readonly stale: readonly string[];
}

const tagList = 1;
const tagSnapshot = 2;
const tagLog = 3;
const tagTruncate = 4;
const tagSync = 5;

/**
 * Reads a metadata log back at start: the newest complete snapshot, then every log after it. A torn tail of the last
 * log is cut off, since nothing on it was acknowledged. Any other damage (a wrong checksum, a gap, no snapshot to start
 * from) ends the process, since acknowledged data may be missing. So does an empty disk, except at the node's very
 * first start.
 */
export class LogRecovery implements DiskHandler {
  readonly #host: Host;
  readonly #log: RecoveringLog;
  readonly #lengths = new Map<string, number>();
  #snapshots: number[] = [];
  #logs: number[] = [];
  #state: 'listing' | 'snapshot' | 'log' | 'syncing' | 'done' = 'listing';
  #revision = 0;
  #startRevision = 0;
  #snapshotBytes = 0;
  #position = 0;
  #firstLog = 0;
  #openSyncs = 0;

  constructor(host: Host, log: RecoveringLog) {
    this.#host = host;
    this.#log = log;
  }

  start(): void {
    this.#host.disk.list(this, tagList);
  }

  onDisk(tag: number, result: DiskResult): void {
    if (!result.ok) {
      this.#host.abort(`metadata log: ${this.#state} failed at start: ${result.error}`);
      return;
    }
    if (tag === tagList) this.#onList(result.files ?? []);
    else if (tag === tagSnapshot) this.#onSnapshot(result.bytes ?? new Uint8Array());
    else if (tag === tagLog) this.#onLog(result.bytes ?? new Uint8Array());
    else if (tag === tagTruncate) this.#sync();
    else if (tag === tagSync && --this.#openSyncs === 0) this.#finish();
  }

  #onList(files: readonly { readonly name: string; readonly lengthBytes: number }[]): void {
    for (const file of files) {
      if (raftFiles.parse(file.name) !== undefined) {
        this.#host.abort('metadata: members: found 1, accepted: those of the group whose log is on this disk');
        return;
      }
      const parsed = singleFiles.parse(file.name);
      if (parsed === undefined) continue;
      this.#lengths.set(file.name, file.lengthBytes);
      (parsed.kind === 'log' ? this.#logs : this.#snapshots).push(parsed.revision);
    }
    // The volume is unmounted or was replaced. With an empty log, all stored data would be collected as garbage.
    if (this.#lengths.size === 0 && this.#host.incarnation > 1) {
      this.#host.abort(
        `metadata log: found an empty disk, accepted: the one that ${this.#host.id} had before; a new cluster begins with a node that was never started`,
      );
      return;
    }
    this.#logs.sort((a, b) => a - b);
    this.#snapshots.sort((a, b) => b - a);
    this.#nextSnapshot();
  }

  #nextSnapshot(): void {
    const revision = this.#snapshots[0];
    if (revision !== undefined) {
      this.#state = 'snapshot';
      this.#read(singleFiles.snapshot(revision), tagSnapshot);
      return;
    }
    const first = this.#logs[0] ?? 0;
    if (first > 0)
      this.#host.abort(`metadata log: entries begin after revision ${first} and no whole snapshot leads there`);
    else this.#startLogs();
  }

  #onSnapshot(bytes: Uint8Array): void {
    const revision = this.#snapshots[0] ?? 0;
    const frames = snapshotTexts(bytes, revision);
    if (frames === undefined) {
      // A crash during a snapshot leaves the previous snapshot and the later logs intact.
      this.#snapshots.shift();
      this.#nextSnapshot();
      return;
    }
    this.#revision = revision;
    this.#startRevision = revision;
    this.#snapshotBytes = bytes.length;
    this.#log.onSnapshot(revision, frames);
    this.#startLogs();
  }

  #startLogs(): void {
    this.#state = 'log';
    this.#position = this.#logs.findIndex((revision) => revision >= this.#startRevision);
    if (this.#position < 0) this.#position = this.#logs.length;
    this.#firstLog = this.#position;
    this.#nextLog();
  }

  #nextLog(): void {
    const start = this.#logs[this.#position];
    if (start === undefined) this.#sync();
    else if (start !== this.#revision)
      this.#host.abort(`metadata log: no entries between revisions ${this.#revision} and ${start}`);
    else this.#read(singleFiles.log(start), tagLog);
  }

  #onLog(bytes: Uint8Array): void {
    const start = this.#logs[this.#position] ?? 0;
    const last = this.#position === this.#logs.length - 1;
    for (let offset = 0; ;) {
      const read = decodeFrame(bytes, offset);
      if (read.kind === 'frame' && read.frame.revision === this.#revision + 1) {
        this.#revision += 1;
        this.#log.onEntry(this.#revision, read.frame.text, read.frame.checksum);
        offset = read.endBytes;
      } else if (read.kind === 'end') {
        break;
      } else if (read.kind === 'torn' && last) {
        this.#lengths.set(singleFiles.log(start), offset);
        this.#host.disk.truncate(singleFiles.log(start), offset, this, tagTruncate);
        return;
      } else {
        const why =
          read.kind === 'corrupt'
            ? read.why
            : read.kind === 'torn'
              ? 'ends within an entry'
              : 'has an entry out of order';
        this.#host.abort(`metadata log: ${singleFiles.log(start)} ${why}, after revision ${this.#revision}`);
        return;
      }
    }
    this.#position += 1;
    this.#nextLog();
  }

  /** The data may not have been durable. It must not vanish in the next crash after the member has acted on it. */
  #sync(): void {
    this.#state = 'syncing';
    const files = [this.#currentFile(), singleFiles.snapshot(this.#startRevision)].filter((file) =>
      this.#lengths.has(file),
    );
    this.#openSyncs = files.length;
    for (const file of files) this.#host.disk.sync(file, this, tagSync);
    if (files.length === 0) this.#finish();
  }

  #finish(): void {
    this.#state = 'done';
    const file = this.#currentFile();
    const used = this.#logs.slice(this.#firstLog).map((revision) => singleFiles.log(revision));
    if (!used.includes(file)) used.push(file);
    if (this.#snapshotBytes > 0) used.unshift(singleFiles.snapshot(this.#startRevision));
    const stale = [...this.#lengths.keys()].filter((name) => !used.includes(name));
    const lengthBytes = this.#lengths.get(file) ?? 0;
    this.#log.onRecovered({ file, lengthBytes, snapshotBytes: this.#snapshotBytes, used, stale });
  }

  #currentFile(): string {
    return singleFiles.log(Math.max(this.#startRevision, this.#logs.at(-1) ?? 0));
  }

  #read(file: string, tag: number): void {
    const length = this.#lengths.get(file) ?? 0;
    this.#host.disk.read(file, 0, length, length, this, tag);
  }
}
