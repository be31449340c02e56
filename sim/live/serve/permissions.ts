import { chmodSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { CREDENTIALS_FILE, IGNORE_FILE, SECRET_FILE } from './credentials.ts';
import { isClaimed, OWNER_FILE, STATE_FILE } from './folders.ts';

/** What `serve` writes into its data folder, and a node into its own. A crash may leave `NAME.new` beside a file. */
const SERVE_ENTRIES = [STATE_FILE, SECRET_FILE, CREDENTIALS_FILE];
const NODE_ENTRIES = [OWNER_FILE, 'incarnation', 'reserve', 'disk'];

/**
 * Closes a data folder or a node's folder to other users, with the nodes' folders in it. Releases before 0.11.0 left
 * them open, and so may a restore from a backup. A folder that also holds the user's files, such as a project or
 * `/tmp`, keeps its mode, and only the store's entries in it are closed.
 */
export function closeToOthers(folder: string): void {
  bestEffort(() => {
    const own = isClaimed(folder) ? [...SERVE_ENTRIES, ...NODE_ENTRIES] : SERVE_ENTRIES;
    let holdsOtherFiles = false;
    for (const name of readdirSync(folder)) {
      const path = join(folder, name);
      if (isClaimed(path)) closeToOthers(path);
      else if (own.includes(name.replace(/\.new$/, ''))) closeTree(path);
      else if (name !== 'lost+found' && name !== IGNORE_FILE) holdsOtherFiles = true;
    }
    if (!holdsOtherFiles) close(folder);
  });
}

function closeTree(path: string): void {
  bestEffort(() => {
    if (!close(path).isDirectory()) return;
    for (const entry of readdirSync(path, { withFileTypes: true }))
      if (!entry.isSymbolicLink()) closeTree(join(path, entry.name));
  });
}

function close(path: string) {
  const found = statSync(path);
  if ((found.mode & 0o077) !== 0) chmodSync(path, found.mode & 0o7700);
  return found;
}

/** A failing disk, another owner or a file system without modes must not keep the store from starting. */
function bestEffort(change: () => void): void {
  try {
    change();
  } catch {}
}
