import { groupBy } from '../../../collections.ts';

/** The name of a variant or a load, or a position in a list, within a path. */
const ENTRY = /(?<=\b(?:variants|loads)\.)[^.:]+|(?<=[a-z]\.)\d+(?=[.:])/g;
const FOUND = /(?<=: found ).*(?=; accepted)/;
const MAX_NAMED = 3;

interface Reported {
  readonly message: string;
  /** What tells this mistake from others, if not the whole message. It begins with the path too. */
  readonly problem?: string | undefined;
}

/** Reports a mistake that several faults, phases, loads or variants share only once, and says where else it is. */
export function withoutRepeats<T extends Reported>(mistakes: readonly T[]): T[] {
  const kindOf = ({ message, problem }: T) => (problem ?? message.replace(FOUND, '')).replace(ENTRY, '*');
  const placeOf = ({ message }: T) => message.split(': ').find((part) => !part.startsWith('--'));
  return [...groupBy(mistakes, kindOf).values()].flatMap((same) => {
    const [here = [], ...elsewhere] = groupBy(same, placeOf).values();
    const others = elsewhere.flatMap((each) => each.slice(0, 1).map(placeOf));
    const more = others.length > MAX_NAMED ? ` and ${others.length - MAX_NAMED} more` : '';
    const also = others.length === 0 ? '' : `; likewise at ${others.slice(0, MAX_NAMED).join(', ')}${more}`;
    // A list may have several wrong items at one place.
    const distinct = new Map(here.map((each) => [each.message, each])).values();
    return [...distinct].map((each, i) => (i === 0 ? { ...each, message: each.message + also } : each));
  });
}
