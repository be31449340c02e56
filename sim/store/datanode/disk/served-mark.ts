import type { DiskHandler, DiskResult, FileInfo, Host } from '../../../host.ts';
import { FIRST_MARK, type HistoryMark, type HistoryMarks, isLater } from '../../messages/history-mark.ts';
import { decodeName, encodeName } from './disk-identity.ts';
import { SectorReader } from './sector-reader.ts';

/** Marks are appended to one file until it is long. The other is then begun anew, so a crash always leaves a mark. */
const FILES = ['served-a', 'served-b'] as const;
const MAX_FILE_BYTES = 2_048;

const IGNORED = 0;
const APPENDED = 1;
const SYNCED = 2;

/**
 * The newest state of metadata that this node has served. It is sent with each registration and heartbeat, and
 * metadata that lacks it halts instead of taking newer blocks for orphans.
 *
 * Mere contact does not move it: a node that was away may meet an old copy of metadata first, and must not hold that
 * against the right one.
 */
export class ServedMark implements DiskHandler {
  mark = FIRST_MARK;
  readonly #host: Host;
  #latest = FIRST_MARK;
  #durable = FIRST_MARK;
  #writing: { readonly mark: HistoryMark; readonly bytes: number; hasFailed: boolean } | undefined;
  #file: string = FILES[0];
  #fileBytes = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  /** Takes the newest readable mark of earlier processes. A disk of an earlier release has none. */
  load(files: readonly FileInfo[], onLoaded: () => void): void {
    const [file, ...rest] = files.filter(({ name }) => FILES.some((own) => own === name));
    if (file === undefined) return onLoaded();
    const { name, lengthBytes } = file;
    const reader = new SectorReader(this.#host.disk, name);
    reader.read(0, lengthBytes, lengthBytes, (result) => {
      if (!result.ok) return this.#host.abort(`disk check failed: ${result.error}`);
      for (const text of decodeName('served', result.bytes ?? new Uint8Array())) {
        const [era, reign = '', revision] = text.split('/');
        const mark = { era: Number(era), reign, revision: Number(revision) };
        if (isLater(mark, this.mark)) [this.mark, this.#file, this.#fileBytes] = [mark, name, lengthBytes];
      }
      // A file with a bad sector counts as full, so that the next mark goes to the other.
      if (reader.badSectors.length > 0 && name === this.#file) this.#fileBytes = Number.POSITIVE_INFINITY;
      this.#durable = this.mark;
      this.load(rest, onLoaded);
    });
  }

  /** Metadata of an earlier release sends no marks. */
  onLease(marks: HistoryMarks | undefined): void {
    if (marks === undefined) return;
    this.#latest = marks.latest;
    if (isLater(marks.changed, this.mark)) this.mark = marks.changed;
    this.#write();
  }

  /** The cluster may stop before a heartbeat tells of the block's commit, which will be later than all known so far. */
  onBlock(): void {
    if (!isLater(this.#latest, this.mark)) return;
    this.mark = this.#latest;
    this.#write();
  }

  /** After a full disk, the next heartbeat tries again. */
  onDisk(tag: number, result: DiskResult): void {
    const writing = this.#writing;
    if (tag === IGNORED || writing === undefined) return;
    if (!result.ok && result.error === 'io-error') return this.#host.abort(`write of ${this.#file} failed: io-error`);
    writing.hasFailed ||= !result.ok;
    if (tag !== SYNCED) return;
    this.#writing = undefined;
    if (writing.hasFailed) return;
    this.#durable = writing.mark;
    this.#fileBytes += writing.bytes;
    this.#write();
  }

  #write(): void {
    const { mark } = this;
    if (this.#writing !== undefined || mark === this.#durable) return;
    const { disk } = this.#host;
    if (this.#fileBytes > MAX_FILE_BYTES) {
      this.#file = this.#file === FILES[0] ? FILES[1] : FILES[0];
      this.#fileBytes = 0;
      disk.remove(this.#file, this, IGNORED);
    }
    const bytes = encodeName('served', `${mark.era}/${mark.reign}/${mark.revision}`);
    this.#writing = { mark, bytes: bytes.length, hasFailed: false };
    disk.append(this.#file, bytes, bytes.length, this, APPENDED);
    disk.sync(this.#file, this, SYNCED);
  }
}
