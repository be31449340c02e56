import { ExpectedError, type FieldIssue, formatIssue } from '../base/errors.ts';

/** A bad trace file, line or traffic setting. The message is shown to the user. */
export class TrafficError extends ExpectedError {
  override readonly name = 'TrafficError';
  readonly issue: FieldIssue;

  /** @param options - `path` is the setting at fault, if it is known. */
  constructor(problem: string, { path = '', ...options }: ErrorOptions & { readonly path?: string } = {}) {
    super(formatIssue({ path, problem }), options);
    this.issue = { path, problem };
  }
}
