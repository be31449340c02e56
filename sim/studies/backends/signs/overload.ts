import { mean, median, mode, quantile } from 'simple-statistics';
import type { Sign, SignOf } from '../../../record/schema.ts';
import { isAnswered, type Visit } from '../fit/visits.ts';
import { type ByBackend, counterOfValuesBelow, medianMs, openRequestCounter, shareOf } from './measures.ts';

/** Overload that affects a smaller share of all attempts is ignored, since it does not change the replay's p99. */
const MIN_SHARE = 0.005;
const MIN_COUNT = 10;
const SHEDDING_STATUSES = [429, 503];
/**
 * Refusals count as load shedding if a refused request saw more open requests than a served one with this probability.
 * For unrelated errors it is 0.5.
 */
const MIN_BUSIER_PROBABILITY = 0.72;
/** A client that cannot connect tries again after a second. */
const RECONNECT_MS = 1_000;
const GAP_MS = 300;
const MIN_LISTEN_QUEUE = 4;

/**
 * Detects load shedding: most backends refuse requests at once when many are open. Also measures how full the other
 * backends were then.
 */
export function sheddingSign(backends: ByBackend, clockMs: number): readonly SignOf<'shedding'>[] {
  const all = backends.flat();
  const usualMs = medianMs(all.filter((visit) => isAnswered(visit) && !SHEDDING_STATUSES.includes(visit.status)));
  const isShed = ({ status }: Visit) => SHEDDING_STATUSES.includes(status);
  const shedding = backends.flatMap((visits) => {
    const shed = visits.filter(isShed);
    const taken = visits.filter((visit) => !isShed(visit));
    if (shed.length < 3 || taken.length === 0 || medianMs(shed) > usualMs / 2) return [];
    const open = openRequestCounter(taken);
    const fewer = counterOfValuesBelow(taken.map(({ atMs }) => open(atMs)));
    const met = shed.map(({ atMs }) => open(atMs));
    const busier = mean(met.map((count) => fewer(count) + fewer(count + 1))) / (2 * taken.length);
    return busier < MIN_BUSIER_PROBABILITY ? [] : { shed, open, limit: Math.max(1, median(met)) };
  });
  const shed = shedding.flatMap((each) => each.shed);
  if (shedding.length <= backends.length / 2 || !isSignificantShare(shed, all)) return [];
  const fills = shedding.flatMap((own) =>
    own.shed.map(({ atMs }) =>
      mean(shedding.filter((other) => other !== own).map(({ open, limit }) => Math.min(1, open(atMs) / limit))),
    ),
  );
  const times = shed.map(({ atMs }) => clockMs + atMs);
  return [
    {
      kind: 'shedding',
      status: mode(shed.map(({ status }) => status)),
      share: shed.length / all.length,
      during: { fromMs: quantile(times, 0.05), untilMs: quantile(times, 0.95) },
      othersFill: mean(fills),
    },
  ];
}

/**
 * Finds the requests whose connection was dropped by a full listen queue. They arrived when their backend was busiest,
 * and took whole seconds longer than the rest, which leaves a gap in the latency distribution.
 */
export function droppedConnects(backends: ByBackend): readonly Visit[] {
  return backends.flatMap((visits) => {
    const answers = visits.filter(isAnswered);
    const late = answers.filter(({ tookMs }) => tookMs >= RECONNECT_MS);
    const others = answers.filter(({ tookMs }) => tookMs < RECONNECT_MS);
    const inGap = others.filter(({ tookMs }) => tookMs >= RECONNECT_MS - GAP_MS).length;
    const afterGap = late.filter(({ tookMs }) => tookMs < RECONNECT_MS + 2 * GAP_MS).length;
    if (afterGap < 3 + 6 * inGap || others.length < late.length) return [];
    const connected = late.map(({ atMs, tookMs }) => {
      const restMs = tookMs % RECONNECT_MS;
      return { atMs: atMs + tookMs - restMs, tookMs: restMs };
    });
    const open = openRequestCounter([...others, ...connected]);
    const many = quantile(
      others.map(({ atMs }) => open(atMs)),
      0.85,
    );
    return shareOf(late, ({ atMs }) => open(atMs) >= Math.max(MIN_LISTEN_QUEUE, many)) >= 0.75 ? late : [];
  });
}

export function listenQueueSign(dropped: readonly Visit[], backends: ByBackend): readonly Sign[] {
  const all = backends.flat();
  if (!isSignificantShare(dropped, all)) return [];
  const names = [...new Set(dropped.map(({ backend }) => backend))];
  return [{ kind: 'listen-queue', backends: names, share: dropped.length / all.length }];
}

function isSignificantShare(some: readonly Visit[], all: readonly Visit[]): boolean {
  return some.length >= Math.max(MIN_COUNT, MIN_SHARE * all.length);
}
