import type { Line } from '../lines.ts';

/** Sentences. A notice that can void an answer gives a headline of at most 100 characters, and then its lines. */
export type NoticeWords = readonly [string, ...(string | Line)[]];

/** Maps each kind of notice to a function that words it, without a final full stop. */
export type Messages<Facts> = {
  readonly [Kind in keyof Facts]: (facts: Readonly<Facts[Kind]>) => string | NoticeWords;
};
