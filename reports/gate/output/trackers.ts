import { mapValues } from '../../../sim/base/collections.ts';
import { formatNumber } from '../../answer/format.ts';
import { meanWithInterval } from '../../compare/statistics/paired.ts';
import { sampledFigures } from '../measurement.ts';
import type { SuiteRun } from '../suite.ts';

/** The gate's figures for services that track benchmarks over commits. */

type Runs = readonly Pick<SuiteRun, 'measurement' | 'policies'>[];

/**
 * The figures to export. Lower bounds are left out, because a tracker would take unfinished work for an improvement.
 */
function trackedFigures(runs: Runs) {
  return runs.flatMap(({ measurement, policies }) =>
    sampledFigures(measurement)
      .filter(({ atLeast }) => !atLeast)
      .map((each) => ({ ...each, better: policies[each.figure]?.better ?? each.better })),
  );
}

/** Bencher Metric Format: https://bencher.dev/docs/reference/bencher-metric-format */
export function bencherJson(runs: Runs, version: 0 | 1): string {
  const benchmarks: Record<string, object> = {};
  for (const { scenario, variant, figure, values } of trackedFigures(runs)) {
    const { value, low, high } = meanWithInterval(values);
    const name = `${scenario}/${variant}`;
    const metric = { value, lower_value: low ?? undefined, upper_value: high ?? undefined };
    benchmarks[name] = { ...benchmarks[name], [figure]: metric };
  }
  return JSON.stringify(version === 0 ? benchmarks : mapValues(benchmarks, (measures) => [{ measures }]), null, 2);
}

/** The input of the tool `customSmallerIsBetter`: https://github.com/benchmark-action/github-action-benchmark */
export function githubBenchmarkJson(runs: Runs): string {
  const entries = trackedFigures(runs).flatMap((tracked) => {
    const { figure, unit, values } = convertToSmallerIsBetter(tracked);
    const { value, high } = meanWithInterval(values);
    if (tracked.better === 'neither' || !Number.isFinite(value)) return [];
    const range = high === null ? undefined : `± ${formatNumber(high - value)}`;
    return { name: `${tracked.scenario}/${tracked.variant}: ${figure}`, unit, value, range };
  });
  return JSON.stringify(entries, null, 2);
}

/**
 * Inverts figures for which higher is better, because github-action-benchmark accepts only one direction for each file.
 */
function convertToSmallerIsBetter({ figure, unit, better, values }: ReturnType<typeof trackedFigures>[number]) {
  if (better !== 'higher') return { figure, unit, values };
  if (unit === 'fraction') return { figure: `1 - ${figure}`, unit, values: values.map((value) => 1 - value) };
  const inverse = unit === 'per-second' ? 's' : `1/${unit}`;
  return { figure: `1 / ${figure}`, unit: inverse, values: values.map((value) => 1 / value) };
}
