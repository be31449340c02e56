import type { LoggedBackends, LoggedStretch } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, formatPercent, shorten } from '../../answer/format.ts';
import { formatPeriod } from '../../answer/wording/backends.ts';
import { failsWithoutErrors } from './voiding.ts';

type Period = LoggedStretch['allSlow'][number];

/** The periods in which backends were slow, down or got no requests, in order of time, the worst stretch first. */
export function backendEvents(log: LoggedBackends) {
  // Next to a backend that rejects requests at once, all healthy backends would be reported as slow.
  if (log.signs.some(failsWithoutErrors)) return [];
  // Shed load and backends that the proxy marked down would be misreported as outages.
  if (log.signs.some(({ kind }) => kind === 'shedding' || kind === 'all-marked-down')) return [];
  return log.usual === undefined
    ? eventsInStretch(log, true)
    : [...eventsInStretch(log, false), ...eventsInStretch(log.usual, false)];
}

function eventsInStretch({ backends, allSlow, clockMs, durationMs }: LoggedStretch, isWhole: boolean) {
  const when = ({ fromMs, untilMs }: Period) => {
    const period = formatPeriod({ fromMs, untilMs }, clockMs);
    const meetsEdge = fromMs < 0.01 * durationMs || untilMs > 0.99 * durationMs;
    if (!isWhole) return meetsEdge ? `${period}, and perhaps beyond this stretch` : period;
    return untilMs - fromMs > 0.99 * durationMs
      ? 'throughout'
      : `${period} (${formatMs(fromMs)} to ${formatMs(untilMs)} in)`;
  };
  const eventOf = (who: string, what: string, period: Period) => ({
    fromMs: period.fromMs,
    lengthMs: period.untilMs - period.fromMs,
    sentence: `${who} ${what} ${when(period)}`,
  });
  const events = backends.flatMap(({ name, slow, outages, absences }) => {
    const event = (period: Period, what: string) => eventOf(shorten(name), what, period);
    const isOfOutage = ({ fromMs }: Period) => outages.some((each) => fromMs >= each.fromMs && fromMs <= each.untilMs);
    return [
      ...slow.map((each) => event(each, `was ${formatNumber(each.factor, 2)} × slower than the others`)),
      ...outages.map((each) =>
        event(each, each.share > 0.95 ? 'was down' : `failed ${formatPercent(each.share)} of its requests`),
      ),
      ...absences.filter((each) => !isOfOutage(each)).map((each) => event(each, 'got no requests')),
    ];
  });
  const common = allSlow.map((period) => eventOf('All backends', 'were slow', period));
  return [...events, ...common].sort((a, b) => a.fromMs - b.fromMs);
}
