import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeWhole } from '../../files.ts';
import { recordFileName } from '../../record/write.ts';
import { isDebugged } from '../custom/inspector.ts';
import type { LoadedScenario } from '../load.ts';
import { messageOf } from '../user-error.ts';
import { TrialCache } from './trial-cache.ts';
import { type KeyedTrials, keyTrials } from './trial-keys.ts';
import { reportOf, type TrialReport } from './trial-report.ts';
import type { TrialTask } from './worker.ts';

export interface CachePlan {
  readonly root: string;
  readonly loaded: LoadedScenario;
  readonly variants: readonly string[];
  /** Folder of the cache. */
  readonly cache: string;
}

/** Looks up a sweep's trials in the cache, and stores new ones. */
export class CachedTrials {
  readonly #plan: CachePlan;
  readonly #keyed: KeyedTrials;
  readonly #cache: TrialCache;

  private constructor(plan: CachePlan, keyed: KeyedTrials, cache: TrialCache) {
    this.#plan = plan;
    this.#keyed = keyed;
    this.#cache = cache;
  }

  /**
   * Undefined if it cannot be determined whether trials are the same. `note` gets the reason, and other problems of the cache.
   */
  static async open(plan: CachePlan, note: (text: string) => void): Promise<CachedTrials | undefined> {
    // A cached trial would pass every breakpoint.
    if (isDebugged()) return undefined;
    try {
      const keyed = await keyTrials(plan.root, plan.loaded, plan.variants);
      for (const [variant, what] of keyed.outside)
        note(`variant ${variant} is run each time: its custom code uses ${what}, which the cache key does not cover`);
      return new CachedTrials(plan, keyed, new TrialCache(plan.cache, note));
    } catch (error) {
      const [why] = messageOf(error).split('\n');
      note(`every trial is run: their code can't be bundled (${why})`);
      return undefined;
    }
  }

  /** Puts the record of an earlier run into the task's folder, the same bytes. Undefined if there is none. */
  async restore(task: TrialTask): Promise<TrialReport | undefined> {
    if (this.#keyed.outside.has(task.variant)) return undefined;
    const text = await this.#cache.find(this.#keyed.keyOf(task));
    if (text === undefined) return undefined;
    const file = recordFileName(task.variant, task.seed);
    // This program validated the record when it wrote it, and the cache has verified its digest.
    const report = reportOf(JSON.parse(text), file);
    await writeWhole(join(task.folder, file), text, { sync: false });
    return report;
  }

  /**
   * Keeps the records of trials that ran, unless their input was changed meanwhile, since it is unknown then which version they
   * used.
   */
  async keep(tasks: readonly TrialTask[], reports: readonly TrialReport[]): Promise<void> {
    const silent = new Set(reports.filter(({ hasPrinted }) => !hasPrinted).map(({ file }) => file));
    const lasting = tasks.filter(
      ({ variant, seed }) => !this.#keyed.outside.has(variant) && silent.has(recordFileName(variant, seed)),
    );
    if (lasting.length === 0) return;
    const { root, loaded, variants } = this.#plan;
    const now = await keyTrials(root, loaded, variants).catch(() => undefined);
    const entries = lasting
      .filter((task) => now?.keyOf(task) === this.#keyed.keyOf(task))
      .map(async (task) => {
        const text = await readFile(join(task.folder, recordFileName(task.variant, task.seed)), 'utf8');
        return [this.#keyed.keyOf(task), text] as const;
      });
    await this.#cache.keep(await Promise.all(entries));
  }
}
