import { scopeOf } from '../../../reports/answer/notices.ts';
import { isAtOrBelow, type Origin, parseOverride } from '../../experiment/scenario/file/override.ts';
import { settingText } from '../../experiment/scenario/file/set-path.ts';
import type { LoadedScenario } from '../../experiment/scenario/loaded-scenario.ts';
import type { Notice } from '../../notices/notice.ts';
import type { RunRecord } from '../../record/schema.ts';
import type { CapacityPlan } from './plan.ts';

/** Where the settings come from that a search makes for each of its runs. */
const OF_SEARCH: readonly Origin[] = ['study', '--rate', '--lose'];

/**
 * Completes a run's advice to play one of its moments. The user adds that advice to the scenario as it is written,
 * which has neither the size, the rate nor the faults at which the search played it.
 *
 * @param played - The scenario of that run, with the search's settings.
 */
export function withSettingsOfSearch(
  omission: Notice,
  { planned }: Pick<CapacityPlan, 'planned'>,
  played: LoadedScenario,
  variant: Pick<RunRecord['variant'], 'name' | 'settings'>,
): Notice {
  if (omission.kind !== 'not-played' || omission.facts.set === undefined) return omission;
  const ofMoment = omission.facts.set;
  // An imported cluster of another size is a list of all its nodes, which is too long for a command.
  const tooLong = planned.loaded.clusterSource ? ['cluster'] : [];
  const leftOut = [...ofMoment.map((each) => parseOverride(each).path), ...tooLong];
  const own = `variants.${variant.name}.set.`;
  const ofSearch = played.overrides
    .filter(({ origin }) => OF_SEARCH.includes(origin))
    .map(({ path, value }) => ({ path: path.startsWith(own) ? path.slice(own.length) : path, value }))
    .filter((setting) => !isAtOrBelow(setting, 'variants', ...leftOut));
  const set = [...ofSearch.map(settingText), ...ofMoment];
  return { ...omission, facts: { ...omission.facts, ...scopeOf(set, { variant }, [{ variant }]) } };
}
