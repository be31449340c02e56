import { median } from 'simple-statistics';
import { MOVE_CAUSES, type RunRecord } from '../../sim/record/schema.ts';
import { answeringRow } from '../compare/answer.ts';
import { rebalancing } from '../compare/rebalancing.ts';
import type { Scorecard } from '../compare/scorecard.ts';
import type { Trials } from '../compare/trials.ts';
import { clusterStates } from './cluster-states.ts';
import { eventsOf } from './events.ts';
import { heatRows } from './heat-rows.ts';
import type { Band, DifferenceRow, Gappy, OperationSeries, PageData, TimeAxis, VariantData } from './model.ts';
import { objectivesOf, shortOfAvailability } from './objectives.ts';
import { type Bins, binsFor, filled, keepMax, keepMean, keepMin, keepSum, rounded } from './thin.ts';
import { transferEnds, transfersOf } from './transfers.ts';

/** At most so many bins of time on the page, and so many points in one set of small multiples (what a brush can redraw at once). */
const MOST_BINS = 300;
const MOST_POINTS = 2160;
/** Cells of all heatmaps together: what keeps the file under a megabyte. */
const MOST_CELLS = 24_000;
/** Nodes × instants of all pictures of the cluster together. */
const MOST_INSTANTS = 60_000;
const MOST_EVENTS = 6_000;

/** Reduces the records of a comparison to what the charts draw. Time series are those of one seed, see {@link medianSeed}. */
export function pageData(trials: Trials, card: Scorecard): PageData {
  const seed = medianSeed(trials, card);
  const shown = trials.variants.flatMap((variant) => {
    const record = trials.at(variant, seed) ?? trials.of(variant).find((candidate) => candidate !== null);
    return record ? [record] : [];
  });
  const [first] = shown;
  if (first === undefined) throw new Error('records: found none to draw');
  const bins = binsFor(first.buckets.count, Math.min(MOST_BINS, Math.floor(MOST_POINTS / shown.length)));
  const time = timeAxis(first, bins);
  const roles = (['data', 'gateway', 'metadata'] as const).filter((role) =>
    first.nodes.some((node) => node.role === role),
  );
  const cells = Math.floor(MOST_CELLS / shown.length);
  const [senders, receivers] = [transferEnds(shown, 'from'), transferEnds(shown, 'to')];
  const operations = first.operations.filter(({ requests }) => requests > 0).map(({ op }) => op);

  return {
    scenario: first.scenario.name,
    seed,
    seeds: trials.seeds.length,
    time,
    baseline: trials.variants.indexOf(trials.baseline),
    operations,
    roles,
    senders: senders.names,
    receivers: receivers.names,
    hotspotFactor: first.scenario.hotspot.factor,
    objectives: objectivesOf(card),
    differences: differenceRows(card),
    variants: shown.map(
      (record): VariantData => ({
        name: record.variant.name,
        timeouts: record.variant.timeouts,
        operations: Object.fromEntries(
          record.operations.map((operation) => [
            operation.op,
            operationSeries(operation, bins, record.buckets.widthMs),
          ]),
        ),
        shortOfAvailability: shortOfAvailability(record, bins, time),
        imbalance: {
          peakToMean: rounded(keepMax(record.imbalance.peakToMean, bins)),
          cov: rounded(keepMax(record.imbalance.cov, bins)),
          jain: rounded(keepMin(record.imbalance.jain, bins)),
          gini: rounded(keepMax(record.imbalance.gini, bins)),
          storedPeakToMean: rounded(keepMax(record.imbalance.storedPeakToMean, bins)),
          random: rounded(keepMean(record.imbalance.random, bins)),
        },
        meanImbalance: meanImbalance(record),
        durability: {
          'under-replicated': filled(keepMax(record.durability.underReplicated, bins)),
          unavailable: filled(keepMax(record.durability.unavailable, bins)),
          lost: filled(keepMax(record.durability.lost, bins)),
        },
        moved: Object.fromEntries(
          MOVE_CAUSES.flatMap((cause) =>
            record.ledger.movedBytes[cause] ? [[cause, keepSum(record.ledger.movedBytes[cause], bins)]] : [],
          ),
        ),
        transfers: transfersOf(record, senders, receivers),
        rebalancing: rebalancing(record),
        heat: Object.fromEntries(roles.map((role) => [role, heatRows(record, role, cells, time.msPerUnit)])),
        hotNodes: record.hotspots
          .filter(({ subject }) => subject === 'node')
          .map(({ id, startMs, endMs, peakFactor }) => ({
            id,
            start: startMs / time.msPerUnit,
            end: (endMs ?? record.scenario.durationMs) / time.msPerUnit,
            factor: peakFactor,
          })),
        bands: bands(record, time),
        cluster: clusterStates(record, Math.floor(MOST_INSTANTS / shown.length), shown.length, time.msPerUnit),
        followed: (record.requests?.entries ?? []).map(({ atMs, ...entry }) => ({
          ...entry,
          at: atMs / time.msPerUnit,
        })),
        events: eventsOf(record, Math.floor(MOST_EVENTS / shown.length)),
        quantiles: quantiles(trials.of(record.variant.name)),
      }),
    ),
  };
}

/**
 * The one seed whose time series the page shows, the same for all variants so that they saw the same traffic and faults:
 * that on which the variants stand closest to their own medians in the figure of the answer.
 */
export function medianSeed(trials: Trials, card: Scorecard): number {
  const key = answeringRow(card)?.figure ?? card.rows[0]?.figure ?? '';
  const complete = trials.seeds.filter((seed) => trials.variants.every((variant) => trials.at(variant, seed) !== null));
  const candidates = complete.length > 0 ? complete : trials.seeds;
  const distance = (seed: number): number =>
    trials.variants.reduce((sum, variant) => {
      const values = candidates.flatMap((s) => trials.at(variant, s)?.figures[key]?.value ?? []);
      const own = trials.at(variant, seed)?.figures[key]?.value;
      if (own === null || own === undefined) return sum + candidates.length;
      const middle = median(values);
      return own === middle ? sum : sum + Math.abs(own - middle) / (Math.abs(own) + Math.abs(middle));
    }, 0);
  const ranked = candidates
    .map((seed) => ({ seed, distance: distance(seed) }))
    .sort((a, b) => a.distance - b.distance || a.seed - b.seed);
  return ranked[0]?.seed ?? 0;
}

function timeAxis(record: RunRecord, bins: Bins): TimeAxis {
  const { durationMs, warmupMs } = record.scenario;
  const [unit, msPerUnit] =
    durationMs <= 600_000
      ? (['s', 1000] as const)
      : durationMs <= 3 * 3_600_000
        ? (['min', 60_000] as const)
        : (['h', 3_600_000] as const);
  const width = (record.buckets.widthMs * bins.merged) / msPerUnit;
  return {
    unit,
    msPerUnit,
    end: durationMs / msPerUnit,
    warmup: warmupMs / msPerUnit,
    starts: Array.from({ length: bins.count }, (_, i) => Number((i * width).toPrecision(8))),
    width,
    merged: bins.merged,
  };
}

function operationSeries(operation: RunRecord['operations'][number], bins: Bins, widthMs: number): OperationSeries {
  const { series } = operation;
  const perSecond = (values: readonly number[]): number[] =>
    rounded(filled(keepMean(values, bins)).map((value) => (value * 1000) / widthMs));
  return {
    requests: perSecond(series.requests),
    failed: perSecond(series.failed.map((value, i) => value + (series.unknown[i] ?? 0))),
    p50: rounded(keepMean(series.p50Ms, bins)),
    p99: rounded(keepMax(series.p99Ms, bins)),
  };
}

function bands(record: RunRecord, time: TimeAxis): Band[] {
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

function quantiles(records: readonly (RunRecord | null)[]): VariantData['quantiles'] {
  const present = records.filter((record) => record !== null);
  const operations = [...new Set(present.flatMap((record) => record.operations.map(({ op }) => op)))];
  return Object.fromEntries(
    operations.map((op) => {
      const lists = present.flatMap((record) =>
        record.operations
          .filter((operation) => operation.op === op && operation.latency.count > 0)
          .map(({ latency }) => new Map(latency.percentiles)),
      );
      // A quantile that only some seeds have enough samples for would be a mean of the busiest seeds.
      const shared = [...(lists[0]?.keys() ?? [])].filter((q) => lists.every((list) => list.has(q)));
      return [
        op,
        shared.map((q) => {
          const values = lists.map((list) => list.get(q) ?? 0);
          const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
          return [q, short(mean), short(Math.min(...values)), short(Math.max(...values))] as const;
        }),
      ];
    }),
  );
}

function meanImbalance({ imbalance, scenario, buckets }: RunRecord): VariantData['meanImbalance'] {
  const mean = (series: Gappy): number | null => {
    const values = series.filter((value, i) => value !== null && i * buckets.widthMs >= scenario.warmupMs);
    return values.length === 0 ? null : values.reduce<number>((sum, value) => sum + (value ?? 0), 0) / values.length;
  };
  const { peakToMean, cov, jain, gini, storedPeakToMean } = imbalance;
  return {
    peakToMean: mean(peakToMean),
    cov: mean(cov),
    jain: mean(jain),
    gini: mean(gini),
    storedPeakToMean: mean(storedPeakToMean),
  };
}

function short(value: number): number {
  return Number(value.toPrecision(4));
}

function differenceRows(card: Scorecard): DifferenceRow[] {
  return (
    card.rows
      // What is the same under every variant takes room and shows nothing.
      .filter(({ headline, cells }) => headline !== null && new Set(cells.map(({ mean }) => mean)).size > 1)
      .flatMap((row) =>
        row.cells.flatMap(({ variant, difference, judgement }) => {
          const relative = difference?.relative;
          if (!relative || relative.low === null || relative.high === null) return [];
          return [
            {
              figure: row.label,
              variant,
              ratio: 1 + relative.value,
              low: 1 + relative.low,
              high: 1 + relative.high,
              judgement,
            },
          ];
        }),
      )
  );
}
