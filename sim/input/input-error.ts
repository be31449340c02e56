/** An error in a user's file. */
export class InputError extends Error {
  /** The message without the file's name, such as `is empty`. */
  readonly what: string;
  readonly line: number | undefined;

  constructor(what: string, { line, cause }: { readonly line?: number | undefined; readonly cause?: unknown } = {}) {
    super(line === undefined ? what : `line ${line}: ${what}`, { cause });
    this.what = what;
    this.line = line;
  }

  /** The full message for the user, with the file's name filled in. */
  about(file: string): string {
    return this.line === undefined ? `${file} ${this.what}` : `${file}:${this.line}: ${this.what}`;
  }
}

/** Runs `act`, and adds this line number to any InputError that has none. */
export function atLine<T>(line: number, act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (!(error instanceof InputError) || error.line !== undefined) throw error;
    throw new InputError(error.what, { line, cause: error });
  }
}

/** Runs `read`, and adds the column's name to any InputError. */
export function inField<T>(field: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof InputError ? new InputError(`${field}: ${error.what}`) : error;
  }
}
