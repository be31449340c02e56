import { closest, distance } from 'fastest-levenshtein';

/** Total order of names by UTF-16 unit: the same on every machine and in every locale. */
export function byName(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The known name of which `found` is probably a misspelling; undefined if none is close enough. */
export function closestName(found: string, known: readonly string[]): string | undefined {
  if (known.length === 0) return undefined;
  const nearest = closest(found, known);
  return distance(found, nearest) <= Math.max(2, found.length / 3) ? nearest : undefined;
}

/** `, did you mean 'web-day'?` for a misspelt name, else nothing. */
export function didYouMean(found: string, known: readonly string[]): string {
  return suggestion(closestName(found, known));
}

/** The end of a message that suggests `name`, in that message's punctuation; empty without a name. */
export function suggestion(name: string | undefined, separator = ',', quote = "'"): string {
  return name === undefined ? '' : `${separator} did you mean ${quote}${name}${quote}?`;
}
