export const MAX_HEADLINE = 100;

/**
 * The first wording that is short enough for a headline. A wording is never truncated, since its end may hold a caveat.
 */
export function firstThatFits(...wordings: readonly string[]): string {
  return wordings.find(({ length }) => length <= MAX_HEADLINE) ?? 'No short answer: read the whole one below';
}
