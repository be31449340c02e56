import { mean, quantile, sum } from 'simple-statistics';
import type { Suspect } from '../../../record/schema.ts';
import { CLIENT_LEFT, latencyOf } from '../log/proxied-request.ts';
import { durationOf, type ProxyLog } from '../log/read-log.ts';
import {
  type ByBackend,
  counterOfValuesBelow,
  medianMs,
  openRequestCounter,
  shareOf,
  significantCorrelation,
} from './measures.ts';
import { costlyRouteSuspects } from './routes.ts';

/**
 * Lists effects that the log hints at but the replay does not model, starting with the likeliest cause of a mismatch.
 */
export function suspectsOf(log: ProxyLog, answers: ByBackend): readonly Suspect[] {
  const { requests, hasWholeSeconds } = log;
  const unserved = requests.filter(({ attempts }) => attempts.length === 0).length;
  const left = requests.filter(({ attempts }) => attempts.at(-1)?.status === CLIENT_LEFT).length;
  const found: readonly (Suspect | false)[] = [
    omitsBodyTransferTime(log) && { kind: 'header-times' },
    unserved > 0 && { kind: 'unserved', count: unserved },
    left > 0 && { kind: 'clients-left', count: left },
    !hasWholeSeconds && isClosedLoop(answers, durationOf(log)) && { kind: 'closed-loop' },
    ...costlyRouteSuspects(answers),
    !hasWholeSeconds && hasStalls(answers) && { kind: 'stalls' },
    !hasWholeSeconds && hasUnloggedLoad(answers) && { kind: 'other-load' },
  ];
  return found.filter((suspect) => suspect !== false);
}

/**
 * Detects latencies logged without the body transfer: the proxy counted far more open requests than Little's law
 * allows.
 */
function omitsBodyTransferTime({ requests }: ProxyLog): boolean {
  const counted = requests.flatMap(({ openAtHeader }) => openAtHeader ?? []);
  return counted.length > 0 && mean(counted) > 1 + (1.5 * sum(requests.map(latencyOf))) / durationOf({ requests });
}

/** Detects closed-loop clients: fewer requests arrive while many are open. */
function isClosedLoop(backends: ByBackend, durationMs: number): boolean {
  const all = backends.flat();
  const stepMs = Math.max(medianMs(all), durationMs / all.length);
  const open = openRequestCounter(all);
  const begun = counterOfValuesBelow(all.map(({ atMs }) => atMs));
  const times = Array.from({ length: (0.9 * durationMs) / stepMs }, (_, i) => 0.05 * durationMs + i * stepMs);
  return significantCorrelation(times.map((ms) => [open(ms), begun(ms + stepMs) - begun(ms)])) < -0.25;
}

/**
 * Detects stalls: most of the slowest requests ended together, after their backend had answered nothing for a while.
 */
function hasStalls(backends: ByBackend): boolean {
  const all = backends.flat();
  if (all.length === 0) return false;
  const usualMs = medianMs(all);
  const slowMs = quantile(
    all.map(({ tookMs }) => tookMs),
    0.98,
  );
  const slowest = backends.flatMap((visits) => {
    const ended = counterOfValuesBelow(visits.map(({ atMs, tookMs }) => atMs + tookMs));
    return visits
      .filter(({ tookMs }) => tookMs >= slowMs)
      .map(
        ({ atMs, tookMs }) =>
          (steps: number) =>
            ended(atMs + tookMs + steps * usualMs),
      );
  });
  return shareOf(slowest, (ended) => ended(-2) === ended(-5) && ended(1) - ended(-2) >= 4) > 0.5;
}

/**
 * Detects load that is not in the log: on a seemingly idle backend, consecutive latencies correlate, as in a hidden
 * queue.
 */
function hasUnloggedLoad(backends: ByBackend): boolean {
  const rank = counterOfValuesBelow(backends.flat().map(({ tookMs }) => tookMs));
  const atLag = (lag: number) =>
    significantCorrelation(
      backends.flatMap((visits) => {
        const open = openRequestCounter(visits);
        return visits
          .slice(lag)
          .flatMap(({ atMs, tookMs }, i) =>
            open(atMs) > 0 ? [] : [[rank(tookMs), rank(visits[i]?.tookMs ?? 0)] as const],
          );
      }),
    );
  return atLag(1) - atLag(10) > 0.15;
}
