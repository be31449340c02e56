import { once } from 'node:events';
import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf, UserError } from '../../base/errors.ts';
import { makeDurableFolder, writeDurably } from '../host/durable.ts';
import { type ClusterConfig, checkFixed } from './config.ts';

/** Keeps a data folder to one process and one node. */

/** The processes of a supervisor that was killed need a moment to notice. */
const LOCK_WAIT_MS = 3_000;
const OWNER_FILE = 'node.json';

/**
 * What a machine remembers between starts. It tells an edited file, which is stored, from an old copy, which is not.
 */
export interface Remembered {
  readonly file: ClusterConfig;
  readonly stored: ClusterConfig;
}

export const STATE_FILE = 'serve.json';

/**
 * Makes a folder and locks it until the process ends. The lock is a listening socket, which the kernel releases after
 * `kill -9`.
 *
 * @throws UserError if another process holds it, or the folder can't be made
 */
export async function lockFolder(folder: string, purpose: 'serve' | 'node'): Promise<Server> {
  try {
    makeDurableFolder(folder);
  } catch (error) {
    throw new UserError(`${folder}: can't be a data folder: ${messageOf(error)}`);
  }
  const { dev, ino } = statSync(folder, { bigint: true });
  // Only Linux has sockets without a file. Elsewhere the file outlives a killed process.
  const hasFile = process.platform !== 'linux';
  const path = `${hasFile ? '/tmp/' : '\0'}evenkeel-${purpose}-${dev}-${ino}`;
  const reaches = (event: Promise<unknown>) =>
    event.then(
      () => true,
      () => false,
    );
  for (let waitedMs = 0; waitedMs < LOCK_WAIT_MS; waitedMs += 100) {
    const server = createServer((socket) => socket.destroy()).listen(path);
    if (await reaches(once(server, 'listening'))) return server.unref();
    if (hasFile && !(await reaches(once(connect(path), 'connect')))) rmSync(path, { force: true });
    await sleep(100);
  }
  throw new UserError(`${folder} is in use by another evenkeel process: stop that one, or give another folder`);
}

/**
 * Marks a new folder as a node's.
 *
 * @throws UserError if it is another node's, or was written under other fixed settings.
 */
export function claimFolder(folder: string, name: string, config: ClusterConfig): void {
  checkOwner(folder, name, config);
  if (!isClaimed(folder)) writeDurably(join(folder, OWNER_FILE), JSON.stringify({ name, config }));
}

/** Like {@link checkOutputFolder}, but writes nothing. */
export function checkOwner(folder: string, name: string, config: ClusterConfig): void {
  const owner = readJson<{ name: string; config: ClusterConfig }>(join(folder, OWNER_FILE));
  if (owner === undefined) return;
  if (owner.name !== name)
    throw new UserError(`${folder}: found the data of ${owner.name}; accepted: that of ${name}, or an empty folder`);
  checkFixed(owner.config, config);
}

export function isClaimed(folder: string): boolean {
  return existsSync(join(folder, OWNER_FILE));
}

/** A file that evenkeel wrote; undefined if it is not there. */
export function readJson<Content>(path: string): Content | undefined {
  try {
    return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined;
  } catch (error) {
    throw new UserError(`${path}: can't be read: ${messageOf(error)}; if it is removed, it is written again`);
  }
}
