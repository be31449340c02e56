import type { Named } from './input.ts';

/**
 * The kinds of notice that nothing issues any more, but that readers of earlier results must know. A kind that only
 * warnings held needs no entry, since a warning stores its message.
 */
export type RetiredFacts = {
  /** In the log's analysis of `compare backends`. */
  'weights-unread': Named;
  /** A warning, which the answer leaves out if it asks for more seeds itself. */
  'one-seed': Record<never, never>;
  'bulk-fill': Record<never, never>;
  'after-last-bucket': { operations: number };
};
