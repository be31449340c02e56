import { groupBy } from '../../../collections.ts';
import { firstPiece } from '../../../names.ts';
import { valueAt } from '../file/set-path.ts';
import { NAMED_GROUPS } from './outline.ts';

const BEFORE_NAME = /(?<=\b(?:variants|loads)\.)/;
const POSITION = /(?<=[a-z]\.)\d+(?=[.:])/g;
const FOUND = /(?<=: found ).*(?=; accepted)/;
const MAX_NAMED = 3;

interface Reported {
  readonly message: string;
  /** What tells this mistake from others, if not the whole message. It begins with the path too. */
  readonly problem?: string | undefined;
}

/** Reports a mistake that several faults, phases, loads or variants share only once, and says where else it is. */
export function withoutRepeats<T extends Reported>(issues: readonly T[], scenario: unknown): T[] {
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

/** The names of variants and loads, such as `v1.2`, whose end cannot be seen in a path. */
function namesWithSeparators(scenario: unknown): string[] {
  const names = NAMED_GROUPS.flatMap((path) => Object.keys(Object(valueAt(scenario, path))));
  return names.filter((name) => /\.|:\S/.test(name));
}

/** Puts a star for each name of a variant or a load, and for each position in a list. */
function withEntriesMasked(text: string, names: readonly string[]): string {
  const [head, ...named] = text.split(BEFORE_NAME);
  const tails = named.map((part) => part.slice(firstPiece(part, '.:', names).length));
  return [head, ...tails].join('*').replace(POSITION, '*');
}
