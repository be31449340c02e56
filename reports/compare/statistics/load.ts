import type { Comparison } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, formatPercent, shorten } from '../../answer/format.ts';

type Replay = NonNullable<Comparison['replay']>;

/** Describes a trace's replay: `61 min of access.log replayed in 40 s, 91 × faster`. */
export function describeTraceReplay({ trace, fromMs, lengthMs, playedMs, times, timeScale }: Replay): string {
  // A shell names a pipe by a number, as in /dev/fd/63.
  const name = /^\/(dev|proc\/self)\/fd\/\d+$/.test(trace)
    ? 'the piped log'
    : shorten(trace.split(/[\\/]/).at(-1) ?? trace);
  const part = `${formatMs(lengthMs)} of ${name}${fromMs > 0 ? `, from ${formatMs(fromMs)} on,` : ''}`;
  const again = times > 1.05 ? ` ${formatNumber(times, 2)} times over` : '';
  const pace =
    timeScale === 1
      ? 'at its recorded pace'
      : `in ${formatMs(playedMs)}, ${timeScale > 1 ? `${formatNumber(timeScale, 2)} × faster` : `${formatNumber(1 / timeScale, 2)} × slower`}`;
  return `${part} replayed${again} ${pace}`;
}

/**
 * Describes the replay of a trace, and the load that the results hold for: `at 1 000 requests/s, 91 × your recorded
 * rate, with data nodes busy for about 40 % of the time`.
 *
 * @param variant - The variant whose busy time was estimated. Given only if the variants' clusters differ in size.
 */
export function describeReplayedLoad(
  replay: Replay,
  variant?: string,
): { readonly replayed: string; readonly holds: string } {
  const { requestsPerS, recordedPerS, busyShare } = replay;
  const factor = requestsPerS / recordedPerS;
  const recorded = Math.abs(factor - 1) < 0.01 ? 'your' : `${formatNumber(factor, 2)} × your`;
  const holds = `at ${formatNumber(requestsPerS)} requests/s, ${recorded} recorded rate, with data nodes busy for about ${formatPercent(busyShare)} of the time`;
  return {
    replayed: describeTraceReplay(replay),
    holds: variant === undefined ? holds : `${holds} under ${shorten(variant)}`,
  };
}
