import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeAtomically } from '../../base/files.ts';
import type { Mutant } from '../../mutants/mutant.ts';
import { drawTrial } from '../fuzz-trial.ts';
import { type Hunt, type HuntLimits, huntSchema } from './hunt.ts';

/** How many trials are hashed to detect that seeds draw other trials than before. */
const TRIALS_HASHED = 5;

const cacheSchema = z.record(z.string(), z.object({ digest: z.string(), hunt: huntSchema }));

/**
 * Saves results per mutant in a file, so that an interrupted run resumes. A result stays valid while the mutant, the
 * files that it changes and the drawn trials are unchanged. `fresh` discards all results.
 */
export class HuntCache {
  readonly #root: string;
  readonly #path: string;
  #entries: z.output<typeof cacheSchema> = {};

  private constructor(root: string, path: string) {
    this.#root = root;
    this.#path = path;
  }

  static async open(root: string, path: string, fresh: boolean): Promise<HuntCache> {
    const cache = new HuntCache(root, path);
    if (!fresh) cache.#entries = await readEntries(path);
    return cache;
  }

  async find(mutant: Mutant, limits: HuntLimits): Promise<Hunt | undefined> {
    const entry = this.#entries[mutant.id];
    if (entry?.digest !== (await this.#digest(mutant, limits))) return undefined;
    const { hunt } = entry;
    if (hunt.violated.length === 0) return hunt.trials >= limits.trials ? hunt : undefined;
    const isEnough = hunt.trials <= limits.trials && (limits.shrinkRuns === 0 || hunt.shrunk !== undefined);
    return isEnough ? hunt : undefined;
  }

  async save(mutant: Mutant, limits: HuntLimits, hunt: Hunt): Promise<void> {
    this.#entries = { ...this.#entries, [mutant.id]: { digest: await this.#digest(mutant, limits), hunt } };
    await writeAtomically(this.#path, JSON.stringify(this.#entries, null, 1));
  }

  async #digest(mutant: Mutant, { firstSeed }: HuntLimits): Promise<string> {
    const code = await Promise.all(mutant.edits.map(({ file }) => readFile(join(this.#root, file), 'utf8')));
    const trials = Array.from({ length: TRIALS_HASHED }, (_, i) => drawTrial(firstSeed + i, mutant.focus));
    return createHash('sha256').update(JSON.stringify({ mutant, trials, code })).digest('hex');
  }
}

async function readEntries(path: string): Promise<z.output<typeof cacheSchema>> {
  try {
    return cacheSchema.parse(JSON.parse(await readFile(path, 'utf8')));
  } catch {
    // The file is missing or has another format, so start over.
    return {};
  }
}
