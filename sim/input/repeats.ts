import type { FieldIssue } from '../base/errors.ts';
import { formatExactMs } from '../base/units.ts';

/** A fault or a load happens at most this often. More suggest a wrong unit, and no report could show them. */
export const MAX_REPEATS = 1_000;

/** When something happens, in ms. With `every` it repeats. */
export interface Schedule {
  readonly at?: number | undefined;
  readonly duration?: number | undefined;
  readonly every?: number | undefined;
}

/** How often something begins before `endMs`. The first start always counts. */
export function timesOf({ at = 0, every }: Schedule, endMs: number): number {
  return every === undefined ? 1 : Math.max(1, Math.ceil((endMs - at) / every));
}

/** The first start, and those of the repeats that begin before `endMs`. */
export function startsOf(schedule: Schedule, endMs: number): number[] {
  const { at = 0, every = 0 } = schedule;
  return Array.from({ length: timesOf(schedule, endMs) }, (_, i) => at + i * every);
}

/** The first repeat that no longer begins before `endMs`; undefined if nothing repeats. */
export function nextStartOf(schedule: Schedule, endMs: number): number | undefined {
  return schedule.every && Math.max(...startsOf(schedule, endMs)) + schedule.every;
}

/** What is wrong with `every` in a scenario that lasts until `endMs`; undefined if nothing is. */
export function repeatIssueOf(schedule: Schedule, endMs: number): Omit<FieldIssue, 'path'> | undefined {
  const { at = 0, duration = 0, every } = schedule;
  if (every === undefined) return undefined;
  const found = formatExactMs(every);
  const end = formatExactMs(endMs);
  if (every < duration) return { found, accepted: `at least its own duration, ${formatExactMs(duration)}` };
  if (every > endMs || at >= endMs)
    return {
      found: `${found}, but repeats end with the scenario, after ${end}`,
      accepted: 'a longer `duration` at the top',
    };
  const times = timesOf({ at, every }, endMs);
  return times > MAX_REPEATS
    ? { found: `${found}, which is ${times} times in ${end}`, accepted: `at most ${MAX_REPEATS}` }
    : undefined;
}
