import { existsSync } from 'node:fs';
import { join } from 'node:path';

export const PLAYGROUND_FILE = 'playground.html';

/** The link to the playground in a report's folder; undefined if the folder has no playground. */
export function findPlaygroundLink(folder: string): string | undefined {
  return existsSync(join(folder, PLAYGROUND_FILE)) ? PLAYGROUND_FILE : undefined;
}
