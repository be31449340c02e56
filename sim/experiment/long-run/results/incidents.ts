import { lastOf, sumOf } from '../../../collections.ts';
import { roundTime, roundValue } from '../../../record/round.ts';
import type { LongRunIncident, LongRunRecord } from '../../../record/schema.ts';
import type { LongRun } from '../long-run.ts';
import type { Episode } from '../observers/episodes.ts';
import { type Measurements, meanFirstSuccess } from '../windows/measurements.ts';
import { latenciesIn } from './request-figures.ts';

/** Sums up each event, or each group of events that overlap with each other or with their moves. */
export function incidentsOf(
  run: LongRun,
  { events, assumed }: LongRunRecord,
  measurements: Measurements,
  named: readonly string[],
): LongRunIncident[] {
  const { episodes, moments } = run.observed;
  return groupsOf(run, events).map((group) => {
    const [{ sinceMs: atMs, fill }] = group;
    const last = lastOf(group) ?? group[0];
    const isOwn = (ms: number) => ms >= atMs && ms <= last.sinceMs;
    const parts = moments.episodes.filter(({ sinceMs }) => isOwn(sinceMs));
    const movedUntilMs = group.findLast((each) => each.movedUntilMs !== undefined)?.movedUntilMs;
    const shares = parts.flatMap((part) =>
      measurements.of(part).map((window) => part.leastServable * meanFirstSuccess(window)),
    );
    const peak = Math.max(...group.map((each) => each.fill.peak));
    return {
      atMs: roundTime(atMs),
      endMs: roundTime(Math.min(last.untilMs, run.servedMs)),
      ...(last === lastOf(episodes.all) && episodes.isUnderFault && { isLasting: true }),
      events: events.flatMap((event, position) => (event.fault && isOwn(event.atMs) ? position : [])),
      movedBytes: Math.round(sumOf(group, ({ movedBytes }) => movedBytes)),
      ...(movedUntilMs !== undefined && { tookMs: roundTime(movedUntilMs - atMs) }),
      latencies: latenciesIn(
        parts.flatMap((part) => measurements.of(part)),
        named,
      ),
      worstAvailability: roundValue(Math.min(1, ...shares)),
      ...(!assumed.listing?.isRoomAssumed && {
        fill: { before: roundValue(fill.before), peak: roundValue(peak), after: roundValue(last.fill.after) },
      }),
    };
  });
}

/** An episode opens a group if a fault begins it, no other is under way, and the last moves have ended. */
function groupsOf({ observed, start }: LongRun, events: LongRunRecord['events']): [Episode, ...Episode[]][] {
  // An operation's first move begins only after this time.
  const delayMs = start.settings.settleMs + 2 * start.settings.planEveryMs;
  const groups: [Episode, ...Episode[]][] = [];
  let busyUntilMs = Number.NEGATIVE_INFINITY;
  for (const episode of observed.episodes.all) {
    const begun = events.flatMap(({ atMs, fault }) => (atMs === episode.sinceMs ? (fault ?? []) : []));
    if (begun.length > 0 && episode.sinceMs > busyUntilMs) groups.push([episode]);
    else lastOf(groups)?.push(episode);
    busyUntilMs = Math.max(busyUntilMs, episode.untilMs + delayMs, ...begun.flatMap(({ endMs }) => endMs ?? []));
  }
  return groups;
}
