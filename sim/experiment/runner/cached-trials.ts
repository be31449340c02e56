import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import { writeAtomically } from '../../base/files.ts';
import { isDebugged } from '../custom/inspector.ts';
import type { LoadedScenario } from '../scenario/loaded-scenario.ts';
import { TrialCache } from './trial-cache.ts';
import { computeCacheKeys, type TrialCacheKeys } from './trial-keys.ts';
import { type FinishedTrialSummary, summariseFinishedTrial } from './trial-report.ts';
import type { TrialTask } from './worker.ts';

export interface BatchCacheOptions {
  readonly root: string;
  readonly loaded: LoadedScenario;
  readonly variants: readonly string[];
  /** Folder of the cache. */
  readonly cache: string;
}

/** Looks up a batch's trials in the cache, and stores new ones. */
export class CachedTrials {
  readonly #plan: BatchCacheOptions;
  readonly #keyed: TrialCacheKeys;
  readonly #cache: TrialCache;
  readonly #note: (text: string) => void;

  private constructor(plan: BatchCacheOptions, keyed: TrialCacheKeys, note: (text: string) => void) {
    this.#plan = plan;
    this.#keyed = keyed;
    this.#cache = new TrialCache(plan.cache, note);
    this.#note = note;
  }

  /**
   * Opens the cache. Returns undefined if the trials' cache keys cannot be computed; `note` then gets the reason, as it
   * gets other problems of the cache.
   */
  static async open(plan: BatchCacheOptions, note: (text: string) => void): Promise<CachedTrials | undefined> {
    // The cache is off under a debugger, since a cached trial would hit no breakpoint.
    if (isDebugged()) return undefined;
    try {
      const keyed = await computeCacheKeys(plan.root, plan.loaded, plan.variants);
      for (const [variant, what] of keyed.outside) note(describeUncached(variant, what));
      return new CachedTrials(plan, keyed, note);
    } catch (error) {
      const [why] = messageOf(error).split('\n');
      note(`every trial is run: their code can't be read (${why})`);
      return undefined;
    }
  }

  /** Copies a cached record into the task's folder, byte for byte. Returns undefined if the trial is not cached. */
  async restore(task: TrialTask): Promise<FinishedTrialSummary | undefined> {
    if (this.#keyed.outside.has(task.variant)) return undefined;
    const text = await this.#cache.find(this.#keyed.keyOf(task));
    if (text === undefined) return undefined;
    // This program validated the record when it wrote it, and the cache has verified its digest.
    const report = summariseFinishedTrial(JSON.parse(text), task.file);
    await writeAtomically(join(task.folder, task.file), text, { sync: false });
    return report;
  }

  /**
   * Stores the records of trials that ran. A record is not stored if custom code read something that the cache key does
   * not cover, or if an input changed during the run.
   */
  async keep(tasks: readonly TrialTask[], reports: readonly FinishedTrialSummary[]): Promise<void> {
    const uncached = new Set(this.#keyed.outside.keys());
    for (const report of reports) {
      const input = uncached.has(report.variant) ? undefined : this.#keyed.uncoveredInput(report);
      if (input === undefined) continue;
      uncached.add(report.variant);
      this.#note(describeUncached(report.variant, input));
    }
    const silent = new Set(reports.filter(({ hasPrinted }) => !hasPrinted).map(({ file }) => file));
    const lasting = tasks.filter(({ variant, file }) => !uncached.has(variant) && silent.has(file));
    if (lasting.length === 0) return;
    const { root, loaded, variants } = this.#plan;
    const now = await computeCacheKeys(root, loaded, variants).catch(() => undefined);
    const entries = lasting
      .filter((task) => now?.keyOf(task) === this.#keyed.keyOf(task))
      .map(async (task) => {
        const text = await readFile(join(task.folder, task.file), 'utf8');
        return [this.#keyed.keyOf(task), text] as const;
      });
    await this.#cache.keep(await Promise.all(entries));
  }
}

function describeUncached(variant: string, input: string): string {
  return `variant ${variant} is run each time: its custom code uses ${input}, which the cache key does not cover`;
}
