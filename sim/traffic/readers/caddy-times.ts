import { msPer } from '../../base/units.ts';
import { noticeIf } from '../../input/notices.ts';
import { LogClock } from './shared/clock.ts';
import type { Field } from './shared/fields.ts';

/** Caddy's `time_format` and `duration_format`, which a log does not name: see its modules/logging/encoders.go. */

/** From 1973 to the year 5138, the size of a number tells seconds from ms and ns. */
const MAX_EPOCH_SECONDS = 1e11;
const MAX_EPOCH_MS = 1e14;
/** No request takes fewer ns than the first, and a log's fastest hardly takes more ms than the second. */
const DOUBTFUL_DURATIONS = [2_000, 100_000] as const;
/** The parts of a duration as Go prints it, such as `1m2.5s`. */
const DURATION_PART = /([\d.]+)(h|[mµun]?s|m)/g;

const clock = new LogClock();

/** Chooses how to read Caddy's times and durations. Their formats are settings, which the first lines reveal. */
export function caddyTimes(valuesOf: (field: string) => readonly unknown[]) {
  const numbers = valuesOf('duration').filter((value) => typeof value === 'number');
  const fastest = Math.min(...numbers.filter((value) => value > 0));
  // Only seconds are written with a fraction.
  const isWhole = numbers.length > 0 && numbers.every(Number.isInteger);
  const unit = !isWhole ? 's' : fastest >= DOUBTFUL_DURATIONS[0] && fastest < Infinity ? 'ns' : 'ms';
  const written = valuesOf('time').filter((value) => typeof value === 'string');
  const time: Field = {
    name: 'time',
    accepted: 'one of the named values of time_format, such as unix_seconds_float or wall_milli',
    take(request, text) {
      request.timeMs = timeMsOf(text);
      return request.timeMs > 0;
    },
  };
  const duration: Field = {
    name: 'duration',
    accepted: 'a number, or such as 12ms',
    take(request, text) {
      request.tookMs = durationMsOf(text, unit);
      return request.tookMs >= 0;
    },
  };
  const isDoubtful = unit === 'ns' && fastest < DOUBTFUL_DURATIONS[1];
  return {
    fields: { time, duration },
    gridMs: written.length > 0 && !written.some((text) => text.includes('.')) ? 1_000 : 0,
    notices: noticeIf(isWhole, 'duration-unit-assumed', { unit }, isDoubtful ? 'decisive' : 'detail'),
  };
}

function timeMsOf(text: string): number {
  const count = Number(text);
  if (count < MAX_EPOCH_SECONDS) return Math.round(count * 1e6) / 1e3;
  if (count > 0) return count < MAX_EPOCH_MS ? count : count / 1e6;
  return text[2] === '/' ? clock.common(text, 0, text.length) : clock.iso(text.replaceAll('/', '-'), 0, text.length);
}

function durationMsOf(text: string, wholeUnit: string): number {
  const count = Number(text);
  if (count >= 0) return count * msPer(Number.isInteger(count) ? wholeUnit : 's');
  if (text.replace(DURATION_PART, '') !== '') return Number.NaN;
  return [...text.matchAll(DURATION_PART)].reduce((ms, [, value, unit = '']) => ms + Number(value) * msPer(unit), 0);
}
