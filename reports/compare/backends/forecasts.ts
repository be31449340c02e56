import { meanOf } from '../../../sim/base/collections.ts';
import type { Mismatch } from '../../../sim/notices/backends.ts';
import type { BackendModelOfPeriod, PolicyForecast, RunRecord } from '../../../sim/record/schema.ts';
import { failsMoreRequests, TIE_MARGIN } from '../statistics/margins.ts';
import { beatsSignificantly, type Scorecard } from '../statistics/scorecard.ts';

type Latency = (typeof LATENCIES)[number];

const LATENCIES = ['getP99Ms', 'getP50Ms'] as const;

/** How far the replay may be from the log: latencies as a ratio, shares and errors as a part of all requests. */
const MAX_MISMATCH = { getP50Ms: 1.15, getP99Ms: 1.3, share: 0.02, errors: 0.005 };
/** Logs round to whole milliseconds, so a smaller difference than this means nothing. */
const MIN_DIFFERENCE_MS = 1.5;

export function forecastPolicies(
  log: BackendModelOfPeriod,
  scorecard: Pick<Scorecard, 'variants' | 'seeds' | 'rows' | 'baseline'>,
  records: readonly RunRecord[],
): readonly PolicyForecast[] {
  return scorecard.variants.map((policy) => {
    const runs = records.filter(({ variant, seed }) => variant.name === policy && scorecard.seeds.includes(seed));
    const mean = (of: (run: RunRecord) => number | null | undefined) =>
      meanOf(runs.map((run) => of(run) ?? null)) ?? Number.NaN;
    const served = log.backends.map(({ node }) => mean((run) => countAnswers(run, node)));
    const total = served.reduce((sum, requests) => sum + requests, 0);
    return {
      policy,
      getP50Ms: mean(({ figures }) => figures['getP50Ms']?.value),
      getP99Ms: mean(({ figures }) => figures['getP99Ms']?.value),
      errors: mean(({ operations: [all] }) => all && all.failed + all.unknown),
      shares: served.map((requests) => requests / total),
      surelyBetterIn: [...LATENCIES, 'availability'].filter((name) =>
        scorecard.rows.some((row) => row.figure === name && beatsSignificantly(row, policy, scorecard.baseline)),
      ),
    };
  });
}

/**
 * The requests that a node answers. Its final queue is added, because the node's counters stop when the traffic ends.
 */
function countAnswers({ nodes }: RunRecord, id: string): number | undefined {
  const node = nodes.find((each) => each.id === id);
  if (node?.total === undefined) return undefined;
  const { errors, queueMean } = node.series;
  return node.total.requests - errors.reduce((sum, count) => sum + count, 0) + (queueMean.at(-1) ?? 0);
}

/** The figures in which one policy beats another by more than the usual variation between real runs. */
export function improvedFigures(one: PolicyForecast, over: PolicyForecast, requests: number): readonly string[] {
  const failsLess =
    one.errors < (1 - TIE_MARGIN) * over.errors &&
    failsMoreRequests(1 - over.errors / requests, 1 - one.errors / requests);
  return [
    ...LATENCIES.filter((figure) => isSlowerBy(over[figure], one[figure], 1 / (1 - TIE_MARGIN))),
    ...(failsLess ? ['availability'] : []),
  ];
}

export function compareReplayWithLog(
  { logged, requests, backends }: BackendModelOfPeriod,
  replay: PolicyForecast,
): Mismatch[] {
  const pair = <Figure extends Latency | 'errors'>(figure: Figure) => ({
    figure,
    logged: logged[figure],
    replayed: replay[figure],
  });
  const gap = (each: Mismatch) => Math.abs(each.logged - each.replayed);
  const isOff = (figure: Latency) => {
    const both = [logged[figure], replay[figure]];
    return Number.isNaN(replay[figure]) || isSlowerBy(Math.max(...both), Math.min(...both), MAX_MISMATCH[figure]);
  };
  const shares = logged.shares
    .map(
      (share, i): Mismatch => ({
        figure: 'share',
        backend: backends[i]?.name,
        logged: share,
        replayed: replay.shares[i] ?? Number.NaN,
      }),
    )
    .sort((a, b) => gap(b) - gap(a));
  return [
    ...LATENCIES.filter(isOff).map(pair),
    ...[pair('errors')].filter((each) => gap(each) > MAX_MISMATCH.errors * requests + logged.errors / 4),
    ...shares.slice(0, 1).filter((each) => gap(each) > MAX_MISMATCH.share),
  ];
}

function isSlowerBy(ms: number, otherMs: number, ratio: number): boolean {
  return ms > ratio * otherMs && ms - otherMs > MIN_DIFFERENCE_MS;
}
