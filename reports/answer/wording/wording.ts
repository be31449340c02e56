/**
 * Maps each kind of notice to a function that words it, without a final full stop. A notice that can void an answer
 * returns a list: first a headline of at most 100 characters, then what the user can do.
 */
export type Wording<Facts> = {
  readonly [Kind in keyof Facts]: (facts: Readonly<Facts[Kind]>) => string | readonly [string, ...string[]];
};
