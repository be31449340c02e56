import { existsSync } from 'node:fs';
import { join } from 'node:path';

export const PLAYGROUND = 'playground.html';

/** A report links to the playground that lies in its folder, if any does. */
export function playgroundIn(folder: string): string | undefined {
  return existsSync(join(folder, PLAYGROUND)) ? PLAYGROUND : undefined;
}
