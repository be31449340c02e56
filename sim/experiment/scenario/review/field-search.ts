import {
  endsIn,
  FIELD_WORDS,
  SETTING_WORDS,
  usualWordsFor,
  usualWordsIn,
  type WordMatch,
} from '../reference/usual-words.ts';
import { hasAll, isSameName, isSameSpelling, misspelt, rankedByWords, wordsOf } from '../reference/words.ts';
import { isVariant } from './draft.ts';
import { fits } from './forms.ts';
import type { Match } from './issue.ts';
import {
  choicesOf,
  dotted,
  isWithin,
  meaningOf,
  nameOf,
  type Path,
  type Place,
  sharedSteps,
  valuesNamed,
} from './outline.ts';

/** Finds the setting that an unknown name stands for. */

/** Words that add nothing to a usual word, as in `maxRetries` or `nodeCount`. */
const FILLERS = ['max', 'count', 'total'];

export interface Search {
  readonly name: string;
  readonly value: unknown;
  /** The group in which the name stands, and the fields that it may have. */
  readonly group: Path;
  readonly siblings: readonly Place[];
  /** All settings that could take the value. */
  readonly settings: readonly Place[];
}

interface Found {
  readonly places: readonly Place[];
  readonly remark?: string | undefined;
  /** Set if the name stands for these settings, but its value cannot go there. */
  readonly isNamed?: true;
}

/** A setting that a name may stand for. */
export interface SettingMatch extends Place {
  readonly match: Match;
  readonly remark?: string | undefined;
}

/** The settings that the name may mean and that take the value, if any. */
export function meantSettings(search: Search): SettingMatch[] {
  return likeliestReadings(search, (place) => fits({ ...place, value: search.value }));
}

function likeliestReadings(search: Search, isPossible: (place: Place) => boolean): SettingMatch[] {
  const { name, value, group, siblings, settings } = search;
  // A word such as `share` means something else in each group.
  const isCommon = usualWordsFor(name, FIELD_WORDS).length > 0;
  const isForeign = ({ path }: Place) => isCommon && !isWithin(group, path.slice(0, -1));
  const named = (places: readonly Place[], match: Match = 'name') =>
    places.filter(isPossible).map((place): SettingMatch => ({ ...place, match: isForeign(place) ? 'similar' : match }));
  const usual = (matches: readonly WordMatch[], places: readonly Place[]) =>
    usualReadings(matches, (match) => placesOf(match, places, search).filter(isPossible));
  const related = settings.filter((place) => isRelated(place, group));
  const isSpelt = (place: Place) => endsIn(dotted(place.path), name) || isSameSpelling(name, nameOf(place));
  const spelt = named(closest(related.filter(isSpelt), search));
  const alike = named(namesakes({ ...search, settings: related }));
  const free = siblings.filter((place) => place.value === undefined);
  const local = usual(usualWordsIn(name, FIELD_WORDS), free);
  const general = usualWordsIn(name, SETTING_WORDS);
  const likeliest = usual(
    general.filter(({ isLikeliest }) => isLikeliest),
    settings,
  );
  const likeliestFirst = [
    named(siblings.filter((place) => isSameName(name, nameOf(place)))),
    local.filter(({ match }) => match === 'meaning'),
    // A word that the schema has elsewhere comes before what other systems mean by it.
    local.length > 0 ? [...alike, ...local] : [],
    [...likeliest, ...spelt, ...usual(general, settings)],
    usual(isPart(group) ? usualWordsFor(`${group.at(-1)} ${name}`, SETTING_WORDS) : [], settings),
    alike,
    named(misspelt(name, siblings, nameOf)),
    named(misspeltPath(search)),
    named(
      free.filter((place) => typeof value === 'string' && valuesNamed(place, value).length > 0),
      'similar',
    ),
  ];
  const readings = likeliestFirst.find((each) => each.length > 0) ?? [];
  return readings.filter((each) => each === readings.find(({ path }) => dotted(path) === dotted(each.path)));
}

/** The settings of all entries that explain most of the name. */
function usualReadings(matches: readonly WordMatch[], placesFor: (match: WordMatch) => Place[]): SettingMatch[] {
  const isPlain = ({ rest }: WordMatch, place: Place) =>
    rest.every((word) => [...FILLERS, ...wordsOf(dotted(place.path))].includes(word));
  const found = matches
    .filter(({ relation }) => relation !== 'related')
    .flatMap((entry) => placesFor(entry).flatMap((place) => (isPlain(entry, place) ? { entry, place } : [])));
  return found
    .filter(({ entry }) => entry.rest.length === found[0]?.entry.rest.length)
    .map(({ entry, place }) => ({ ...place, match: matchOf(entry), remark: entry.remark }));
}

export function matchOf({ relation }: WordMatch): Match {
  return relation === undefined ? 'meaning' : 'similar';
}

/** Whether a group describes one part, such as the gateways or an algorithm. */
function isPart(group: Path): boolean {
  return group.length > 1 && !isVariant(group) && !['set', 'settings'].includes(group.at(-1) ?? '');
}

/** A part's field may belong further out or in, but not to another part: a disk's bandwidth is not the network's. */
function isRelated({ path }: Place, group: Path): boolean {
  return (
    !isPart(group) || isWithin(group, path.slice(0, -1)) || hasAll(wordsOf(dotted(path)), wordsOf(group.at(-1) ?? ''))
  );
}

/** The settings that have most to do with the name, by usual words, paths and descriptions. */
export function nearestSettings(search: Search): Found {
  const local = usualWordsIn(search.name, FIELD_WORDS).find(
    (match) => match.relation === 'related' && placesOf(match, search.siblings, search).length > 0,
  );
  if (local !== undefined) return { places: [], remark: local.remark };
  const named = likeliestReadings(search, () => true);
  if (named.length > 0) return { places: named, remark: named[0]?.remark, isNamed: true };
  const [usual] = usualWordsIn(search.name, SETTING_WORDS);
  const related = usual === undefined ? [] : placesOf(usual, search.settings, search);
  if (usual?.rest.length === 0 && related.length > 0) return { places: related, remark: usual.remark, isNamed: true };
  const textsOf = (place: Place) => [
    nameOf(place),
    dotted(place.path),
    meaningOf(place),
    choicesOf(place.schema)
      .map(({ name }) => name)
      .join(' '),
  ];
  const ranked = rankedByWords(search.name, byDistance(search.settings, search), textsOf);
  const places = usual?.remark === undefined ? [...ranked, ...related] : [...related, ...ranked];
  return { places: [...new Set(places)], remark: related.length > 0 ? usual?.remark : undefined };
}

function placesOf({ means }: WordMatch, places: readonly Place[], search: Search): Place[] {
  return means.flatMap((end) =>
    closest(
      places.filter(({ path }) => endsIn(dotted(path), end)),
      search,
    ),
  );
}

/** Settings of this name in other groups. The name may add words of their paths, as `gatewayCount` does. */
function namesakes(search: Search): Place[] {
  const words = wordsOf(search.name);
  const same = search.settings.filter(
    (place) => hasAll(words, wordsOf(nameOf(place))) && hasAll(wordsOf(dotted(place.path)), words),
  );
  return closest(same, search);
}

/** The setting whose path differs from a dotted name by one misspelt step. */
function misspeltPath({ name, settings }: Search): Place[] {
  const steps = name.split('.');
  return settings.filter(({ path }) => {
    const wrong = steps.flatMap((step, i) => (step === path[i] ? [] : misspelt(step, [path[i] ?? ''], String).length));
    return steps.length > 1 && path.length === steps.length && wrong.length === 1 && wrong[0] === 1;
  });
}

function closest(places: readonly Place[], search: Search): Place[] {
  const [first] = byDistance(places, search);
  return places.filter((place) => first !== undefined && compareDistances(first, place, search) === 0);
}

function byDistance(places: readonly Place[], search: Search): Place[] {
  return [...places].sort((a, b) => compareDistances(a, b, search));
}

/** A setting is the closer, the more steps it shares with the group, and then the shorter its path is. */
function compareDistances(a: Place, b: Place, { group }: Search): number {
  return sharedSteps(group, b.path) - sharedSteps(group, a.path) || a.path.length - b.path.length;
}
