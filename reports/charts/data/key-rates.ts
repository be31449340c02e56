import { sumOf } from '../../../sim/base/collections.ts';
import { SECOND_MS } from '../../../sim/base/units.ts';
import type { KeyRangeHeatMap, RunRecord } from '../../../sim/record/schema.ts';
import { viewOf } from '../../run/view.ts';
import { roundSeries } from './bins.ts';

const MAX_HASHED_KEYS = 10;

/** The requests per second of each row of a key map. `edgesMs` has the edges of the columns. */
export interface KeyRates {
  readonly isOrdered: boolean;
  readonly edgesMs: readonly number[];
  readonly rows: readonly { readonly key: string; readonly perS: readonly number[] }[];
}

/** The key map of each run. Runs with hashed keys have one only if a key is hot in one of them. */
export function keyRatesOfRuns(records: readonly RunRecord[]): (KeyRates | null)[] {
  const isAnyHot = records.some(hasHotKey);
  return records.map((record) => {
    if (!viewOf(record).measured.isWhole) return null;
    if (record.keyMap?.rows.length) return ratesOfRanges(record.keyMap);
    return isAnyHot && record.heat?.length ? ratesOfBusiestKeys(record) : null;
  });
}

function hasHotKey({ hotspots }: RunRecord): boolean {
  return hotspots.some(({ subject, cause }) => subject === 'key' || cause?.kind === 'key');
}

export function ratesOfRanges({ rows, columnMs, durationMs }: KeyRangeHeatMap): KeyRates {
  const length = (rows[0]?.requests.length ?? 0) + 1;
  const edgesMs = Array.from({ length }, (_, column) => Math.min(durationMs, column * columnMs));
  return {
    isOrdered: true,
    edgesMs,
    rows: rows.map(({ prefix, requests }) => ({ key: prefix, perS: perSecond(requests, edgesMs) })),
  };
}

/** A row for each of the busiest keys, and one for all other keys. */
function ratesOfBusiestKeys({ heat = [] }: RunRecord): KeyRates {
  const total = (counts: readonly { readonly requests: number }[]) => sumOf(counts, ({ requests }) => requests);
  const listed = heat.map(({ nodes }) => nodes.flatMap(({ keys }) => keys));
  const busiest = [...Map.groupBy(listed.flat(), ({ key }) => key)]
    .sort(([, a], [, b]) => total(b) - total(a))
    .slice(0, MAX_HASHED_KEYS)
    .map(([key]) => key);
  const edgesMs = [...heat.map(({ startMs }) => startMs), heat.at(-1)?.endMs ?? 0];
  const countsOf = (keys: readonly string[]) => listed.map((own) => total(own.filter(({ key }) => keys.includes(key))));
  const others = countsOf(busiest).map((count, i) => total(heat[i]?.nodes ?? []) - count);
  const rows = [
    ...busiest.map((key) => ({ key, perS: perSecond(countsOf([key]), edgesMs) })),
    { key: 'all other keys', perS: perSecond(others, edgesMs) },
  ];
  return { isOrdered: false, edgesMs, rows };
}

function perSecond(counts: readonly number[], edgesMs: readonly number[]): number[] {
  return roundSeries(
    counts.map((count, i) => count && (SECOND_MS * count) / ((edgesMs[i + 1] ?? 0) - (edgesMs[i] ?? 0))),
  );
}
