import type { Scenario } from '../../experiment/scenario.ts';
import { UserError } from '../../experiment/user-error.ts';
import { didYouMean } from '../../names.ts';
import type { RunRecord } from '../../record/schema.ts';
import type { Objective } from '../compare/objectives.ts';
import type { Reading } from './estimate.ts';

/** Latencies count only answered requests, so without this a cluster that refuses most of its load would meet them. */
const AVAILABILITY: Objective = { figure: 'availability', limit: 0.999 };

/** Those of the command line, then the scenario's for other figures; availability comes last. */
export function objectivesOf({ name, slo }: Scenario, given: readonly Objective[]): readonly Objective[] {
  const own = Object.entries(slo)
    .filter(([figure]) => !given.some((each) => each.figure === figure))
    .flatMap(([figure, limits]) =>
      (['max', 'min'] as const).flatMap((bound) =>
        limits[bound] === undefined ? [] : { figure, bound, limit: limits[bound] },
      ),
    );
  const all = [...given, ...own];
  if (all.length === 0) throw new UserError(`--slo: ${name} has no objective; accepted: one such as --slo getP99Ms=50`);
  const isAvailability = ({ figure }: Objective) => figure === AVAILABILITY.figure;
  return [...all.filter((each) => !isAvailability(each)), all.find(isAvailability) ?? AVAILABILITY];
}

/** @throws UserError if an objective can't be judged on this run */
export function readingsOf({ figures }: RunRecord, objectives: readonly Objective[]): readonly Reading[] {
  return objectives.map(({ figure, limit, bound: given }) => {
    const known = Object.keys(figures);
    const found = figures[figure];
    if (found === undefined)
      throw new UserError(`--slo: found '${figure}'${didYouMean(figure, known)}; accepted: ${known.join(', ')}`);
    const { label, unit, value, better, atLeast } = found;
    const bound = given ?? (better === 'higher' ? 'min' : 'max');
    if (unit === 'fraction' && limit > 1)
      throw new UserError(`--slo: ${figure}: found ${limit}; accepted: a share such as 0.999 or 99.9%`);
    if (unit === 'per-second' && bound === 'min')
      throw new UserError(
        `--slo: ${figure} gets better with more load; accepted: figures that get worse, such as getP99Ms`,
      );
    // A run that answered few requests has missed the objective. One that answered all, or got none, was not asked enough.
    if (value === null && (figures[AVAILABILITY.figure]?.value ?? 1) === 1)
      throw new UserError(
        `--slo: ${figure} has no sample; accepted: a figure that this traffic measures, or a longer duration`,
      );
    return {
      label,
      unit,
      value,
      bound,
      limit,
      isMet: value !== null && (bound === 'min' ? value >= limit : value <= limit && !atLeast),
    };
  });
}
