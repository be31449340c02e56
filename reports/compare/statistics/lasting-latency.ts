import { FIGURES, type RunRecord, requestScopeOf } from '../../../sim/record/schema.ts';
import { bucketsAfter, latencyQuantileMs } from './harm/incident.ts';
import { copyingSpans } from './harm/stress.ts';
import type { Trials } from './trials.ts';

/**
 * The p99 of gets and puts after the moves, for ordinary runs; a long run records its own. All variants of a seed are
 * measured over the same seconds, so that phases of the traffic hit them alike.
 */
export function lastingLatencySamples(trials: Trials) {
  if (trials.ran().some(({ longRun, sent }) => longRun !== undefined || sent === undefined)) return [];
  const restsAtMs = new Map(
    trials.ran().map((run) => [run, copyingSpans(run).reduce((ms, { toMs }) => Math.max(ms, toMs), 0)]),
  );
  if (![...restsAtMs.values()].some((ms) => ms > 0)) return [];
  return (['get', 'put'] as const).flatMap((op) => {
    const p99After = (run: RunRecord, toMs = 0) =>
      latencyQuantileMs(
        run,
        bucketsAfter(run, { fromMs: 0, toMs: Math.max(toMs, run.scenario.warmupMs) }),
        requestScopeOf(`${op}P99Ms`),
        0.99,
      );
    const rested = trials.ran().filter((run) => p99After(run, restsAtMs.get(run)) !== null);
    const lastRestMs = (seed: number) =>
      Math.max(...rested.flatMap((run) => (run.seed === seed && restsAtMs.get(run)) || 0));
    const valueIn = (run: RunRecord | null) =>
      run && rested.includes(run) ? p99After(run, lastRestMs(run.seed)) : null;
    const values = new Map(trials.variants.map((variant) => [variant, trials.of(variant).map(valueIn)]));
    const figure = `${op}P99AfterMs` as const;
    const valuesOf = (variant: string) => values.get(variant) ?? [];
    return rested.length === 0 ? [] : { figure, about: FIGURES[figure], valuesOf, isLowerBound: () => false };
  });
}
