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
};
