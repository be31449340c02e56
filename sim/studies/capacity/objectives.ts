import { UserError } from '../../base/errors.ts';
import { didYouMean } from '../../base/names.ts';
import { assumedDiskBytes } from '../../experiment/cluster/assumed-disks.ts';
import { metadataSettingsOf } from '../../experiment/long-run/start/settings.ts';
import type { EarlyStopRule, ProbeRecord } from '../../experiment/observation/probe.ts';
import { isLongRun } from '../../experiment/real-size.ts';
import type { Scenario } from '../../experiment/schema/scenario-schema.ts';
import { isClientFigure } from '../../record/figures.ts';
import {
  definitionOf,
  judgeObjective,
  requestScopeOf,
  splitFigureName,
  wholeRunQuantileLevelOf,
} from '../../record/schema.ts';
import { type AskedObjectives, checkShare, type Objective, parseAskedObjectives } from '../compare/objectives.ts';
import type { ObjectiveResult, Sought } from './estimate.ts';

/**
 * Latencies count only answered requests. Without an availability objective, a cluster that refuses most of its load
 * would pass.
 */
const DEFAULT_AVAILABILITY: Objective = { figure: 'availability', limit: 0.999 };

const FILL = 'fullestDisk';

/** The objectives from the command line, followed by the scenario's objectives for other figures. */
export function statedObjectives(scenario: Scenario, asked: AskedObjectives): readonly Objective[] {
  const given = parseAskedObjectives(scenario, asked);
  const own = Object.entries(scenario.slo)
    .filter(([figure]) => !given.some((each) => each.figure === figure))
    .flatMap(([figure, limits]) =>
      (['max', 'min'] as const).flatMap((bound) =>
        limits[bound] === undefined ? [] : { figure, bound, limit: limits[bound] },
      ),
    );
  return [...given, ...own];
}

/**
 * The stated objectives, and those that go without saying. They end with availability. A search for nodes at real size
 * also keeps every disk under the fill at which it would take no more moves.
 */
export function searchedObjectives(scenario: Scenario, given: AskedObjectives, sought: Sought): readonly Objective[] {
  const all = statedObjectives(scenario, given);
  if (all.length === 0)
    throw new UserError(`--slo: ${scenario.name} has no objective; accepted: one such as --slo getP99Ms=50`);
  const isAvailability = ({ figure }: Objective) => figure === DEFAULT_AVAILABILITY.figure;
  const hasFills = isLongRun(scenario) && assumedDiskBytes(scenario.cluster) === undefined;
  const needsRoom = sought === 'nodes' && hasFills && all.every(({ figure }) => figure !== FILL);
  const room = needsRoom ? [{ figure: FILL, limit: metadataSettingsOf(scenario.cluster).capacity.noBackfill }] : [];
  return [...all.filter((each) => !isAvailability(each)), ...room, all.find(isAvailability) ?? DEFAULT_AVAILABILITY];
}

export function needOnlyClientFigures(objectives: readonly Objective[], { figures = [] }: Scenario): boolean {
  const custom = figures.map(({ name }) => (typeof name === 'string' ? name : name.name));
  return objectives.every(
    ({ figure }) => !custom.includes(figure) && isClientFigure(figure) && requestScopeOf(figure).load === '',
  );
}

/** A probe stops early once it misses an objective by this factor. Closer misses run to the end, for interpolation. */
const EARLY_STOP_FACTOR = 3;

/** The rules by which a probe stops early because it has clearly missed an objective. */
export function earlyStopRules(objectives: readonly Objective[]): readonly EarlyStopRule[] {
  return objectives.flatMap(({ figure, limit, bound }): EarlyStopRule[] => {
    if (figure === DEFAULT_AVAILABILITY.figure && bound !== 'max')
      return [{ figure, share: EARLY_STOP_FACTOR * (1 - limit) }];
    const { load, op } = requestScopeOf(figure);
    const quantile = wholeRunQuantileLevelOf(figure);
    if (quantile === undefined || load !== '' || bound === 'min') return [];
    return [{ figure, share: 1 - quantile, slow: { op, overMs: EARLY_STOP_FACTOR * limit } }];
  });
}

/**
 * Judges one run against each objective.
 *
 * @throws UserError if an objective can't be judged on this run
 */
export function objectiveResultsOf(
  { figures, stoppedBy }: ProbeRecord,
  objectives: readonly Objective[],
): readonly ObjectiveResult[] {
  return objectives.map(({ figure, limit, bound: given }) => {
    const known = Object.keys(figures);
    const found = figures[figure];
    if (found === undefined)
      throw new UserError(`--slo: found '${figure}'${didYouMean(figure, known)}; accepted: ${known.join(', ')}`);
    const { label, unit, value, better } = found;
    const bound = given ?? (better === 'higher' ? 'min' : 'max');
    checkShare(figure, unit, limit);
    if (unit === 'per-second' && bound === 'min')
      throw new UserError(
        `--slo: ${figure} gets better with more load; accepted: figures that get worse, such as getP99Ms`,
      );
    if (value === null && splitFigureName(figure).name === 'harmedRequests' && !found.isCustom)
      throw new UserError(
        `--slo: ${figure} is not counted, since ${found.why}; accepted: a short trial with --set slowAbove=100ms`,
      );
    // A probe that stopped early misses only the objective that stopped it; its other figures are incomplete.
    if (stoppedBy !== undefined) return { label, unit, value, bound, limit, isMet: figure !== stoppedBy };
    // A figure without samples is a miss if requests failed. If no request failed, the traffic does not measure it.
    if (value === null && (figures[DEFAULT_AVAILABILITY.figure]?.value ?? 1) === 1)
      throw new UserError(
        `--slo: ${figure} has no sample; accepted: a figure that this traffic measures, or a longer duration`,
      );
    const verdict = judgeObjective(found, { [bound]: limit });
    const notPlayed = verdict === 'not-judged' ? found.notPlayed : undefined;
    return { label, unit, value, bound, limit, isMet: verdict === 'met', ...(notPlayed && { notPlayed }) };
  });
}

/** The result of a cluster that is too small for its data, and so cannot be played. */
export function resultOfMisfit(): ObjectiveResult {
  return {
    label: definitionOf(FILL).label ?? FILL,
    unit: 'fraction',
    value: null,
    bound: 'max',
    limit: 1,
    isMet: false,
  };
}
