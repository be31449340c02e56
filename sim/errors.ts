/** The base of all errors that bad input or the user's machine causes, and not a defect in evenkeel. */
export abstract class ExpectedError extends Error {}

/**
 * A wrong flag, file or scenario. The message is one line that names the place, what was found and what is accepted;
 * the command line prints it without a stack and exits with 2.
 */
export class UserError extends ExpectedError {
  override readonly name = 'UserError';
}

/** What is wrong with one field: what was found, and what is accepted. */
export interface FieldIssue {
  readonly path: readonly PropertyKey[];
  readonly problem: string;
}

/** A user error that keeps each issue's path, so that a caller can report the path in terms of its own input format. */
export class FieldError extends UserError {
  readonly issues: readonly FieldIssue[];

  constructor(issues: readonly FieldIssue[]) {
    super(issues.map(({ path, problem }) => `${path.join('.')}: ${problem}`).join('\n'));
    this.issues = issues;
  }
}

/** Whether the error comes from bad input, not from a defect in evenkeel. */
export function isUserError(error: unknown): error is Error {
  return error instanceof ExpectedError;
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
