import { groupBy, propertiesOf } from '../../../collections.ts';
import { firstToken } from '../../../names.ts';
import { valueAt } from '../file/set-path.ts';
import { USER_KEYED_PATHS } from './schema-nodes.ts';

const BEFORE_NAME = /(?<=\b(?:variants|loads)\.)/;
const POSITION = /(?<=[a-z]\.)\d+(?=[.:])/g;
const FOUND = /(?<=: found ).*(?=; accepted)/;
const MAX_NAMED = 3;

interface Reported {
  readonly message: string;
  /** The key that distinguishes this error from others, if not the whole message. The key also begins with the path. */
  readonly problem?: string | undefined;
}

/** Merges an error that several faults, phases, loads or variants share into one line, which lists the other paths. */
export function mergeDuplicateIssues<T extends Reported>(issues: readonly T[], scenario: unknown): T[] {
  const names = namesWithSeparators(scenario);
  const kindOf = ({ message, problem }: T) => withEntriesMasked(problem ?? message.replace(FOUND, ''), names);
  const placeOf = ({ message }: T) => message.split(': ').find((part) => !part.startsWith('--'));
  return [...groupBy(issues, kindOf).values()].flatMap((same) => {
    const [here = [], ...elsewhere] = groupBy(same, placeOf).values();
    const others = elsewhere.flatMap((each) => each.slice(0, 1).map(placeOf));
    const more = others.length > MAX_NAMED ? ` and ${others.length - MAX_NAMED} more` : '';
    const also = others.length === 0 ? '' : `; likewise at ${others.slice(0, MAX_NAMED).join(', ')}${more}`;
    // A list may have several wrong items at one place.
    const distinct = new Map(here.map((each) => [each.message, each])).values();
    return [...distinct].map((each, i) => (i === 0 ? { ...each, message: each.message + also } : each));
  });
}

/** The names of variants and loads that contain a separator, such as `v1.2`, and so make a path ambiguous. */
function namesWithSeparators(scenario: unknown): string[] {
  const names = USER_KEYED_PATHS.flatMap((path) => Object.keys(propertiesOf(valueAt(scenario, path))));
  return names.filter((name) => /\.|:\S/.test(name));
}

/** Replaces each name of a variant or a load, and each list index, with `*`. */
function withEntriesMasked(text: string, names: readonly string[]): string {
  const [head, ...named] = text.split(BEFORE_NAME);
  const tails = named.map((part) => part.slice(firstToken(part, '.:', names).length));
  return [head, ...tails].join('*').replace(POSITION, '*');
}
