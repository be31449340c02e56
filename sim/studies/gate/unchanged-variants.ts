import { createHash } from 'node:crypto';
import type { Measurement } from '../../../reports/gate/measurement.ts';
import type { JudgedFigure } from '../../../reports/gate/result.ts';
import type { Base } from '../../../reports/gate/suite.ts';
import { mapValues } from '../../base/collections.ts';
import { pluginsOf } from '../../experiment/custom/plugins.ts';
import { isLongRun } from '../../experiment/real-size.ts';
import { builtProgramDigests } from '../../experiment/runner/program.ts';
import { hasNonJsonValues } from '../../experiment/runner/resolved-digest.ts';
import { computeCacheKeys } from '../../experiment/runner/trial-keys.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { LoadedScenario } from '../../experiment/scenario/loaded-scenario.ts';
import { isCheckout, version } from '../../installation.ts';
import type { ComparisonPlan } from '../compare/plan.ts';

/** Finds the built-in variants that would give the figures of their baseline again, and so need no trials. */

/** By variant, a digest of all that decides its figures and checks. It is the same in every folder and machine. */
export type InputDigests = ReadonlyMap<string, string>;

/** The digests of the variants whose inputs are all known. evenkeel's checkout has none: its own code is judged. */
export async function digestInputs(root: string, { loaded, variants, seeds }: ComparisonPlan): Promise<InputDigests> {
  const known = isCheckout(root) ? [] : variants.filter((name) => hasKnownInputs(loaded, name));
  if (known.length === 0) return new Map();
  const { keyOf } = await computeCacheKeys(root, loaded, known);
  // A trial's key covers only the code that writes its record, and not the code and policies that judge the record.
  const judging = [version(), await builtProgramDigests(), loaded.scenario.gate];
  return new Map(
    known.map((variant) => {
      // The command that replays a trial differs between package managers, and changes no figure.
      const trials = seeds.map((seed) => keyOf({ variant, seed, command: '', runTwice: false }));
      const hash = createHash('sha256').update(JSON.stringify([judging, trials]));
      return [variant, hash.digest('hex').slice(0, 16)];
    }),
  );
}

function hasKnownInputs(loaded: LoadedScenario, name: string): boolean {
  const variant = resolveVariant(loaded, name);
  // Such a run takes its final disk fills from the listing itself, of which a trial's key covers only a part.
  if (loaded.clusterSource !== undefined && isLongRun(variant.scenario)) return false;
  return [variant, variant.pilot ?? variant].every(
    (each) => pluginsOf(each.scenario).length === 0 && !hasNonJsonValues(each),
  );
}

/**
 * Adds the digests to a measurement that becomes a baseline. A baseline must pass every check, `expect` and budget, so
 * equal inputs pass them too. A budget that is not simply met needs the records to say why, so its variant gets none.
 *
 * @param before - The digests from before the trials, which show a file that has changed meanwhile.
 */
export function withInputDigests(
  measurement: Measurement,
  { before, after }: { readonly before: InputDigests | undefined; readonly after: InputDigests },
  judged: readonly JudgedFigure[],
): Measurement {
  const open = judged.filter(
    ({ scenario, policy, verdict }) => scenario === measurement.scenario && policy === 'budget' && verdict !== 'met',
  );
  const variants = mapValues(measurement.variants, (variant, name) => {
    const inputs = after.get(name);
    const isSettled = inputs === before?.get(name) && !open.some((row) => row.variant === name);
    return inputs !== undefined && isSettled ? { ...variant, inputs } : variant;
  });
  return { ...measurement, variants };
}

/** The part of a scenario's baseline whose inputs are those of today. Undefined if there is none. */
export async function findUnchanged(
  root: string,
  planned: ComparisonPlan,
  baseline: Base | undefined,
): Promise<Measurement | undefined> {
  const stored = Object.entries(baseline?.measurement.variants ?? {}).filter(([, { inputs }]) => inputs !== undefined);
  if (baseline === undefined || stored.length === 0) return undefined;
  const digests = await digestInputs(root, planned);
  const same = stored.filter(([name, { inputs }]) => inputs === digests.get(name));
  return same.length === 0 ? undefined : { ...baseline.measurement, variants: Object.fromEntries(same) };
}
