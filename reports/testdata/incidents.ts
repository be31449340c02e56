import { binOf, emptyBins, packBins, type RunRecord } from '../../sim/record/schema.ts';
import { comparing } from './comparing.ts';

/** What one made-up trial suffers in the second after its fault, and its figures of the whole run. */
export interface Suffering {
  readonly slow?: number;
  /** How long the slow requests take. */
  readonly slowMs?: number;
  readonly lost?: number;
  readonly outageMs?: number;
  /** Slow requests in every second, with or without the fault. */
  readonly alwaysSlow?: number;
  readonly perS?: number;
  readonly getP99Ms?: number;
  readonly figures?: Readonly<Record<string, number>>;
  readonly settings?: Readonly<Record<string, string>>;
}

type Options = Parameters<typeof comparing>[1] & { readonly seeds?: number; readonly seconds?: number };

const FAULT_S = 3;

/** A comparison with a fault at 3 s. Good gets take 10 ms and slow ones 1 s. A variant may suffer by its seed. */
export function incident(
  variants: Readonly<Record<string, Suffering | ((seed: number) => Suffering)>>,
  { seeds = 5, seconds = 6, ...scenario }: Options = {},
) {
  const blank = Object.fromEntries(Object.keys(variants).map((name) => [name, new Array<number>(seeds).fill(0)]));
  const { comparison, records } = comparing(
    { getP99Ms: blank },
    { ...scenario, warmupMs: 0, durationMs: 1_000 * seconds },
  );
  return {
    comparison,
    records: records.map((record) => {
      const own = variants[record.variant.name] ?? {};
      return suffer(record, typeof own === 'function' ? own(record.seed) : own, seconds);
    }),
  };
}

function suffer(record: RunRecord, suffering: Suffering, seconds: number): RunRecord {
  const { slow = 0, lost = 0, outageMs = 0, alwaysSlow = 0, perS = 10_000, getP99Ms = 10, settings = {} } = suffering;
  const { slowAboveMs } = record.scenario;
  const tally = (length: number, isDuringFault: boolean) => {
    const harmed = { slow: length * alwaysSlow + (isDuringFault ? slow : 0), lost: isDuringFault ? lost : 0 };
    const bins = emptyBins()
      .with(binOf(10), length * perS - harmed.slow - harmed.lost)
      .with(binOf(suffering.slowMs ?? 1_000), harmed.slow);
    return { lost: harmed.lost, slow: slowAboveMs === undefined ? 0 : harmed.slow, latencies: packBins(bins) };
  };
  const buckets = Array.from({ length: seconds }, (_, second) => tally(1, second === FAULT_S));
  const series = {
    lost: buckets.map((bucket) => bucket.lost),
    slow: buckets.map((bucket) => bucket.slow),
    latencies: buckets.map((bucket) => bucket.latencies),
  };
  const group = {
    load: '',
    op: 'get',
    slowAboveMs,
    before: tally(FAULT_S, false),
    after: tally(seconds - FAULT_S, true),
    series,
  };
  const others = Object.entries(suffering.figures ?? {}).map(([label, value]) => {
    const isShare = label.endsWith('availability');
    return [label, { label, unit: isShare ? 'fraction' : 'count', better: isShare ? 'higher' : 'lower', value }];
  });
  return {
    ...record,
    variant: { ...record.variant, settings },
    operations: [],
    harmed: [
      { figure: 'availability', requests: lost, causes: [] },
      { figure: 'getP99Ms', requests: slow + seconds * alwaysSlow, causes: [] },
    ].filter(({ requests }) => requests > 0),
    buckets: { widthMs: 1_000, count: seconds },
    sent: { disturbedAtMs: 1_000 * FAULT_S, isClosedLoop: false, groups: [group], unanswered: buckets.map(() => 0) },
    ...(outageMs > 0 && { outage: { fromMs: 1_000 * FAULT_S, toMs: 1_000 * FAULT_S + outageMs, ok: 0 } }),
    figures: {
      goodputPerS: { label: 'Goodput', unit: 'per-second', better: 'higher', value: perS - lost / seconds },
      availability: { label: 'Availability', unit: 'fraction', better: 'higher', value: 1 - lost / (perS * seconds) },
      // Differences that are the same on every seed would leave a t test nothing to go by.
      getP99Ms: { label: 'Get, p99', unit: 'ms', better: 'lower', value: getP99Ms + record.seed / 100 },
      outageMs: { label: 'Longest outage', unit: 'ms', better: 'lower', value: outageMs },
      ...Object.fromEntries(others),
    },
  };
}
