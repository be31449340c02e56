import { mapValues } from '../../sim/collections.ts';
import { definitionOf, type MoveCause } from '../../sim/record/schema.ts';
import { comparing, type Values } from './comparing.ts';
import { MODELLED_DAY } from './modelled-day.ts';

/** A comparison of long runs with these figures alone. Its variants differ in one setting, and move for one cause. */
export function comparingLong(setting: string, cause: MoveCause, measured: Record<string, Values>, own: string[] = []) {
  const { comparison, records } = comparing(measured, { own });
  const move = { cause, partition: 0, from: 'data-2', to: 'data-1', bytes: 1, startMs: 0, endMs: 1, isDone: true };
  const longRun = { ...MODELLED_DAY, load: undefined, moves: { entries: [move], omitted: 0 } };
  return {
    comparison,
    records: records.map((record) => ({
      ...record,
      longRun,
      variant: { ...record.variant, settings: { [`cluster.${setting}`]: record.variant.name } },
      figures: mapValues(record.figures, ({ value }, name) => {
        const { label = name, unit = 'ms', better = 'lower' } = definitionOf(name);
        return { label, unit, better, value };
      }),
    })),
  };
}
