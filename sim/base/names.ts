import { closest, distance } from 'fastest-levenshtein';

/** Compares names by UTF-16 code unit, which gives the same order on every machine and in every locale. */
export function byName(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The known name of which `found` is probably a misspelling; undefined if none is close enough. */
export function closestName(found: string, known: readonly string[]): string | undefined {
  if (known.length === 0) return undefined;
  const nearest = closest(found, known);
  return distance(found, nearest) <= Math.max(2, found.length / 3) ? nearest : undefined;
}

/** Returns a suffix such as `, did you mean 'web-day'?` for a misspelt name, or '' if no known name is close. */
export function didYouMean(found: string, known: readonly string[]): string {
  return formatSuggestion(closestName(found, known));
}

/** Formats the "did you mean" suffix of an error message with the given punctuation; '' if there is no name. */
export function formatSuggestion(name: string | undefined, separator = ',', quote = "'"): string {
  return name === undefined ? '' : `${separator} did you mean ${quote}${name}${quote}?`;
}

/**
 * Returns the first token of a text: the longest of `names` that is a whole token there, or else everything up to the
 * first separator. Users' names may contain separators, so they are matched before the text is split.
 *
 * @param separators - Each of these characters ends a token.
 */
export function firstToken(text: string, separators: string, names: readonly string[]): string {
  const isEnd = (at: number) => at === text.length || separators.includes(text.charAt(at));
  let end = 0;
  for (const name of names) if (name.length > end && text.startsWith(name) && isEnd(name.length)) end = name.length;
  while (!isEnd(end)) end++;
  return text.slice(0, end);
}

/** The distinct names in a comma-separated list. A `known` name may have commas, and spaces at its ends. */
export function splitNames(list: string, known: readonly string[] = []): string[] {
  const names = new Set<string>();
  for (let rest = list; rest !== '';) {
    if (!known.includes(firstToken(rest, ',', known))) rest = rest.trimStart();
    const piece = firstToken(rest, ',', known);
    names.add(known.includes(piece) ? piece : piece.trim());
    rest = rest.slice(piece.length + 1);
  }
  return [...names].filter((name) => name !== '');
}

/**
 * Joins names into a list that {@link splitNames} can split again. The comma is doubled if `a` and `b` could be
 * mistaken for a known name `a,b`, or if the known names are not given.
 */
export function joinNames(names: readonly string[], known?: readonly string[]): string {
  const read = known && splitNames(names.join(), known);
  return names.join(names.every((name, i) => name === read?.[i]) ? ',' : ',,');
}

/**
 * A rack's display name. It omits a zone or rack named `all`, which an import uses for a level that the listing lacks.
 */
export function rackName({ zone, rack }: { readonly zone: string; readonly rack: string }): string {
  return [...new Set([zone, rack])].filter((name) => name !== 'all').join('/');
}
