import { escapeControlCharacters } from './control-characters.ts';

/** The base of all errors that bad input or the user's machine causes, and not a defect in evenkeel. */
export abstract class ExpectedError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    // The message may quote any part of the input, and a terminal would obey its control characters.
    super(escapeControlCharacters(message), options);
  }
}

/**
 * A wrong flag, file or scenario. The message is one line that names the place, what was found and what is accepted;
 * the command line prints it without a stack and exits with 2.
 */
export class UserError extends ExpectedError {
  override readonly name = 'UserError';
}

/** What is wrong with one field. {@link formatIssue} prints the parts in this order. */
export interface FieldIssue {
  readonly file?: string | undefined;
  /** The line and column in the file, such as `:12:5`. */
  readonly position?: string | undefined;
  /** The variant whose settings make the field wrong. */
  readonly variant?: string | undefined;
  /** The command-line option that gave the value. */
  readonly option?: string | undefined;
  /** The path of the setting that gave the value, if that is not `path` itself. */
  readonly set?: string | undefined;
  /** Dotted, like the path of a setting; empty if the check does not know the field. */
  readonly path: string;
  /** What within the value the issue is about, such as a kind of fault. */
  readonly part?: string | undefined;
  /** The wrong value, in words. Issues that differ only in it count as repeats of one error. */
  readonly found?: string | number | undefined;
  /** What is wrong, where `found` cannot say it. */
  readonly problem?: string | undefined;
  readonly accepted?: string | undefined;
  readonly advice?: string | undefined;
  /** The wrong key of the group at `path`. It is not printed, but decides the position. */
  readonly key?: string | undefined;
}

/** An issue as one line: where it is, what was found and what is accepted. */
export function formatIssue(issue: FieldIssue): string {
  const { file, position = '', variant, option, set, path, part, found, problem, accepted, advice } = issue;
  const labelled = (label: string, value: unknown) => (value === undefined ? '' : `${label}${value}`);
  const place = [file && file + position, labelled('variants.', variant), option, labelled('set ', set), path, part];
  const clauses = [labelled('found ', found), problem, labelled('accepted: ', accepted), advice];
  return [...place, clauses.filter(Boolean).join('; ')].filter(Boolean).join(': ');
}

/** A user error that keeps its issues as data, so that a caller can place, compare and merge them. */
export class FieldError extends UserError {
  readonly issues: readonly FieldIssue[];

  /** @param shared - Parts that all the issues get, such as their file. */
  constructor(issues: readonly FieldIssue[], shared: Partial<FieldIssue> = {}) {
    const byLine = new Map(issues.map((own) => ({ ...own, ...shared })).map((issue) => [formatIssue(issue), issue]));
    super([...byLine.keys()].join('\n'));
    this.issues = [...byLine.values()];
  }
}

/**
 * The issues of a user error. One that names no field counts as one issue without a path.
 *
 * @throws The error itself, if it is a defect in evenkeel
 */
export function issuesOf(error: unknown): readonly FieldIssue[] {
  if (!isUserError(error)) throw error;
  return error instanceof FieldError ? error.issues : [{ path: '', problem: error.message }];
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
