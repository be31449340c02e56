/** Why a loss that the search found is not confirmed on fresh seeds. */
export type Objection = 'no-samples' | 'not-significant' | 'ahead' | 'unfinished' | 'violated' | 'fails-more';

/** The facts of each kind of notice about a duel. */
export type DuelFacts = {
  'duel-unconfirmed': { subject: string; opponent: string; ingredients: readonly string[]; objection: Objection };
};
