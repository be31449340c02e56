const MAX_NAMES = 6;

export function listed(names: readonly string[]): string {
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return `${names.slice(0, MAX_NAMES).join(', ')}${more}`;
}

/** One note about these names; none without any. */
export function naming(what: string, names: Iterable<string>): string[] {
  const distinct = [...new Set(names)];
  return distinct.length === 0 ? [] : [`${what}: ${listed(distinct)}`];
}

/** Listings are often pasted in part. */
export function cutShort(found: number, announced: number, what: string): string[] {
  return found < announced ? [`the file lists only ${found} of its ${announced} ${what}`] : [];
}
