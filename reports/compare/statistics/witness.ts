import type { CheckResult } from '../../../sim/record/schema.ts';
import { type Clock, formatMs, formatWhen, shorten } from '../../answer/format.ts';

/** Describes a check's first violation: "at 12.3 s, data-3, key a/b, event get; replay with npm run …". */
export function describeFirstViolation(
  witness: CheckResult['witness'],
  command: string,
  clock: Clock = 'trial',
): string {
  const replay = command === '' ? '' : `replay with ${command}`;
  if (witness === undefined) return replay;
  const { timeMs, node, key, event } = witness;
  const start = clock === 'window' ? 'the window' : 'the run';
  const place = [
    ...(timeMs === null ? [] : [timeMs < 0 ? `at ${formatMs(-timeMs)} before ${start}` : formatWhen(clock, timeMs)]),
    ...(node === '' ? [] : [node]),
    ...(key === '' ? [] : [`key ${shorten(key, 60)}`]),
    `event ${event}`,
  ].join(', ');
  return replay === '' ? place : `${place}; ${replay}`;
}
