import type { FieldIssue } from '../../../base/errors.ts';
import type { Path } from './schema-nodes.ts';

/**
 * How the user's word relates to evenkeel's: the same `name`, perhaps misspelt or misplaced; another word with the same
 * `meaning`; or only `similar`, so that the correction may change the question.
 */
export type MatchKind = 'name' | 'meaning' | 'similar';

/** A suggested replacement for an invalid part of a scenario. */
export interface Correction {
  readonly path: Path;
  readonly value: unknown;
  /** The fields that differ, if the rest of a group stays as it is written. */
  readonly changes?: object | undefined;
  /** What the setting or choice does. */
  readonly meaning?: string | undefined;
  readonly match?: MatchKind;
  /** Set if the value contained further errors, which are corrected too. */
  readonly isRevised?: boolean;
}

/** A setting, algorithm or kind that the user may be looking for. */
export interface NameSuggestion {
  readonly name: string;
  readonly meaning: string;
  /** The names of the setting's fields, if it is a group. */
  readonly fields?: readonly string[] | undefined;
}

/** The corrections and suggestions for an unknown name. */
export interface UnknownNameAdvice {
  /** Alternative corrections, the likeliest first. */
  readonly corrections: readonly Correction[];
  readonly nearest?: readonly NameSuggestion[];
  /** Set if the name does mean the `nearest` settings, but they cannot take its value. */
  readonly isNamed?: true | undefined;
  readonly remark?: string | undefined;
}

/** An unknown name or a wrongly shaped value in a scenario. `path` leads to what must be replaced. */
export type NameOrShapeIssue = UnknownNameAdvice & { readonly path: Path } & (
    | {
        readonly kind: 'unknown-field';
        /** The nearest valid group that encloses the field, if that is not the field's parent. */
        readonly group?: Path;
        readonly accepted: readonly string[];
        readonly owner?: NameSuggestion | undefined;
      }
    | { readonly kind: 'unknown-choice'; readonly found: string; readonly accepted: readonly string[] }
    | { readonly kind: 'misplaced-choice'; readonly found: string; readonly home: string }
    | { readonly kind: 'wrong-form'; readonly found: unknown }
  );

/** A value that one of the loader's checks rejected, with that check's issue. */
export interface ValueIssue {
  readonly kind: 'refused';
  /** Where the value is written; empty if the check does not say. */
  readonly path: Path;
  /** Its path is the value's once the variant is applied. */
  readonly issue: FieldIssue;
}

export type ValidationIssue = NameOrShapeIssue | ValueIssue;

/** Whether the corrections are only candidates, among which the user must choose. */
export function hasUncertainCorrections({ corrections }: UnknownNameAdvice): boolean {
  return corrections.length > 1 || corrections[0]?.match === 'similar';
}
