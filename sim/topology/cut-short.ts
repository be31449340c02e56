import { InputError } from '../input/input-error.ts';

/**
 * The error for a listing whose own totals show that it lacks disks.
 *
 * @param sign - What shows it, such as `it lists 4 of its 40 devices`.
 */
export function cutShortError(sign: string, command: string): InputError {
  return new InputError(`is incomplete: ${sign}; accepted: the whole output of ${command}`);
}
