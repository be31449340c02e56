import { existsSync } from 'node:fs';
import { join } from 'node:path';

export const PLAYGROUND = 'playground.html';

/** The link to the playground in a report's folder; undefined if the folder has no playground. */
export function playgroundIn(folder: string): string | undefined {
  return existsSync(join(folder, PLAYGROUND)) ? PLAYGROUND : undefined;
}
