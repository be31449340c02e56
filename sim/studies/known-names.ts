import { UserError } from '../base/errors.ts';
import { didYouMean } from '../base/names.ts';

/** @throws UserError for the first name that is not known */
export function requireKnown(option: string, names: readonly string[] | undefined, known: readonly string[]): void {
  const unknown = names?.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new UserError(`${option}: found '${unknown}'${didYouMean(unknown, known)}; accepted: ${known.join(', ')}`);
}
