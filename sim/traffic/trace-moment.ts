import { parseDuration } from '../base/units.ts';
import { datesLike } from '../input/dates.ts';
import { InputError } from '../input/input-error.ts';
import { quantity } from '../input/units.ts';

export const TIME_OF_DAY = /^(\d{1,2}):(\d{2})(?::(\d{2}))?$/;

/**
 * A time within a recorded trace, in ms from its first request. A clock time such as 14:05 stays text until the trace
 * has been read.
 */
export const traceMoment = quantity(
  "a time from the trace's first request, such as '90m', or of its clock, such as '14:05' or '2024-05-13 14:05'",
  (text) => (text === '0' ? 0 : (parseDuration(text) ?? (isClockTime(text) ? text : undefined))),
);

function isClockTime(text: string): boolean {
  const [, hour, minute, second = 0] = TIME_OF_DAY.exec(text) ?? [];
  if (hour !== undefined) return Number(hour) < 24 && Number(minute) < 60 && Number(second) < 60;
  try {
    return Number.isFinite(datesLike([text])(text));
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}
