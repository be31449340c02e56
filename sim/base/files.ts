import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { mkdir, open, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { hostname, tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { threadId } from 'node:worker_threads';
import { constants, gunzipSync } from 'node:zlib';
import { ExpectedError } from './errors.ts';

/**
 * Every removal, rename and overwrite of a file goes through this module. evenkeel does these only to files that it
 * wrote, or that a flag names.
 */

/** The error for a file that cannot be written, such as on a full disk. The message names the file and the cause. */
export class WriteError extends ExpectedError {
  override readonly name = 'WriteError';
}

const WHOLE_TREE = { recursive: true, force: true, maxRetries: 3 };

let written = 0;

/** Half-written files and scratch folders, which are removed if the process ends first. */
const unfinished = new Set<string>();
process.on('exit', () => {
  for (const file of unfinished) fs.rmSync(file, WHOLE_TREE);
});

/**
 * Writes a file atomically, creating its parent folders. It replaces whatever is there, so it is for paths that the
 * user named and for new folders; other paths take {@link writeGeneratedFile}. An iterable is written part by part.
 *
 * @param options.sync - Whether the file must survive a power loss.
 * @throws WriteError
 */
export async function writeAtomically(
  file: string,
  contents: string | Uint8Array | Iterable<string>,
  { sync = true, mode }: { readonly sync?: boolean; readonly mode?: number | undefined } = {},
): Promise<void> {
  try {
    const path = await realpath(file).catch(() => resolve(file));
    const earlier = await stat(path).catch(() => undefined);
    // A device or pipe, such as /dev/stdout, is written directly: it has no content to lose, and must not be replaced.
    if (earlier !== undefined && !earlier.isFile()) return await writeFile(path, contents);
    await makeFolder(dirname(path));
    const part = `${path}.${process.pid}-${threadId}-${written++}`;
    unfinished.add(part);
    try {
      const handle = await open(part, 'w', earlier?.mode ?? mode);
      try {
        await writeFile(handle, contents);
        // Keeping the owner is best effort: it needs privileges, and a file system with owners.
        if (earlier !== undefined) await handle.chown(earlier.uid, earlier.gid).catch(() => {});
        if (earlier !== undefined) await handle.chmod(earlier.mode).catch(() => {});
        // Under Yarn's Plug'n'Play, `handle.sync` is not implemented.
        if (sync) await promisify(fs.fsync)(handle.fd);
      } finally {
        await handle.close();
      }
      await rename(part, path);
    } finally {
      await rm(part, { force: true });
      unfinished.delete(part);
    }
  } catch (error) {
    throw new WriteError(`${file}: can't be written (${error instanceof Error ? error.message : String(error)})`);
  }
}

/**
 * Creates a folder and its parents. `mkdir` with `recursive` loops forever on ENOENT below an existing folder, as under
 * /proc.
 *
 * @returns the outermost folder that had to be made; undefined if there was none.
 */
export async function makeFolder(folder: string): Promise<string | undefined> {
  const path = resolve(folder);
  const first = fs.existsSync(dirname(path)) ? undefined : await makeFolder(dirname(path));
  try {
    await mkdir(path);
    return first ?? path;
  } catch (error) {
    const found = await stat(path).catch(() => undefined);
    if (found?.isDirectory()) return first;
    throw error;
  }
}

/**
 * Patterns that recognise each kind of file that any release of evenkeel writes, by how it begins. A file that does not
 * match belongs to the user, whatever its name.
 */
const MARKS = {
  page: /<title>[^<]* · evenkeel<\/title>/,
  record: /^\{"version":\d+,"scenario":\{/,
  comparison: /^\{\s*"version": \d+,\s*"scenario": "/,
  // A baseline with merge conflict markers must be replaceable too.
  baseline: /^\W*"version": ?\d+,\s*"digest": ?"|^<{7} /m,
  'entry of the cache': /^[0-9a-f]+ [0-9a-f]{64}\n/,
  table: /^(variant,seed,|\[\n(\{"variant":|\]\n$))/,
  'result of a study': /^\{\n( {2}"headline": .*\n)? {2}"sentence": /,
  'part of a playground': /^\/\/ A part of a scenario, for the YAML that the playground copies/,
  'bundle of a playground': /^\{"key":"\w+",/,
  'script of a plan': /^#!\/bin\/sh\n# .*, from epoch \d+ of the OSD map/,
  'scenario of a loss': /^question: What does the store do when these failures fall/m,
  'scenario of a duel': /^question: ['"]?(Does [\s\S]*\slose\s+to\s|What fails on seed \d)/m,
  'scenario of a search': /^# .* (--seed \d+|--seeds \d+,)\nname: /m,
};

export type FileKind = keyof typeof MARKS;

const HEAD_BYTES = 65_536;

/** Whether a path may be replaced: it is free, or holds an empty file, or one of this kind that evenkeel wrote. */
export function isReplaceable(file: string, kind: FileKind): boolean {
  try {
    const found = fs.statSync(file, { throwIfNoEntry: false });
    if (found === undefined) return true;
    if (!found.isFile()) return false;
    const head = Buffer.alloc(Math.min(found.size, HEAD_BYTES));
    const descriptor = fs.openSync(file, 'r');
    fs.readSync(descriptor, head);
    fs.closeSync(descriptor);
    if (head.length === 0) return true;
    const text = file.endsWith('.gz') ? gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH }) : head;
    return MARKS[kind].test(text.toString());
  } catch {
    return false;
  }
}

/** @throws WriteError if a file of the user's is in the way */
export function requireReplaceable(file: string, kind: FileKind): void {
  if (isReplaceable(file, kind)) return;
  throw new WriteError(
    `${file}: is in the way, and is no ${kind} that evenkeel wrote; accepted: move it, or choose another folder`,
  );
}

/** The files that every study writes into its folder. */
export const STUDY_FILES = { 'report.html': 'page', 'result.json': 'result of a study' } as const;

/**
 * Checks before long work that these files can be written into a folder. It leaves nothing behind.
 *
 * @throws WriteError
 */
export async function checkOutputFolder(folder: string, files: Readonly<Record<string, FileKind>>): Promise<void> {
  try {
    const firstMade = await makeFolder(folder);
    new ScratchFolder('probe', folder).remove();
    if (firstMade !== undefined) removeEmptyFolders(folder, firstMade);
  } catch (error) {
    throw new WriteError(`'${folder}' can't be written (${String(error)}); accepted: a folder that can be written`);
  }
  for (const [name, kind] of Object.entries(files)) requireReplaceable(join(folder, name), kind);
}

/** Checks that a file can be written, and changes none that is there. @throws Error */
export async function checkWritable(file: string): Promise<void> {
  const isNew = fs.lstatSync(file, { throwIfNoEntry: false }) === undefined;
  await makeFolder(dirname(file));
  await writeFile(file, '', { flag: 'a' });
  if (isNew) await rm(file);
}

/**
 * Atomically writes a file whose name evenkeel chose, without overwriting a user's file.
 *
 * @throws WriteError if a file of the user's is in the way
 */
export async function writeGeneratedFile(
  file: string,
  kind: FileKind,
  contents: string | Iterable<string>,
): Promise<void> {
  requireReplaceable(file, kind);
  await writeAtomically(file, contents);
}

/** Removes a file if evenkeel wrote it as this kind of file, and leaves any other file alone. */
export function removeGeneratedFile(file: string, kind: FileKind): void {
  if (isReplaceable(file, kind)) fs.rmSync(file, { force: true });
}

/**
 * Moves a file that evenkeel wrote, even across file systems.
 *
 * @throws WriteError if either path holds a file of the user's
 */
export function moveGeneratedFile(from: string, to: string, kind: FileKind): void {
  for (const file of [from, to]) requireReplaceable(file, kind);
  try {
    fs.renameSync(from, to);
  } catch (error) {
    if (codeOf(error) !== 'EXDEV') throw new WriteError(`${to}: can't be written (${String(error)})`);
    fs.copyFileSync(from, to);
    fs.rmSync(from);
  }
}

/** Removes a folder and then its parents up to `outermost`, as far as they are empty. */
export function removeEmptyFolders(folder: string, outermost = folder): void {
  try {
    fs.rmdirSync(folder);
  } catch {
    return;
  }
  if (resolve(folder) !== resolve(outermost)) removeEmptyFolders(dirname(folder), outermost);
}

/** Identifies this host and PID namespace, since a process id is unique only within them. */
const PROCESS_SPACE = createHash('sha256')
  .update(hostname() + (fs.existsSync('/proc/self/ns/pid') ? fs.readlinkSync('/proc/self/ns/pid') : ''))
  .digest('hex')
  .slice(0, 8);

const SCRATCH_NAME = /^\.?evenkeel-[\w-]+-(?<space>[0-9a-f]{8})-(?<pid>\d+)-\w{6}$/;

/** The scratch folder of another host counts as abandoned after a week without a change. */
const ABANDONED_AFTER_MS = 7 * 24 * 60 * 60 * 1_000;

/**
 * A temporary folder that is removed when the process exits. If the process is killed, the next command that creates a
 * scratch folder beside it removes it.
 */
export class ScratchFolder {
  readonly path: string;

  /** @param parent - An existing folder. The scratch folder is hidden unless this is the system's temporary folder. */
  constructor(purpose: string, parent = tmpdir()) {
    for (const name of fs.readdirSync(parent)) removeIfAbandoned(parent, name);
    const dot = parent === tmpdir() ? '' : '.';
    this.path = fs.mkdtempSync(join(parent, `${dot}evenkeel-${purpose}-${PROCESS_SPACE}-${process.pid}-`));
    unfinished.add(this.path);
  }

  /** Keeps the scratch folder by renaming it to `path`, which must not exist. */
  keepAs(path: string): void {
    fs.renameSync(this.path, path);
  }

  /** Moves a folder that evenkeel wrote into the scratch folder, so that both are removed together. */
  takeIn(folder: string): void {
    fs.renameSync(folder, join(this.path, basename(folder)));
  }

  remove(): void {
    fs.rmSync(this.path, WHOLE_TREE);
    unfinished.delete(this.path);
  }
}

export async function withScratchFolder<T>(purpose: string, work: (folder: string) => Promise<T>): Promise<T> {
  const scratch = new ScratchFolder(purpose);
  try {
    return await work(scratch.path);
  } finally {
    scratch.remove();
  }
}

/** Locks are held for milliseconds, so one this old belongs to a suspended process, or a dead one on another host. */
const STALE_LOCK_MS = 60_000;
const MAX_LOCK_RETRY_MS = 100;

/**
 * Runs synchronous work on a folder while no other command does. Each command makes a lock of its own, and steps back
 * if it then sees another. Locks are scratch folders, so a killed command blocks nobody.
 */
export async function withFolderLock(folder: string, work: () => void): Promise<void> {
  const madeMs = (path: string) => fs.statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  for (;;) {
    const lock = new ScratchFolder('lock', folder);
    try {
      const isContended = fs
        .readdirSync(folder)
        .filter((name) => name.includes('evenkeel-lock-') && name !== basename(lock.path))
        .some((name) => Math.abs(madeMs(lock.path) - madeMs(join(folder, name))) < STALE_LOCK_MS);
      if (!isContended) return work();
    } finally {
      lock.remove();
    }
    await sleep(Math.random() * MAX_LOCK_RETRY_MS);
  }
}

function removeIfAbandoned(parent: string, name: string): void {
  const owner = SCRATCH_NAME.exec(name)?.groups;
  if (owner === undefined) return;
  const folder = join(parent, name);
  try {
    const isAbandoned =
      owner['space'] === PROCESS_SPACE
        ? !isRunning(Number(owner['pid']))
        : fs.statSync(folder).mtimeMs < Date.now() - ABANDONED_AFTER_MS;
    if (isAbandoned) fs.rmSync(folder, WHOLE_TREE);
  } catch {
    // The folder belongs to another user, or another command is removing it.
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) !== 'ESRCH';
  }
}

function codeOf(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : undefined;
}
