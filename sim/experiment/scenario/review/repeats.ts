import { propertiesOf } from '../../../base/collections.ts';
import { type FieldIssue, formatIssue } from '../../../base/errors.ts';
import { firstToken } from '../../../base/names.ts';
import { valueAt } from '../file/set-path.ts';
import { USER_KEYED_PATHS } from './schema-nodes.ts';

const BEFORE_NAME = /(?<=\b(?:variants|loads)\.)/;
const POSITION = /(?<=[a-z]\.)\d+(?=\.|$)/g;
const MAX_NAMED = 3;

export interface Reported extends FieldIssue {
  /** If set, these paths and values tell the error from others, in place of its advice and its option. */
  readonly corrections?: readonly { readonly path: string; readonly value?: unknown }[];
}

/** Merges an error that several faults, phases, loads or variants share into one issue, which lists the other paths. */
export function mergeDuplicateIssues(issues: readonly Reported[], scenario: unknown): FieldIssue[] {
  const names = USER_KEYED_PATHS.flatMap((path) => Object.keys(propertiesOf(valueAt(scenario, path))));
  const dotted = names.filter((name) => name.includes('.'));
  const masked = (path = '') => withEntriesMasked(path, dotted);
  const kindOf = ({ variant, option, set, path, part, problem, accepted, advice, corrections }: Reported) =>
    JSON.stringify([
      [variant && masked(`variants.${variant}`), masked(set), masked(path), part, problem],
      corrections?.map((each) => [masked(each.path), each.value]) ?? [
        option,
        formatIssue({ path: '', accepted, advice }),
      ],
    ]);
  return [...Map.groupBy(issues, kindOf).values()].flatMap((same) => {
    const byPlace = Map.groupBy(same, nameOfPlace);
    const [, ...others] = byPlace.keys();
    const [here = []] = byPlace.values();
    const more = others.length > MAX_NAMED ? ` and ${others.length - MAX_NAMED} more` : '';
    const also = others.length > 0 && `likewise at ${others.slice(0, MAX_NAMED).join(', ')}${more}`;
    // A list may have several wrong items at one place.
    const distinct = new Map(here.map((each) => [formatIssue({ ...each, position: '' }), each])).values();
    return [...distinct].map(({ corrections: _, ...each }, i) =>
      i === 0 && also ? { ...each, advice: each.advice ? `${each.advice}; ${also}` : also } : each,
    );
  });
}

/** The outermost place that an issue names. */
function nameOfPlace({ variant, set, path }: FieldIssue): string {
  if (variant !== undefined) return `variants.${variant}`;
  return set === undefined ? path : `set ${set}`;
}

/** Replaces each name of a variant or a load, and each list index, with `*`. `names` are those with dots. */
function withEntriesMasked(path: string, names: readonly string[]): string {
  const [head, ...named] = path.split(BEFORE_NAME);
  const tails = named.map((part) => part.slice(firstToken(part, '.', names).length));
  return [head, ...tails].join('*').replace(POSITION, '*');
}
