import { AlgorithmError } from '../algorithms/algorithm.ts';
import type { WriteError } from '../files.ts';
import type { RecordError } from '../record/read.ts';
import { TrafficError } from '../traffic/traffic-error.ts';

/**
 * A wrong flag, file or scenario. The message is one line that names the place, what was found and what is accepted;
 * the command line prints it without a stack and exits with 2.
 */
export class UserError extends Error {
  override readonly name = 'UserError';
}

/** What is wrong with one field: what was found, and what is accepted. */
export interface Mistake {
  readonly path: readonly PropertyKey[];
  readonly problem: string;
}

/**
 * A user error that keeps each mistake's path, so that a caller can report the path in terms of its own input format.
 */
export class FieldError extends UserError {
  readonly mistakes: readonly Mistake[];

  constructor(mistakes: readonly Mistake[]) {
    super(mistakes.map(({ path, problem }) => `${path.join('.')}: ${problem}`).join('\n'));
    this.mistakes = mistakes;
  }
}

/** These errors are recognised by name, because importing their classes would pull in Node's modules. */
const FILE_ERRORS: readonly (WriteError | RecordError)['name'][] = ['WriteError', 'RecordError'];

/** Whether the error comes from bad input, not from a defect in evenkeel. */
export function isUserError(error: unknown): error is Error {
  if (error instanceof Error && FILE_ERRORS.some((name) => name === error.name)) return true;
  return [UserError, TrafficError, AlgorithmError].some((kind) => error instanceof kind);
}

/** Runs `work`, and prefixes its user errors with `place`. */
export async function withErrorPrefix<T>(place: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!isUserError(error)) throw error;
    throw new UserError(
      error.message
        .split('\n')
        .map((line) => `${place}: ${line}`)
        .join('\n'),
    );
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
