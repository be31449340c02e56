/** A scenario in which a reference to a user's file has been expanded. */
export interface Rewritten {
  readonly raw: unknown;
  /** Settings that are valid but probably unintended. */
  readonly warnings: readonly { readonly path: string; readonly message: string }[];
}
