import type { BatchSubject } from '../../experiment/runner/batch-plan.ts';
import { isAt } from '../../experiment/scenario/file/override.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { scaledFields } from '../../traffic/scaled-fields.ts';
import { loadsByPath } from '../../traffic/schema.ts';
import { setArguments, withSetArguments, writtenName } from '../changed-variant.ts';

export const OVERLOAD_FACTOR = 1.5;

/** The trials of one variant, with more traffic in each of its loads. */
export function overloaded(subject: BatchSubject, variant: string): Promise<BatchSubject> {
  const { loaded } = subject;
  const { scenario } = resolveVariant(loaded, variant);
  const rates = loadsByPath(scenario.traffic).flatMap(([path, load]) =>
    Object.entries(scaledFields(load, OVERLOAD_FACTOR)).map(([field, value]) => [`${path}.${field}`, value]),
  );
  const heavier = setArguments(loaded, variant, Object.fromEntries(rates));
  const axis = loaded.sweep?.axis;
  if (axis === undefined || !isAt(axis, 'traffic')) return withSetArguments(subject, heavier);
  // A sweep over the traffic would overrule the rates, so the variant gets its one value instead.
  const unswept = ['sweep=null', ...setArguments(loaded, variant, { [axis.path]: valueAt(scenario, axis.path) })];
  return withSetArguments({ ...subject, variants: [writtenName(loaded, variant)] }, [...unswept, ...heavier]);
}
