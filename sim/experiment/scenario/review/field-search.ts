import {
  endsIn,
  FIELD_WORDS,
  SETTING_WORDS,
  usualWordsFor,
  usualWordsIn,
  type WordMatch,
} from '../reference/usual-words.ts';
import { hasAll, isSameName, misspelt, rankedByWords, wordsOf } from '../reference/words.ts';
import { isVariant } from './draft.ts';
import { fits } from './forms.ts';
import { choicesOf, dotted, isWithin, meaningOf, nameOf, type Path, type Place, sharedSteps } from './outline.ts';

/** Finds the setting that an unknown name stands for. */

export const MAX_OFFERS = 3;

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

/** The settings that the name surely means and that take the value, if any. There are several if it is ambiguous. */
export function meantSettings(search: Search): Found | undefined {
  const takesValue = (place: Place) => fits({ ...place, value: search.value });
  return readingsOf(search)
    .map((found) => ({ ...found, places: found.places.filter(takesValue).slice(0, MAX_OFFERS) }))
    .find(({ places }) => places.length > 0);
}

/** The ways to read a name, the likeliest first. */
function readingsOf(search: Search): Found[] {
  const { name, group, siblings, settings } = search;
  const free = siblings.filter((place) => place.value === undefined);
  const isPlain = (match: WordMatch, place: Place) =>
    match.rest.every((word) => [...FILLERS, ...wordsOf(dotted(place.path))].includes(word));
  const usual = (matches: readonly WordMatch[], places: readonly Place[]) =>
    matches
      .filter(({ isLoose }) => !isLoose)
      .map((match) => ({
        places: placesOf(match, places, search).filter((place) => isPlain(match, place)),
        remark: match.remark,
      }));
  const related = settings.filter((place) => isRelated(place, group));
  return [
    { places: siblings.filter((place) => isSameName(name, nameOf(place))) },
    ...usual(usualWordsIn(name, FIELD_WORDS), free),
    ...usual(usualWordsIn(name, SETTING_WORDS), settings),
    ...usual(isPart(group) ? usualWordsFor(`${group.at(-1)} ${name}`, SETTING_WORDS) : [], settings),
    {
      places: closest(
        related.filter(({ path }) => endsIn(dotted(path), name)),
        search,
      ),
    },
    { places: namesakes({ ...search, settings: related }) },
    { places: misspelt(name, siblings, nameOf) },
    { places: misspeltPath(search) },
  ].filter(({ places }) => places.length > 0);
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
    (match) => match.isLoose && placesOf(match, search.siblings, search).length > 0,
  );
  if (local !== undefined) return { places: [], remark: local.remark };
  const [named] = readingsOf(search);
  if (named !== undefined) return { places: named.places.slice(0, MAX_OFFERS), remark: named.remark, isNamed: true };
  const [usual] = usualWordsIn(search.name, SETTING_WORDS);
  const related = usual === undefined ? [] : placesOf(usual, search.settings, search);
  if (usual?.rest.length === 0 && related.length > 0)
    return { places: related.slice(0, MAX_OFFERS), remark: usual.remark, isNamed: true };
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
  return { places: [...new Set(places)].slice(0, MAX_OFFERS), remark: related.length > 0 ? usual?.remark : undefined };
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
