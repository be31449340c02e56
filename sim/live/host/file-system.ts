import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import type { FileSystemSpace } from '../../host.ts';
import { PRIVATE_FILE } from './durable.ts';

const MAX_RESERVE_BYTES = 1024 * 1024;
/** The reserve is given up in steps, since whatever filled the file system would take all of it at once. */
const STEP_BYTES = 16 * 1024;

/** Undefined where the file system does not tell, as some mounts of FUSE do. */
export function spaceAt(folder: string): FileSystemSpace | undefined {
  try {
    const { bsize, blocks, bavail } = fs.statfsSync(folder);
    return blocks > 0 ? { sizeBytes: bsize * blocks, freeBytes: bsize * bavail } : undefined;
  } catch {
    return undefined;
  }
}

export function isNoSpace(error: unknown): boolean {
  const code = codeOf(error);
  return code === 'ENOSPC' || code === 'EDQUOT' || code === 'EFBIG';
}

/** Names the limit and its remedy if the error is a lack of file handles. */
export function describeHandleShortage(error: unknown): string | undefined {
  const code = codeOf(error);
  if (code === 'ENFILE') return "out of file handles (ENFILE): raise the machine's limit, fs.file-max on Linux";
  if (code !== 'EMFILE') return undefined;
  const { soft, hard } = openFileLimits();
  // Node raises its soft limit to the hard one when it starts, so they differ only where the system caps a process.
  const remedy =
    soft === hard
      ? 'raise the hard limit, since Node has raised the soft one to it: ulimit -Hn as root, ' +
        'nofile in /etc/security/limits.conf, or LimitNOFILE under systemd'
      : `its hard limit is ${hard}, so raise the system's cap on a process: kern.maxfilesperproc on macOS, ` +
        'or prlimit --nofile on Linux';
  return `out of file handles (EMFILE): the limit for this process is ${soft}; ${remedy}`;
}

interface FileLimits {
  readonly soft: number | string;
  readonly hard: number | string;
}

/** Taken from Node's diagnostic report, since no file under /proc can be opened any more. */
function openFileLimits(): FileLimits {
  // The report would otherwise look up the name of each socket's peer.
  Object.assign(process.report, { excludeNetwork: true });
  const report: { userLimits?: { open_files?: FileLimits } } = process.report.getReport();
  return report.userLimits?.open_files ?? { soft: 'unknown', hard: 'unknown' };
}

function codeOf(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : undefined;
}

/** A file that only holds space. Elections and deletes must write, even if another program has taken the last byte. */
export class Reserve {
  readonly #folder: string;
  readonly #path: string;
  readonly #wantedBytes: number;
  #bytes: number;

  constructor(folder: string) {
    this.#folder = folder;
    this.#path = `${folder}/reserve`;
    this.#wantedBytes = Math.min(MAX_RESERVE_BYTES, Math.floor((spaceAt(folder)?.sizeBytes ?? Infinity) / 128));
    this.#bytes = this.#measure();
    this.refill();
  }

  /** Takes back what was given up, once there is space for it several times over. */
  refill(): void {
    const lackedBytes = this.#wantedBytes - this.#bytes;
    if (lackedBytes <= 0 || (spaceAt(this.#folder)?.freeBytes ?? Infinity) < 8 * this.#wantedBytes) return;
    try {
      // Zeros would take no space where files are compressed.
      fs.appendFileSync(this.#path, randomBytes(lackedBytes), { mode: PRIVATE_FILE });
    } catch (error) {
      if (!isNoSpace(error)) throw error;
    }
    this.#bytes = this.#measure();
  }

  /** Frees space for a write. False if the write is too large for that: blocks must not use up the reserve. */
  release(bytes: number): boolean {
    this.#bytes = this.#measure();
    if (this.#bytes === 0 || bytes > this.#bytes / 2) return false;
    this.#bytes = Math.max(0, this.#bytes - bytes - STEP_BYTES);
    fs.truncateSync(this.#path, this.#bytes);
    return true;
  }

  #measure(): number {
    return fs.statSync(this.#path, { throwIfNoEntry: false })?.size ?? 0;
  }
}
