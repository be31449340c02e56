import type { Path } from './outline.ts';

/**
 * How a written word relates to evenkeel's: it is the same `name`, perhaps misspelt or misplaced, another word with the
 * same `meaning`, or only `similar`, so that the correction may change the question.
 */
export type Match = 'name' | 'meaning' | 'similar';

/** What to write in the place of a mistake. */
export interface Correction {
  readonly path: Path;
  readonly value: unknown;
  /** The fields that differ, if the rest of a group stays as it is written. */
  readonly changes?: object | undefined;
  /** What the setting or choice does. */
  readonly meaning?: string | undefined;
  readonly match?: Match;
  /** Set if the value had mistakes of its own, which are corrected too. */
  readonly isRevised?: boolean;
}

/** A setting or a choice that may be what the user looks for. */
export interface Neighbour {
  readonly name: string;
  readonly meaning: string;
  /** Its own fields, if it is a group. */
  readonly fields?: readonly string[] | undefined;
}

/** What is known about a name that evenkeel does not have. */
export interface Advice {
  /** Alternatives, the likeliest first. */
  readonly corrections: readonly Correction[];
  readonly nearest?: readonly Neighbour[];
  /** Set if the name stands for the nearest settings, but its value cannot go there. */
  readonly isNamed?: true | undefined;
  readonly remark?: string | undefined;
}

/** A mistake in the names or the form of a scenario. `path` leads to what must be replaced. */
export type NameIssue = Advice & { readonly path: Path } & (
    | {
        readonly kind: 'unknown-field';
        /** The known group around it, where that is not its parent. */
        readonly group?: Path;
        readonly accepted: readonly string[];
        readonly owner?: Neighbour | undefined;
      }
    | { readonly kind: 'unknown-choice'; readonly found: string; readonly accepted: readonly string[] }
    | { readonly kind: 'misplaced-choice'; readonly found: string; readonly home: string }
    | { readonly kind: 'wrong-form'; readonly found: unknown }
  );

/** A value that one of the loader's checks has refused, in that check's words. */
export interface ValueIssue {
  readonly kind: 'refused';
  /** Where the value is written; empty if the check does not say. */
  readonly path: Path;
  /** The value's path once its variant is applied. */
  readonly setting: string;
  readonly message: string;
}

export type ValidationIssue = NameIssue | ValueIssue;

/** Whether the corrections are only candidates, among which the user must choose. */
export function isGuess({ corrections }: Advice): boolean {
  return corrections.length > 1 || corrections[0]?.match === 'similar';
}
