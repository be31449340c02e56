import type { BatchScenario } from '../../experiment/runner/batch-plan.ts';
import { isAtOrBelow } from '../../experiment/scenario/file/override.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { scaledFields } from '../../traffic/scaled-fields.ts';
import { loadsByPath } from '../../traffic/schema.ts';
import { setArguments, withSetArguments, writtenName } from '../changed-variant.ts';

export const OVERLOAD_FACTOR = 1.5;

/** Returns one variant's trials with the request rate of every load multiplied by {@link OVERLOAD_FACTOR}. */
export function withOverload(subject: BatchScenario, variant: string): Promise<BatchScenario> {
  const { loaded } = subject;
  const { scenario } = resolveVariant(loaded, variant);
  const rates = loadsByPath(scenario.traffic).flatMap(([path, load]) =>
    Object.entries(scaledFields(load, OVERLOAD_FACTOR)).map(([field, value]) => [`${path}.${field}`, value]),
  );
  const heavier = setArguments(loaded, variant, Object.fromEntries(rates));
  const axis = loaded.sweep?.axis;
  if (axis === undefined || !isAtOrBelow(axis, 'traffic')) return withSetArguments(subject, heavier);
  // A sweep over traffic would override the raised rates, so it is replaced by this variant's value of the sweep.
  const unswept = ['sweep=null', ...setArguments(loaded, variant, { [axis.path]: valueAt(scenario, axis.path) })];
  return withSetArguments({ ...subject, variants: [writtenName(loaded, variant)] }, [...unswept, ...heavier]);
}
