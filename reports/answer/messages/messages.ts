import type { Line } from '../lines.ts';

/**
 * A notice's sentences. A notice that can void an answer gives a headline of at most 100 characters, then its lines.
 */
export type NoticeSentences = readonly [string, ...(string | Line)[]];

/** Maps each kind of notice to a function that formats its text, without a final full stop. */
export type Messages<Facts> = {
  readonly [Kind in keyof Facts]: (facts: Readonly<Facts[Kind]>) => string | NoticeSentences;
};
