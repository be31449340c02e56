export const MAX_HEADLINE_LENGTH = 100;

/** The first candidate that is short enough for a headline. None is truncated, since its end may hold a caveat. */
export function firstFittingHeadline(...candidates: readonly string[]): string {
  return candidates.find(({ length }) => length <= MAX_HEADLINE_LENGTH) ?? 'No short answer: read the whole one below';
}
