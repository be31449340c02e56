import { distance } from 'fastest-levenshtein';

/** Compares names by their words, so that `replace_after`, `replaceAfter` and `replaceAfterMs` are the same. */

/** Stop words, such as units, which are ignored when names are compared. */
const EMPTY_WORDS = ['ms', 's', 'per', 'second', 'of', 'the', 'a', 'config', 'setting', 'enabled'];
const SPELLINGS = new Map([
  ['num', 'count'],
  ['number', 'count'],
  ['retrie', 'retry'],
  ['copie', 'copy'],
  ['hedging', 'hedge'],
  ['hedged', 'hedge'],
  ['hashing', 'hash'],
  ['grey', 'gray'],
]);

/** Words that share a prefix of this length count as related, such as replica and replication. */
const STEM_LETTERS = 6;

const USUAL_OFFERS = 3;
const MAX_OFFERS = 6;

export function normalisedWordsOf(name: string): string[] {
  const spaced = name.replace(/([a-z\d])([A-Z])/g, '$1 $2').toLowerCase();
  return (spaced.match(/[a-z\d]+/g) ?? [])
    .map((word) => word.replace(/(?<=\w{2}[^s])s$/, ''))
    .map((word) => SPELLINGS.get(word) ?? word)
    .filter((word) => !EMPTY_WORDS.includes(word));
}

export function containsAllWords(words: readonly string[], wanted: readonly string[]): boolean {
  return wanted.length > 0 && wanted.every((word) => words.includes(word));
}

/** Whether two names differ only in case and separators. */
export function equalsIgnoringCaseAndSeparators(a: string, b: string): boolean {
  const letters = (name: string) => name.toLowerCase().replace(/[-_ ]/g, '');
  return letters(a) === letters(b);
}

export function hasSameWords(a: string, b: string): boolean {
  const spellings = (name: string) => [normalisedWordsOf(name).join(''), normalisedWordsOf(name).sort().join('')];
  return a === b || spellings(a).some((spelling) => spelling !== '' && spellings(b).includes(spelling));
}

/** The items of whose names `found` is a misspelling: two swapped letters, or at most one wrong letter in five. */
export function findNearSpellings<T>(found: string, items: readonly T[], nameOf: (item: T) => string): T[] {
  const letters = (name: string) => [...name].sort().join('');
  const slips = (item: T) => {
    const edits = distance(found, nameOf(item));
    return edits === 2 && letters(found) === letters(nameOf(item)) ? 1 : edits;
  };
  const maxSlips = found.length < 3 ? 0 : Math.max(1, found.length / 5);
  const fewest = Math.min(maxSlips, ...items.map(slips));
  return items.filter((item) => slips(item) <= fewest);
}

/**
 * The few items that share the most words with a name, best first. An item must have half of the name's words. Tied
 * items are either all returned or all left out.
 *
 * @param textsOf - An item's texts. Words in earlier texts count more.
 */
export function bestMatchesByWords<T>(name: string, items: readonly T[], textsOf: (item: T) => readonly string[]): T[] {
  const stemsOf = (text: string) => normalisedWordsOf(text).map((word) => word.slice(0, STEM_LETTERS));
  const wanted = stemsOf(name);
  const ranked = items
    .map((item) => {
      const texts = textsOf(item).map(stemsOf);
      const places = wanted.map((stem) => texts.findIndex((stems) => stems.includes(stem))).filter((at) => at >= 0);
      return { item, shared: places.length, score: places.reduce((sum, at) => sum + 1 + 1 / (1 + at), 0) };
    })
    .filter(({ shared }) => shared > 0 && 2 * shared >= wanted.length)
    .sort((a, b) => b.score - a.score);
  const lowest = ranked[USUAL_OFFERS - 1]?.score ?? 0;
  const tooCommon = ranked[MAX_OFFERS]?.score ?? 0;
  return ranked.filter(({ score }) => score >= lowest && score > tooCommon).map(({ item }) => item);
}
