import type { BackendModelOfPeriod, ProxyLogAnalysis } from '../../../sim/record/schema.ts';
import { formatMs, formatNumber, formatPercent, shorten } from '../../answer/format.ts';
import { formatClockPeriod } from '../../answer/messages/backends.ts';
import { failsWithoutErrors } from './voiding.ts';

type Period = BackendModelOfPeriod['allSlow'][number];

/** Something that happened to a backend, within a stretch of the log. */
export type BackendEvent = Period &
  Pick<BackendModelOfPeriod, 'clockMs' | 'durationMs'> & { readonly isWhole: boolean } & (
    | { readonly kind: 'slow'; readonly name: string; readonly factor: number }
    | { readonly kind: 'failing'; readonly name: string; readonly share: number }
    | { readonly kind: 'absent'; readonly name: string }
    | { readonly kind: 'all-slow' }
  );

/** The periods in which backends were slow, down or got no requests, in order of time, the worst stretch first. */
export function backendEvents(log: ProxyLogAnalysis): BackendEvent[] {
  // Next to a backend that rejects requests at once, all healthy backends would be reported as slow.
  if (log.signs.some(failsWithoutErrors)) return [];
  // Shed load and backends that the proxy marked down would be misreported as outages.
  if (log.signs.some(({ kind }) => kind === 'shedding' || kind === 'all-marked-down')) return [];
  return log.usual === undefined
    ? eventsInStretch(log, true)
    : [...eventsInStretch(log, false), ...eventsInStretch(log.usual, false)];
}

function eventsInStretch({ backends, allSlow, clockMs, durationMs }: BackendModelOfPeriod, isWhole: boolean) {
  const events = backends.flatMap(({ name, slow, outages, absences }) => {
    const isOfOutage = ({ fromMs }: Period) => outages.some((each) => fromMs >= each.fromMs && fromMs <= each.untilMs);
    return [
      ...slow.map((each) => ({ ...each, kind: 'slow', name }) as const),
      ...outages.map((each) => ({ ...each, kind: 'failing', name }) as const),
      ...absences.filter((each) => !isOfOutage(each)).map((each) => ({ ...each, kind: 'absent', name }) as const),
    ];
  });
  return [...events, ...allSlow.map((each) => ({ ...each, kind: 'all-slow' }) as const)]
    .map((event) => ({ ...event, clockMs, durationMs, isWhole }))
    .sort((a, b) => a.fromMs - b.fromMs);
}

export function describeEvent(event: BackendEvent): string {
  const when = describePeriod(event);
  if (event.kind === 'all-slow') return `all backends were slow ${when}`;
  const name = shorten(event.name);
  if (event.kind === 'absent') return `${name} got no requests ${when}`;
  if (event.kind === 'slow') return `${name} was ${formatNumber(event.factor, 2)} × slower than the others ${when}`;
  return `${name} ${event.share > 0.95 ? 'was down' : `failed ${formatPercent(event.share)} of its requests`} ${when}`;
}

function describePeriod({ fromMs, untilMs, clockMs, durationMs, isWhole }: BackendEvent): string {
  const period = formatClockPeriod({ fromMs, untilMs }, clockMs);
  const meetsEdge = fromMs < 0.01 * durationMs || untilMs > 0.99 * durationMs;
  if (!isWhole) return meetsEdge ? `${period}, and perhaps beyond this stretch` : period;
  return untilMs - fromMs > 0.99 * durationMs
    ? 'throughout'
    : `${period} (${formatMs(fromMs)} to ${formatMs(untilMs)} in)`;
}
