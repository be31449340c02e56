import type { DuelFacts, Objection } from '../../../sim/notices/duel.ts';
import { formatList } from '../format.ts';
import type { Messages } from './messages.ts';

/** Describes a duel case's conditions as a phrase that can follow a verb: `with a slow disk and hot keys`. */
export function describeCaseConditions(ingredients: readonly string[]): string {
  return ingredients.length === 0 ? 'on a healthy cluster under even traffic' : `with ${formatList(ingredients)}`;
}

export function describeWhyUnconfirmed(objection: Objection, subject: string, opponent: string): string {
  return {
    'no-samples': 'the figure lacks samples',
    'not-significant': 'there is no significant difference',
    ahead: `${subject} is still ahead`,
    unfinished: `${opponent} did not finish within the run`,
    violated: `${opponent} violated a check`,
    'fails-more': `${opponent} fails more requests`,
  }[objection];
}

export const DUEL_MESSAGES: Messages<DuelFacts> = {
  'duel-unconfirmed': ({ subject, opponent, ingredients, objection }) =>
    `${subject} did worst ${describeCaseConditions(ingredients)}, but on fresh seeds ` +
    describeWhyUnconfirmed(objection, subject, opponent),
  'duel-search': ({ cases, trials }) =>
    `The search tried ${cases} cases in ${trials} trials, so worse ones may exist. --cases searches longer, and ` +
    '--figure compares something else',
  'duel-base': ({ family, nodes, rate, seconds }) =>
    `Both ran as ${family}s. Each case adds conditions to the base case: ${nodes} healthy data nodes and ${rate} ` +
    `evenly spread gets/s for ${seconds} s`,
  'duel-seeds': ({ seeds, first }) =>
    `Figures are means over ${seeds} seeds that the search did not use. A difference is that of the algorithm that ` +
    `the row names, or of ${first} in the base case. Between equal algorithms, at most one duel in twenty confirms ` +
    'anything',
};
