import { itemAt, sumOf } from '../../../../sim/base/collections.ts';
import { SECOND_MS } from '../../../../sim/base/units.ts';
import { definitionOf, type RunRecord, requestScopeOf } from '../../../../sim/record/schema.ts';
import { nameFault, nameTargets } from '../../../answer/messages/script.ts';
import { lastDrainEnd } from '../../../run/events.ts';
import { type Incident, incidentsOf, roundMs } from '../../../run/incidents.ts';
import { hotSpellsOf } from '../../../run/spells.ts';
import { viewOf } from '../../../run/view.ts';
import { latencyQuantileMs } from '../../statistics/harm/incident.ts';
import { countRequests, outcomesByBucket, type RequestOutcomes } from '../../statistics/harm/outcomes.ts';
import { MIN_P99_SAMPLE_SIZE } from '../../statistics/harm/slow-limits.ts';
import { busiestIn } from './busiest.ts';
import { type EventRow, eventInRow } from './rows.ts';

/** With fewer requests, one failure would pass for an outage. The figure `worstAvailability` needs as many. */
const MIN_AVAILABILITY_SAMPLES = 100;

/**
 * A row for each incident of a run. Where incidents overlap, the requests and the load of that time count for the one
 * that began later, so that a long repair does not take the blame for a slow disk in its midst.
 */
export function rowsOfRun(record: RunRecord, latencies: readonly string[], isProxy: boolean): EventRow[] {
  const all = incidentsOf(record);
  if (all.length === 0) return [];
  const { clock, loads, fill, measured } = viewOf(record);
  const outcomes = measured.isWhole ? outcomesByBucket(record) : [];
  const incidents = all.map((incident, i) => {
    const nextMs = all.slice(i + 1).find(({ atMs }) => atMs >= incident.endMs)?.atMs ?? record.scenario.durationMs;
    const untilMs = incident.recorded
      ? incident.endMs
      : roundMs(Math.min(nextMs, findCalmMs(record, outcomes, incident)));
    return { ...incident, untilMs };
  });
  const { widthMs } = loads;
  const bucketsOf = Map.groupBy(loads.devices[0]?.busy.keys() ?? [], (bucket) =>
    incidents.findLast(
      ({ atMs, untilMs }) =>
        bucket === Math.floor(atMs / widthMs) || (atMs < bucket * widthMs && bucket * widthMs < untilMs),
    ),
  );
  const devices = loads.devices.filter(({ role }) => (isProxy ? role === 'data' : role !== 'client'));
  const spells = hotSpellsOf(record).filter(({ flows }) => flows || measured.isWhole);
  return incidents.map((incident) => {
    const { events, atMs, untilMs, moves, movedBytes, tookMs, recorded } = incident;
    // A long run's step may hold several short incidents.
    const buckets = bucketsOf.get(incident) ?? [Math.floor(atMs / widthMs)];
    return {
      atMs,
      untilMs,
      events: events.map((event) => {
        // In a replay of a proxy's log, a slow disk is a slow backend.
        if (!isProxy || event.kind !== 'slow-disk') return eventInRow(event);
        const what = nameFault({ kind: 'slowdown', targets: nameTargets(event.targets, record.nodes) });
        return eventInRow({ ...event, what });
      }),
      times: 1,
      busiest: loads.clock === clock ? busiestIn(buckets, { ...loads, devices }, spells) : [],
      movedBytes,
      hasUnlistedMoves: moves.some(({ steps }) => steps === null),
      tookMs,
      isUnfinished: moves.some(({ isUnfinished }) => isUnfinished),
      ...lastDrainEnd(events),
      latencies: recorded?.latencies ?? latenciesIn(record, buckets, latencies),
      worstAvailability:
        recorded?.worstAvailability ?? worstAvailabilityIn(outcomes, buckets, bucketsOf.get(undefined) ?? [], widthMs),
      ...(recorded?.onset && { onset: recorded.onset }),
      fill: (!fill.endState && recorded?.fill) || null,
    };
  });
}

/** The first time from an incident's end on at which no request fails, and no device is hot that was not before it. */
function findCalmMs(record: RunRecord, outcomes: readonly RequestOutcomes[], { atMs, endMs }: Incident) {
  const { buckets } = record;
  const spells = hotSpellsOf(record).filter(({ from }) => from >= Math.floor(atMs / buckets.widthMs));
  const first = Math.ceil(endMs / buckets.widthMs);
  let bucket = first;
  while (outcomes[bucket]?.lost || spells.some(({ from, to }) => from <= bucket && bucket < to)) bucket++;
  return bucket === first ? endMs : bucket * buckets.widthMs;
}

/** Older records keep no histogram for each bucket, and so get no latencies. */
function latenciesIn(record: RunRecord, buckets: readonly number[], names: readonly string[]): EventRow['latencies'] {
  const entries = names.flatMap((name): [string, number][] => {
    const { quantile } = definitionOf(name);
    if (quantile === undefined) return [];
    const minRequests = Math.max(MIN_P99_SAMPLE_SIZE, Math.round(1 / (1 - quantile)));
    const ms = latencyQuantileMs(record, buckets, requestScopeOf(name), quantile, minRequests);
    return ms === null ? [] : [[name, ms]];
  });
  return Object.fromEntries(entries);
}

/**
 * Like the figure of the whole run, it is over whole seconds. Only the failures in these buckets count, and no
 * requests of another incident.
 */
function worstAvailabilityIn(
  outcomes: readonly RequestOutcomes[],
  buckets: readonly number[],
  calm: readonly number[],
  widthMs: number,
) {
  const own = new Set(buckets);
  const counted = new Set([...buckets, ...calm]);
  const counts = outcomes.map((each, bucket) => ({
    second: Math.floor((bucket * widthMs) / SECOND_MS),
    sent: counted.has(bucket) ? countRequests(each) : 0,
    lost: own.has(bucket) ? each.lost : 0,
  }));
  const total = (some: typeof counts, part: 'sent' | 'lost') => sumOf(some, (each) => each[part]);
  if (total(counts, 'lost') === 0) return 1;
  const seconds = [...Map.groupBy(counts, ({ second }) => second).values()];
  let worst = total(counts, 'lost') / total(counts, 'sent');
  for (const from of seconds.keys()) {
    const span: typeof counts = [];
    for (let to = from; to < seconds.length && total(span, 'sent') < MIN_AVAILABILITY_SAMPLES; to++)
      span.push(...itemAt(seconds, to));
    const sent = total(span, 'sent');
    if (sent >= MIN_AVAILABILITY_SAMPLES) worst = Math.max(worst, total(span, 'lost') / sent);
  }
  return 1 - worst;
}
