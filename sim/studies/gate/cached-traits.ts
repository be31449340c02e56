import { createHash } from 'node:crypto';
import { deserialize, serialize } from 'node:v8';
import type { MeasuredTrait } from '../../../reports/traits/grade.ts';
import { isDebugged } from '../../experiment/custom/inspector.ts';
import { bundleForEntry } from '../../experiment/runner/program.ts';
import { resolvedVariantDigest } from '../../experiment/runner/resolved-digest.ts';
import { TrialCache } from '../../experiment/runner/trial-cache.ts';
import { computeCacheKeys } from '../../experiment/runner/trial-keys.ts';
import { loadScenario, resolveVariant } from '../../experiment/scenario/load.ts';
import { Examiner, TRAITS_WORKER } from '../traits/examiner.ts';
import type { ObservedInputs, VariantSource } from '../traits/worker.ts';

export interface CachedTraitOptions {
  /** Folder of the cache; undefined if it is off. */
  readonly cache: string | undefined;
  /** Whether the source lies in the worktree of another revision. */
  readonly isOtherRevision?: boolean;
  readonly interrupt: AbortSignal;
  /** Called before a measurement, and not if the cache has the traits. */
  readonly onMeasure: () => void;
}

/**
 * Measures the traits of a variant's algorithm, unless the cache has them. Any change that makes the variant's trials
 * run again makes this measure again. Each measurement has a new thread, so that no earlier work can affect it.
 */
export async function measureTraitsCached(
  source: VariantSource,
  { cache: folder, isOtherRevision = false, interrupt, onMeasure }: CachedTraitOptions,
): Promise<readonly MeasuredTrait[]> {
  const examiner = new Examiner(interrupt);
  const keyed = folder === undefined || isDebugged() ? undefined : await computeTraitKeys(source);
  if (folder === undefined || keyed === undefined) {
    onMeasure();
    return examiner.traitsOf(source).finally(() => examiner.stop());
  }
  // A cache that cannot be written needs no warning here, since running the trials has already given one.
  const cache = new TrialCache(folder, () => {});
  const known =
    (await cache.findBytes(keyed.today)) ?? (isOtherRevision ? await cache.findBytes(keyed.revision) : undefined);
  if (known !== undefined) return deserialize(known);
  onMeasure();
  const { traits, inputs } = await examiner.observedTraitsOf(source).finally(() => examiner.stop());
  // A failure may be the machine's doing, as a time-out or a lack of memory is.
  const hasFailed = traits.some(({ starts }) => starts.some(({ values }) => values === null));
  if (hasFailed || inputs === undefined || !keyed.covers(inputs)) return traits;
  const isUnedited = (await computeTraitKeys(source))?.today === keyed.today;
  // JSON would turn an infinite value into null. V8's format is the one in which the traits left their thread.
  if (isUnedited) await cache.keep([[isOtherRevision ? keyed.revision : keyed.today, serialize(traits)]]);
  return traits;
}

/**
 * Derives the keys of the traits from that of the variant's trials. Undefined if those trials have no key or are never
 * cached; running them has said why.
 */
async function computeTraitKeys({ root, scenario, variant, family }: VariantSource) {
  try {
    const loaded = await loadScenario(root, scenario, []);
    const trials = await computeCacheKeys(root, loaded, [variant]);
    if (trials.outside.has(variant)) return undefined;
    const { digest: program } = await bundleForEntry(TRAITS_WORKER);
    const trial = trials.keyOf({ variant, seed: 0, command: '', runTwice: false });
    const keyOf = (side: string) => createHash('sha256').update(`${program} ${trial} ${family} ${side}`).digest('hex');
    const resolved = resolvedVariantDigest(resolveVariant(loaded, variant));
    return {
      today: keyOf('today'),
      // Another revision is measured without its own tsconfig.json, so its traits must never pass for today's.
      revision: keyOf('revision'),
      covers: (inputs: ObservedInputs) =>
        inputs.resolved === resolved && trials.uncoveredInput({ variant, ...inputs }) === undefined,
    };
  } catch {
    return undefined;
  }
}
