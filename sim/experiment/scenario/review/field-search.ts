import {
  FIELD_SYNONYMS,
  pathEndsWith,
  SETTING_SYNONYMS,
  type SynonymMatch,
  synonymsInName,
  synonymsMatching,
} from '../reference/synonyms.ts';
import {
  bestMatchesByWords,
  containsAllWords,
  equalsIgnoringCaseAndSeparators,
  findNearSpellings,
  hasSameWords,
  normalisedWordsOf,
} from '../reference/words.ts';
import { isVariantRootPath } from './draft.ts';
import { fitsSchemaAfterCoercion } from './forms.ts';
import type { MatchKind } from './issue.ts';
import {
  commonPrefixLength,
  descriptionOf,
  isWithin,
  matchingEnumValues,
  nameOf,
  type Path,
  type SettingNode,
  taggedUnionMembers,
  toDottedPath,
} from './schema-nodes.ts';

/** Finds the setting that an unknown name stands for. */

/** Filler words that may accompany a synonym, as in `maxRetries` or `nodeCount`. */
const FILLERS = ['max', 'count', 'total'];

export interface UnknownFieldQuery {
  readonly name: string;
  readonly value: unknown;
  /** The path of the group that contains the unknown name. `siblings` are the fields that this group accepts. */
  readonly group: Path;
  readonly siblings: readonly SettingNode[];
  /** All settings that could take the value. */
  readonly settings: readonly SettingNode[];
}

interface Found {
  readonly places: readonly SettingNode[];
  readonly remark?: string | undefined;
  /** Set if the name does mean these settings, but they cannot take its value. */
  readonly isNamed?: true;
}

/** A setting that a name may stand for. */
export interface SettingMatch extends SettingNode {
  readonly match: MatchKind;
  readonly remark?: string | undefined;
}

/** The settings that an unknown name may mean and that accept its value. */
export function suggestSettings(search: UnknownFieldQuery): SettingMatch[] {
  return likeliestMatches(search, (place) => fitsSchemaAfterCoercion({ ...place, value: search.value }));
}

function likeliestMatches(search: UnknownFieldQuery, isPossible: (place: SettingNode) => boolean): SettingMatch[] {
  const { name, value, group, siblings, settings } = search;
  // A word such as `share` means something else in each group.
  const isCommon = synonymsMatching(name, FIELD_SYNONYMS).length > 0;
  const isForeign = ({ path }: SettingNode) => isCommon && !isWithin(group, path.slice(0, -1));
  const named = (places: readonly SettingNode[], match: MatchKind = 'name') =>
    places.filter(isPossible).map((place): SettingMatch => ({ ...place, match: isForeign(place) ? 'similar' : match }));
  const usual = (matches: readonly SynonymMatch[], places: readonly SettingNode[]) =>
    synonymMatches(matches, (match) => placesOf(match, places, search).filter(isPossible));
  const related = settings.filter((place) => isRelated(place, group));
  const isSpelt = (place: SettingNode) =>
    pathEndsWith(toDottedPath(place.path), name) || equalsIgnoringCaseAndSeparators(name, nameOf(place));
  const spelt = named(closest(related.filter(isSpelt), search));
  const alike = named(namesakes({ ...search, settings: related }));
  const free = siblings.filter((place) => place.value === undefined);
  const local = usual(synonymsInName(name, FIELD_SYNONYMS), free);
  const general = synonymsInName(name, SETTING_SYNONYMS);
  const likeliest = usual(
    general.filter(({ isLikeliest }) => isLikeliest),
    settings,
  );
  const likeliestFirst = [
    named(siblings.filter((place) => hasSameWords(name, nameOf(place)))),
    local.filter(({ match }) => match === 'meaning'),
    // A setting of the same name elsewhere in the schema takes precedence over a synonym.
    local.length > 0 ? [...alike, ...local] : [],
    [...likeliest, ...spelt, ...usual(general, settings)],
    usual(isPart(group) ? synonymsMatching(`${group.at(-1)} ${name}`, SETTING_SYNONYMS) : [], settings),
    alike,
    named(findNearSpellings(name, siblings, nameOf)),
    named(misspeltPath(search)),
    named(
      free.filter((place) => typeof value === 'string' && matchingEnumValues(place, value).length > 0),
      'similar',
    ),
  ];
  const matches = likeliestFirst.find((each) => each.length > 0) ?? [];
  return matches.filter((each) => each === matches.find(({ path }) => toDottedPath(path) === toDottedPath(each.path)));
}

/** The settings meant by the synonyms that match the most words of the name. */
function synonymMatches(
  matches: readonly SynonymMatch[],
  placesFor: (match: SynonymMatch) => SettingNode[],
): SettingMatch[] {
  const isPlain = ({ rest }: SynonymMatch, place: SettingNode) =>
    rest.every((word) => [...FILLERS, ...normalisedWordsOf(toDottedPath(place.path))].includes(word));
  const found = matches
    .filter(({ relation }) => relation !== 'related')
    .flatMap((entry) => placesFor(entry).flatMap((place) => (isPlain(entry, place) ? { entry, place } : [])));
  return found
    .filter(({ entry }) => entry.rest.length === found[0]?.entry.rest.length)
    .map(({ entry, place }) => ({ ...place, match: classifySynonymMatch(entry), remark: entry.remark }));
}

export function classifySynonymMatch({ relation }: SynonymMatch): MatchKind {
  return relation === undefined ? 'meaning' : 'similar';
}

/** Whether a group describes one component, such as the gateways or an algorithm. */
function isPart(group: Path): boolean {
  return group.length > 1 && !isVariantRootPath(group) && !['set', 'settings'].includes(group.at(-1) ?? '');
}

/**
 * Whether a misplaced field of `group` could belong at this setting. It may move up or down, but not to another
 * component: a disk's bandwidth is not the network's.
 */
function isRelated({ path }: SettingNode, group: Path): boolean {
  return (
    !isPart(group) ||
    isWithin(group, path.slice(0, -1)) ||
    containsAllWords(normalisedWordsOf(toDottedPath(path)), normalisedWordsOf(group.at(-1) ?? ''))
  );
}

/** The settings most related to an unknown name, judged by synonyms, paths and descriptions. */
export function findRelatedSettings(search: UnknownFieldQuery): Found {
  const local = synonymsInName(search.name, FIELD_SYNONYMS).find(
    (match) => match.relation === 'related' && placesOf(match, search.siblings, search).length > 0,
  );
  if (local !== undefined) return { places: [], remark: local.remark };
  const named = likeliestMatches(search, () => true);
  if (named.length > 0) return { places: named, remark: named[0]?.remark, isNamed: true };
  const [usual] = synonymsInName(search.name, SETTING_SYNONYMS);
  const related = usual === undefined ? [] : placesOf(usual, search.settings, search);
  if (usual?.rest.length === 0 && related.length > 0) return { places: related, remark: usual.remark, isNamed: true };
  const textsOf = (place: SettingNode) => [
    nameOf(place),
    toDottedPath(place.path),
    descriptionOf(place),
    taggedUnionMembers(place.schema)
      .map(({ name }) => name)
      .join(' '),
  ];
  const ranked = bestMatchesByWords(search.name, byDistance(search.settings, search), textsOf);
  const places = usual?.remark === undefined ? [...ranked, ...related] : [...related, ...ranked];
  return { places: [...new Set(places)], remark: related.length > 0 ? usual?.remark : undefined };
}

function placesOf({ means }: SynonymMatch, places: readonly SettingNode[], search: UnknownFieldQuery): SettingNode[] {
  return means.flatMap((end) =>
    closest(
      places.filter(({ path }) => pathEndsWith(toDottedPath(path), end)),
      search,
    ),
  );
}

/** The settings of the same name in other groups. The name may include words of their paths, as `gatewayCount` does. */
function namesakes(search: UnknownFieldQuery): SettingNode[] {
  const words = normalisedWordsOf(search.name);
  const same = search.settings.filter(
    (place) =>
      containsAllWords(words, normalisedWordsOf(nameOf(place))) &&
      containsAllWords(normalisedWordsOf(toDottedPath(place.path)), words),
  );
  return closest(same, search);
}

/** The setting whose path differs from a dotted name by one misspelt step. */
function misspeltPath({ name, settings }: UnknownFieldQuery): SettingNode[] {
  const steps = name.split('.');
  return settings.filter(({ path }) => {
    const wrong = steps.flatMap((step, i) =>
      step === path[i] ? [] : findNearSpellings(step, [path[i] ?? ''], String).length,
    );
    return steps.length > 1 && path.length === steps.length && wrong.length === 1 && wrong[0] === 1;
  });
}

function closest(places: readonly SettingNode[], search: UnknownFieldQuery): SettingNode[] {
  const [first] = byDistance(places, search);
  return places.filter((place) => first !== undefined && compareDistances(first, place, search) === 0);
}

function byDistance(places: readonly SettingNode[], search: UnknownFieldQuery): SettingNode[] {
  return [...places].sort((a, b) => compareDistances(a, b, search));
}

/** Orders settings by closeness to the searched group: longest common path prefix first, then shortest path. */
function compareDistances(a: SettingNode, b: SettingNode, { group }: UnknownFieldQuery): number {
  return commonPrefixLength(group, b.path) - commonPrefixLength(group, a.path) || a.path.length - b.path.length;
}
