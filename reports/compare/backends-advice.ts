import { meanOf } from '../../sim/collections.ts';
import type { LoggedBackends, RunRecord } from '../../sim/record/schema.ts';
import { failsMore, TIE_WITHIN } from './margins.ts';
import type { Scorecard } from './scorecard.ts';

/** What a policy gave on the backends of a log: means over the seeds. */
export type Forecast = LoggedBackends['logged'] & { readonly policy: string };

/** A figure in which the replay of the current policy misses the log. */
export interface Mismatch {
  readonly figure: Latency | 'errors' | 'share';
  readonly backend?: string | undefined;
  readonly logged: number;
  readonly replayed: number;
}

type Latency = (typeof LATENCIES)[number];

export type Advice =
  | { readonly kind: 'mismatch'; readonly mismatches: readonly Mismatch[] }
  | { readonly kind: 'keep' }
  /** `unsure`: the gain may be chance. `trade-off`: the policy is faster, but fails more requests. */
  | { readonly kind: 'change' | 'unsure' | 'trade-off'; readonly to: Forecast };

const LATENCIES = ['getP99Ms', 'getP50Ms'] as const;

/** How far the replay may be from the log: latencies as a ratio, shares and errors as a part of all requests. */
const MAX_MISMATCH = { getP50Ms: 1.15, getP99Ms: 1.3, share: 0.02, errors: 0.005 };
/** Logs round to a ms. */
const MIN_DIFFERENCE_MS = 1.5;

export function forecastsOf(
  log: LoggedBackends,
  card: Pick<Scorecard, 'variants' | 'seeds'>,
  records: readonly RunRecord[],
): readonly Forecast[] {
  return card.variants.map((policy) => {
    const runs = records.filter(({ variant, seed }) => variant.name === policy && card.seeds.includes(seed));
    const mean = (of: (run: RunRecord) => number | null | undefined) =>
      meanOf(runs.map((run) => of(run) ?? null)) ?? Number.NaN;
    const served = log.backends.map(({ node }) => mean((run) => answersOf(run, node)));
    const total = served.reduce((sum, requests) => sum + requests, 0);
    return {
      policy,
      getP50Ms: mean(({ figures }) => figures['getP50Ms']?.value),
      getP99Ms: mean(({ figures }) => figures['getP99Ms']?.value),
      errors: mean(({ operations: [all] }) => all && all.failed + all.unknown),
      shares: served.map((requests) => requests / total),
    };
  });
}

/** A node's counts end with the traffic, when an overloaded one still has a queue to serve. */
function answersOf({ nodes }: RunRecord, node: string): number {
  const { total, series } = nodes.find(({ id }) => id === node) ?? {};
  const errors = series?.errors.reduce((sum, count) => sum + count, 0) ?? 0;
  return (total?.requests ?? 0) - errors + (series?.queueMean.at(-1) ?? 0);
}

/**
 * Whether to change the policy. A gain counts if it is beyond chance and larger than real runs differ.
 *
 * @param isSure - Whether a policy beats the current one in a figure beyond chance.
 */
export function adviceOf(
  log: Pick<LoggedBackends, 'logged' | 'requests' | 'backends' | 'directives'>,
  current: Forecast,
  forecasts: readonly Forecast[],
  isSure: (policy: string, figure: string) => boolean,
): Advice {
  const mismatches = mismatchesOf(log, current);
  if (mismatches.length > 0) return { kind: 'mismatch', mismatches };
  const isLessAvailable = (one: Forecast, other: Forecast) =>
    other.errors < (1 - TIE_WITHIN) * one.errors &&
    failsMore(1 - one.errors / log.requests, 1 - other.errors / log.requests);
  const gains = (one: Forecast, over: Forecast) => [
    ...LATENCIES.filter((figure) => exceeds(over[figure], one[figure], 1 / (1 - TIE_WITHIN))),
    ...(isLessAvailable(over, one) ? ['availability'] : []),
  ];
  const better = forecasts
    .filter((each) => gains(each, current).length > 0 && !gains(current, each).includes('getP99Ms'))
    .sort((a, b) => a.getP99Ms - b.getP99Ms);
  const sound = better.filter((each) => !isLessAvailable(each, current));
  const sure = sound.filter((each) => gains(each, current).some((figure) => isSure(each.policy, figure)));
  const unbeaten = sure.filter((each) => sure.every((other) => gains(other, each).length === 0));
  // Among equals, the proxy's own policies come first, the simplest before the others.
  const [own] = Object.keys(log.directives).flatMap((name) => unbeaten.filter(({ policy }) => policy === name));
  const to = own ?? unbeaten[0] ?? sure[0] ?? sound[0] ?? better[0];
  if (to === undefined) return { kind: 'keep' };
  return { kind: sure.length > 0 ? 'change' : sound.length > 0 ? 'unsure' : 'trade-off', to };
}

function mismatchesOf({ logged, requests, backends }: Parameters<typeof adviceOf>[0], replay: Forecast): Mismatch[] {
  const pair = <Figure extends Latency | 'errors'>(figure: Figure) => ({
    figure,
    logged: logged[figure],
    replayed: replay[figure],
  });
  const gap = (each: Mismatch) => Math.abs(each.logged - each.replayed);
  const isOff = (figure: Latency) => {
    const both = [logged[figure], replay[figure]];
    return Number.isNaN(replay[figure]) || exceeds(Math.max(...both), Math.min(...both), MAX_MISMATCH[figure]);
  };
  const shares = logged.shares
    .map(
      (share, i): Mismatch => ({
        figure: 'share',
        backend: backends[i]?.name,
        logged: share,
        replayed: replay.shares[i] ?? 0,
      }),
    )
    .sort((a, b) => gap(b) - gap(a));
  return [
    ...LATENCIES.filter(isOff).map(pair),
    ...[pair('errors')].filter((each) => gap(each) > MAX_MISMATCH.errors * requests + logged.errors / 4),
    ...shares.slice(0, 1).filter((each) => gap(each) > MAX_MISMATCH.share),
  ];
}

function exceeds(ms: number, otherMs: number, ratio: number): boolean {
  return ms > ratio * otherMs && ms - otherMs > MIN_DIFFERENCE_MS;
}
