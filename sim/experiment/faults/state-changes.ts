import { InputError } from '../../input/input-error.ts';
import type { Failure } from './failure.ts';

/** A machine went down or came back, at `startMs`. */
interface StateChange extends Failure {
  readonly isDown: boolean;
}

const UP = /\b(?:up|end(?:ed)?|ok|online|recover(?:ed|y)?|re(?:solved|stored|paired)|cleared|fixed|ready|healthy)\b/;
const DOWN = /\b(?:down|offline|fail(?:ed|ure)?|fault|crash(?:ed)?|firing|problem|critical|un(?:reachable|healthy))\b/;

function wordsOf(event: string): string {
  return event.replace(/(?<=[a-z])(?=[A-Z])|_/g, ' ').toLowerCase();
}

export function isUp(event: string): boolean {
  return UP.test(wordsOf(event)) && !/\bnot\b/.test(wordsOf(event));
}

/** Whether an event begins an outage, such as `down` or `fault_start`, or ends one. @throws InputError if neither */
export function isDown(event: string): boolean {
  const words = wordsOf(event);
  if (UP.test(words)) return !isUp(event);
  // `stop` may be said of the machine or of its outage.
  if (!/\bstop/.test(words) && (DOWN.test(words) || /\b(?:start(?:ed)?|begin)\b/.test(words))) return true;
  throw new InputError(`event: found '${event}'; accepted: down and up, start and end, or firing and resolved`);
}

/**
 * Pairs starts with ends, in any order of lines. Overlapping faults of a machine are one outage. An end that names the
 * cause of one of them ends that one, any other ends all. An end without a start is ignored.
 */
export function outagesOf(changes: readonly StateChange[]): Failure[] {
  const open = new Map<string, { readonly failure: Failure; readonly causes: Set<string> }>();
  const ended: Failure[] = [];
  for (const { isDown, ...failure } of changes.toSorted((a, b) => a.startMs - b.startMs)) {
    const machine = failure.node.toLowerCase();
    const outage = open.get(machine);
    if (outage === undefined) {
      if (isDown) open.set(machine, { failure, causes: new Set([failure.cause]) });
    } else if (isDown) outage.causes.add(failure.cause);
    else if (failure.cause === '' || !outage.causes.delete(failure.cause) || outage.causes.size === 0) {
      ended.push({ ...outage.failure, endMs: failure.startMs });
      open.delete(machine);
    }
  }
  return [...ended, ...Array.from(open.values(), ({ failure }) => failure)].sort((a, b) => a.startMs - b.startMs);
}
