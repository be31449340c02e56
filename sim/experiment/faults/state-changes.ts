import { InputError } from '../../input/input-error.ts';
import { naming } from '../../input/notices.ts';
import type { LoggedFailure, NoticeHandler } from './failure.ts';

/** A logged event in which a machine went down or came back, at `startMs`. */
interface StateChange extends LoggedFailure {
  readonly isDown: boolean;
}

const anyOf = (...lists: readonly string[]) => new RegExp(`\\b(?:${lists.join(' ').replaceAll(' ', '|')})\\b`);
const UP = anyOf(
  'up end ended ok online recover recovered recovery resolve resolved restored repaired cleared fixed',
  'ready healthy available reachable alive closed',
);
const DOWN = anyOf(
  'down offline fail failed failure fault crash crashed firing problem critical',
  'unreachable unhealthy unavailable dead lost alerting trigger triggered open opened',
);

export function toLowerCaseWords(event: string): string {
  return event.replace(/(?<=[a-z])(?=[A-Z])|_/g, ' ').toLowerCase();
}

export function isUpEvent(event: string): boolean {
  return UP.test(toLowerCaseWords(event)) && !/\bnot\b/.test(toLowerCaseWords(event));
}

export function containsDownKeyword(event: string): boolean {
  return DOWN.test(toLowerCaseWords(event));
}

/** Whether an event begins an outage, such as `down` or `fault_start`, or ends one. @throws InputError if neither */
export function isDownEvent(event: string): boolean {
  const words = toLowerCaseWords(event);
  if (UP.test(words)) return !isUpEvent(event);
  // `stop` is ambiguous: it may mean that the machine stopped, or that its outage did.
  if (!/\bstop/.test(words) && (DOWN.test(words) || /\b(?:start(?:ed)?|begin)\b/.test(words))) return true;
  throw new InputError(`event: found '${event}'; accepted: down and up, start and end, or firing and resolved`);
}

/**
 * Whether the rows are separate down and up events. In a list of whole outages, nearly all states are `resolved` or
 * `up`.
 */
export function areDownAndUpEvents(events: readonly string[]): boolean {
  const downs = events.filter((event) => /^(?:down|start|offline)$/i.test(event)).length;
  const ups = events.filter((event) => /^(?:up|end|online)$/i.test(event)).length;
  return ups + downs === events.length && ups > 0 && ups <= 2 * downs;
}

/**
 * Refuses logs in which `start` is ambiguous: beside `crash`, and with no word for an end, it may mean that the machine
 * started.
 *
 * @throws InputError
 */
export function refuseAmbiguousStartEvents(events: readonly string[]): void {
  const start = events.find((event) => /\bstart/.test(toLowerCaseWords(event)) && !DOWN.test(toLowerCaseWords(event)));
  if (start !== undefined && !events.some(isUpEvent) && events.some((event) => DOWN.test(toLowerCaseWords(event))))
    throw new InputError(`has the event '${start}', which may begin or end an outage; accepted: down and up`);
}

/** Drops repeated alerts: a monitor resends an alert without an end while it fires, and once more with its end. */
export function withoutRepeatedAlerts(failures: readonly LoggedFailure[]): LoggedFailure[] {
  const idOf = ({ node, disk, startMs, cause }: LoggedFailure) => `${node} ${disk} ${startMs} ${cause}`;
  const ended = new Set(failures.filter(({ endMs }) => endMs !== null).map(idOf));
  return failures.filter((failure) => failure.endMs !== null || !ended.has(idOf(failure)));
}

/**
 * Pairs start events with end events, in any order of rows. Overlapping faults of a machine form one outage. An end
 * that names the cause of an open fault ends only that fault; any other end closes the outage. An end without a start
 * is ignored.
 */
export function pairIntoOutages(changes: readonly StateChange[], warn: NoticeHandler): LoggedFailure[] {
  const open = new Map<string, { readonly failure: LoggedFailure; readonly causes: Set<string> }>();
  const ended: LoggedFailure[] = [];
  const unstarted: string[] = [];
  for (const { isDown, ...failure } of changes.toSorted((a, b) => a.startMs - b.startMs)) {
    const machine = `${failure.node} ${failure.disk}`.toLowerCase();
    const outage = open.get(machine);
    if (outage === undefined) {
      if (isDown) open.set(machine, { failure, causes: new Set([failure.cause]) });
      else unstarted.push(failure.node);
    } else if (isDown) outage.causes.add(failure.cause);
    else if (failure.cause === '' || !outage.causes.delete(failure.cause) || outage.causes.size === 0) {
      ended.push({ ...outage.failure, endMs: failure.startMs });
      open.delete(machine);
    }
  }
  warn(naming('ends-without-start', unstarted, {}));
  return [...ended, ...Array.from(open.values(), ({ failure }) => failure)].sort((a, b) => a.startMs - b.startMs);
}
