import { mapValues, meanOf, recordOf } from '../../../sim/collections.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { medianSeed, sharedSeeds } from '../../compare/decision/median-seed.ts';
import { summariseRebalancing } from '../../compare/statistics/rebalancing.ts';
import type { Scorecard } from '../../compare/statistics/scorecard.ts';
import type { Trials } from '../../compare/statistics/trials.ts';
import {
  type Bins,
  binStarts,
  binsFor,
  fillGapsWithZero,
  maxPerBin,
  meanPerBin,
  minPerBin,
  roundSeries,
  sumPerBin,
} from './bins.ts';
import { cacheHits } from './cache-hits.ts';
import { listRunEvents } from './events.ts';
import { heatGrids } from './heat-grid.ts';
import { heatRows } from './heat-rows.ts';
import { IMBALANCE_METRICS, type TimeAxis } from './model.ts';
import { availabilityShortfalls, objectivesOf } from './objectives.ts';
import { matrixAxis, transfersOf } from './transfers.ts';

/** Limits on the time bins of a chart, and on its points over all variants, which each zoom has to redraw. */
const MAX_BINS = 300;
const MAX_POINTS = 2160;
/** The limit on the cells of all heatmaps together, which keeps the report under a megabyte. */
const MAX_CELLS = 24_000;
const MAX_CACHE_POINTS = 3_600;
const MAX_EVENTS = 6_000;

interface PageOptions {
  /** Set for a long run, whose answer describes its worst seed. The charts then show that seed. */
  readonly worstSeed?: number | undefined;
  readonly restMs?: number;
  readonly isProxy?: boolean;
  /** The colour index of each variant. By default the variants take the colours in order. */
  readonly colours?: readonly number[];
}

/** Reduces the records of a comparison to what the charts draw. Time series are those of one seed. */
export function pageData(trials: Trials, card: Scorecard, options: PageOptions = {}) {
  const { worstSeed, restMs = 0, isProxy = false, colours } = options;
  const seed = worstSeed ?? medianSeed(trials, card);
  const shown = drawnRecords(trials, seed);
  const [first] = shown;
  if (first === undefined) throw new Error('records: found none to draw');
  const bins = binsFor(first.buckets.count, Math.min(MAX_BINS, Math.floor(MAX_POINTS / shown.length)));
  const time = timeAxis(first, bins);
  const roles = (['data', 'gateway', 'metadata'] as const).filter((role) =>
    first.nodes.some((node) => node.role === role),
  );
  const cells = Math.floor(MAX_CELLS / shown.length);
  const senders = matrixAxis(shown, 'from');
  const receivers = matrixAxis(shown, 'to');
  const operations = first.operations.filter(({ requests }) => requests > 0).map(({ op }) => op);

  return {
    scenario: first.scenario.name,
    seed,
    isWorstSeed: worstSeed !== undefined,
    seeds: trials.seeds.length,
    /** The number of seeds that every variant ran. It is below `seeds` if a variant stopped early. */
    sharedSeeds: sharedSeeds(trials).length,
    time,
    /** The time that the cluster picture shows when the page opens. */
    restMs,
    /** Whether the data nodes stand for the backends of a proxy. */
    isProxy,
    /** The index of the baseline in `variants`. */
    baseline: trials.variants.indexOf(trials.baseline),
    operations: isProxy ? ['get'] : operations,
    roles,
    /** Rows and columns of the transfer matrix, the same for all variants. */
    senders: senders.names,
    receivers: receivers.names,
    hotspotFactor: first.scenario.hotspot.factor,
    heatGrids: heatGrids(shown),
    objectives: objectivesOf(card),
    differences: differenceRows(card),
    stoppedEarly: card.variants.filter((variant) => card.dropped.includes(variant)),
    variants: shown.map((record, i) => ({
      name: record.variant.name,
      colour: colours?.[i] ?? i,
      timeouts: record.variant.timeouts,
      operations: Object.fromEntries(
        record.operations.map((operation) => [operation.op, operationSeries(operation, bins, record.buckets.widthMs)]),
      ),
      shortOfAvailability: availabilityShortfalls(record, bins, time),
      imbalance: {
        peakToMean: roundSeries(maxPerBin(record.imbalance.peakToMean, bins)),
        cov: roundSeries(maxPerBin(record.imbalance.cov, bins)),
        jain: roundSeries(minPerBin(record.imbalance.jain, bins)),
        gini: roundSeries(maxPerBin(record.imbalance.gini, bins)),
        storedPeakToMean: roundSeries(maxPerBin(record.imbalance.storedPeakToMean, bins)),
        random: roundSeries(meanPerBin(record.imbalance.random, bins)),
      },
      meanImbalance: meanImbalance(record),
      durability: {
        'under-replicated': fillGapsWithZero(maxPerBin(record.durability.underReplicated, bins)),
        unavailable: fillGapsWithZero(maxPerBin(record.durability.unavailable, bins)),
        lost: fillGapsWithZero(maxPerBin(record.durability.lost, bins)),
      },
      moved: mapValues(record.ledger.movedBytes, (bytes) => sumPerBin(bytes, bins)),
      transfers: transfersOf(record, senders, receivers),
      rebalancing: summariseRebalancing(record),
      heat: Object.fromEntries(roles.map((role) => [role, heatRows(record, role, cells, time.msPerUnit)])),
      cacheHits: cacheHits(record, MAX_CACHE_POINTS / shown.length, time.msPerUnit),
      hotNodes: record.hotspots
        .filter(({ subject }) => subject === 'node')
        .map(({ id, startMs, endMs, peakFactor }) => ({
          id,
          start: startMs / time.msPerUnit,
          end: (endMs ?? record.scenario.durationMs) / time.msPerUnit,
          factor: peakFactor,
        })),
      bands: faultBands(record, time),
      followed: (record.requests?.entries ?? []).map(({ atMs, ...entry }) => ({
        ...entry,
        at: atMs / time.msPerUnit,
      })),
      events: listRunEvents(record, Math.floor(MAX_EVENTS / shown.length)),
      quantiles: latencyQuantiles(trials.ran(record.variant.name)),
    })),
  };
}

/** Each variant's record for this seed, or its first record if the variant did not run the seed. */
export function drawnRecords(trials: Trials, seed: number): RunRecord[] {
  return trials.variants.flatMap((variant) => trials.at(variant, seed) ?? trials.ran(variant)[0] ?? []);
}

/** The time axis that all charts share. Its times are in `unit`, not in milliseconds. */
export function timeAxis(record: RunRecord, bins: Bins) {
  const { durationMs, warmupMs } = record.scenario;
  const [unit, msPerUnit] =
    durationMs <= 600_000
      ? (['s', 1000] as const)
      : durationMs <= 3 * 3_600_000
        ? (['min', 60_000] as const)
        : (['h', 3_600_000] as const);
  return {
    unit,
    msPerUnit,
    end: durationMs / msPerUnit,
    warmup: warmupMs / msPerUnit,
    ...binStarts(bins, record.buckets.widthMs, msPerUnit),
    merged: bins.merged,
  };
}

function operationSeries(operation: RunRecord['operations'][number], bins: Bins, widthMs: number) {
  const { series } = operation;
  const perSecond = (values: readonly number[]): number[] =>
    roundSeries(fillGapsWithZero(meanPerBin(values, bins)).map((value) => (value * 1000) / widthMs));
  return {
    requests: perSecond(series.requests),
    failed: perSecond(series.failed.map((value, i) => value + (series.unknown[i] ?? 0))),
    p50: roundSeries(meanPerBin(series.p50Ms, bins)),
    p99: roundSeries(maxPerBin(series.p99Ms, bins)),
  };
}

function faultBands(record: RunRecord, time: TimeAxis) {
  return record.faults
    .map(({ kind, targets, line, startMs, endMs }) => {
      const named =
        `${kind} ${targets.slice(0, 2).join(', ')}${targets.length > 2 ? ` and ${targets.length - 2} more` : ''}`.trim();
      return {
        start: startMs / time.msPerUnit,
        end: (endMs ?? record.scenario.durationMs) / time.msPerUnit,
        label: line.length <= named.length ? line : named,
      };
    })
    .sort((a, b) => a.start - b.start || a.end - b.end);
}

/** Each latency quantile by operation, in ms: its mean over the seeds, its minimum and its maximum. */
function latencyQuantiles(records: readonly RunRecord[]) {
  const operations = [...new Set(records.flatMap((record) => record.operations.map(({ op }) => op)))];
  return recordOf(operations, (op) => {
    const lists = records.flatMap((record) =>
      record.operations
        .filter((operation) => operation.op === op && operation.latency.count > 0)
        .map(({ latency }) => new Map(latency.percentiles)),
    );
    // A quantile that only some seeds have enough samples for would be a mean of the busiest seeds.
    const shared = [...(lists[0]?.keys() ?? [])].filter((q) => lists.every((list) => list.has(q)));
    return shared.map((q) => {
      const values = lists.map((list) => list.get(q) ?? 0);
      return [
        q,
        roundToFourDigits(meanOf(values) ?? 0),
        roundToFourDigits(Math.min(...values)),
        roundToFourDigits(Math.max(...values)),
      ] as const;
    });
  });
}

/**
 * The mean of each imbalance metric after warm-up. Null if most buckets have too few requests for a value, because the
 * remaining buckets would not represent the run.
 */
function meanImbalance({ imbalance, scenario, buckets }: RunRecord) {
  return recordOf(IMBALANCE_METRICS, (metric) => {
    const values = imbalance[metric].filter((_, i) => i * buckets.widthMs >= scenario.warmupMs);
    return 2 * values.filter((value) => value === null).length > values.length ? null : meanOf(values);
  });
}

function roundToFourDigits(value: number): number {
  return Number(value.toPrecision(4));
}

/** Ratios to the baseline, for the headline figures in which some variant differs significantly from the baseline. */
function differenceRows({ rows }: Scorecard) {
  return rows
    .filter(({ headline, cells }) => headline !== null && cells.some(({ judgement }) => judgement !== 'unsure'))
    .flatMap(({ label, cells }) =>
      cells.flatMap(({ variant, difference, judgement }) => {
        const { value = 0, low = null, high = null } = difference?.relative ?? {};
        if (low === null || high === null || difference?.atLeast) return [];
        return { figure: label, variant, ratio: 1 + value, low: 1 + low, high: 1 + high, judgement };
      }),
    );
}
