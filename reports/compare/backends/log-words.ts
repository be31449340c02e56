import type { LoggedBackends } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber } from '../../answer/format.ts';
import { formatPeriod } from '../../answer/wording/backends.ts';
import { type Advice, hasForecast, type Replay } from './advice.ts';
import { backendEvents } from './events.ts';
import { compareReplayWithLog } from './forecasts.ts';

/** The most backend events that the answer names. The page lists them all. */
const MAX_EVENTS = 3;

/** What happened in the log, the longest event first, and what was replayed. */
export function describeLog(log: LoggedBackends, replays: readonly Replay[], advice: Advice): readonly string[] {
  const matches =
    hasForecast(advice) && replays.every((replay) => compareReplayWithLog(replay, replay.current).length === 0);
  return [...describeBackends(log, advice), ...describeReplays(log, replays, matches)];
}

function describeReplays({ whole, ...log }: LoggedBackends, replays: readonly Replay[], matches: boolean): string[] {
  const { requests, durationMs } = whole ?? log;
  const size = `the log's ${formatNumber(requests)} requests in ${formatMs(durationMs)}`;
  if (whole === undefined) return matches ? [`The replay matches ${size}`] : [];
  const [worst, usual] = replays.map(({ clockMs, durationMs: untilMs }) => {
    return `${new Date(clockMs).toISOString().slice(0, 10)} ${formatPeriod({ fromMs: 0, untilMs }, clockMs)}`;
  });
  const replayed = `Two stretches of ${size} were replayed${matches ? ', and both match' : ''}`;
  return [`${replayed}: the worst, on ${worst}, and a usual one, on ${usual}`];
}

function describeBackends(log: LoggedBackends, { kind }: Advice): readonly string[] {
  const { backends, signs, whole } = log;
  const events = backendEvents(log).sort((a, b) => b.lengthMs - a.lengthMs);
  if (events.length === 0 && signs.length === 0 && kind !== 'mismatch')
    return [`None of the ${backends.length} backends was slow or down${whole === undefined ? '' : ' in them'}`];
  const more = events.length - MAX_EVENTS;
  const named = events.slice(0, MAX_EVENTS).map(({ sentence }) => sentence);
  return more > 0 ? [...named, `The report lists ${more} more of these`] : named;
}
