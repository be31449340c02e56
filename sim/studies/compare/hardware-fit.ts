import { exp, ln } from '../../base/math.ts';
import { quoteForShell } from '../../base/shell.ts';
import { defaultDataMachine } from '../../experiment/cluster/machines.ts';
import type { Override } from '../../experiment/scenario/file/override.ts';
import { settingText } from '../../experiment/scenario/file/set-path.ts';
import type { ClusterSpec } from '../../experiment/schema/scenario-schema.ts';
import type { LogLatencyComparison } from '../../record/schema.ts';
import { meanOf, withMean } from '../../simulator/queueing/sampler.ts';
import { type ComparedLatency, largestLatencyError, MAX_LATENCY_RATIO } from './log-agreement-times.ts';

type HardwareFit = LogLatencyComparison['remedies'][number];

/** Reruns the simulation with one more `--set`, and compares its latencies with the log's. */
export type RerunWithSetting = (set: Override) => Promise<readonly ComparedLatency[]>;

/** A hardware setting on which latency depends linearly while queues are short. */
interface MachineSetting {
  readonly path: string;
  /** The setting's current value in the scenario, in a unit in which higher means slower. */
  readonly now: number;
  /** The range of values that current hardware has. */
  readonly least: number;
  readonly most: number;
  /** Formats a value as a scenario file writes it. */
  write(value: number): unknown;
}

/** The simulated latencies for one value of a setting, in the same order as the logged latencies. */
interface TriedValue {
  readonly value: number;
  readonly simulatedMs: readonly number[];
}

const MIB = 1024 * 1024;

/** Latencies match the log if the worst is off by at most 1.4 ×: half of {@link MAX_LATENCY_RATIO} on a log scale. */
const MAX_MATCHING_ERROR = ln(MAX_LATENCY_RATIO) / 2;

const MAX_TRIES = 4;

/** Steps of the logarithmic grid on which latencies are interpolated to find the best value. */
const GRID_STEPS = 200;

/** Two settings fit the log equally well if their errors differ by less than 10 %. */
const NEGLIGIBLE_ERROR = ln(1.1);

/**
 * Finds single hardware settings that bring the simulated latencies close to the logged ones: the best setting, and any
 * that fit about as well. Each was verified by a run. Empty if no single setting is enough.
 */
export async function fitHardware(
  cluster: ClusterSpec,
  times: readonly ComparedLatency[],
  attempt: RerunWithSetting,
): Promise<HardwareFit[]> {
  const found: HardwareFit[] = [];
  for (const setting of machineSettings(cluster)) {
    const fit = await tuneSetting(setting, times, attempt);
    if (fit !== undefined) found.push(fit);
  }
  const off = ({ simulatedMs }: HardwareFit) => largestLatencyError(times, simulatedMs);
  const least = Math.min(...found.map(off));
  return found.filter((each) => off(each) <= least + NEGLIGIBLE_ERROR).sort((one, other) => off(one) - off(other));
}

/** The settings that are tried: disk access time, network latency and disk bandwidth. */
function machineSettings({ data, network, zones, racksPerZone }: ClusterSpec): readonly MachineSetting[] {
  const { disk } = defaultDataMachine({ data });
  const distance = zones.length > 1 ? 'cross-zone' : racksPerZone > 1 ? 'zone' : 'rack';
  const latency = network.latency[distance];
  return [
    {
      path: 'cluster.data.disk.seek',
      now: meanOf(disk.seekMs),
      least: 0.05,
      most: 30,
      write: (ms) => `${roundToTwoDigits(ms)}ms`,
    },
    {
      path: `cluster.network.latency.${distance}`,
      now: meanOf(latency),
      least: 0.02,
      most: 2,
      write: (ms) => withMean(latency, roundToTwoDigits(ms)),
    },
    {
      path: 'cluster.data.disk.bandwidthPerS',
      now: MIB / disk.bandwidthBytesPerS,
      least: 1 / 8_000,
      most: 1 / 20,
      write: (sPerMiB) => `${roundToTwoDigits(1 / sPerMiB)}MiB/s`,
    },
  ];
}

function roundToTwoDigits(value: number): number {
  return Number(value.toPrecision(2));
}

async function tuneSetting(
  setting: MachineSetting,
  times: readonly ComparedLatency[],
  attempt: RerunWithSetting,
): Promise<HardwareFit | undefined> {
  const setOf = (value: number): Override => ({ path: setting.path, value: setting.write(value), origin: 'study' });
  const textOf = (value: number) => settingText(setOf(value));
  const off = ({ simulatedMs }: TriedValue) => largestLatencyError(times, simulatedMs);
  const isSlower = times.every(({ loggedMs, simulatedMs }) => loggedMs > simulatedMs);
  let last: TriedValue = { value: setting.now, simulatedMs: times.map(({ simulatedMs }) => simulatedMs) };
  let value = isSlower ? Math.min(setting.most, setting.now * 2) : Math.max(setting.least, setting.now / 2);
  let best = last;
  for (let tries = 0; tries < MAX_TRIES && textOf(value) !== textOf(last.value); tries++) {
    const found = await attempt(setOf(value));
    if (found.length < times.length) break;
    const next = { value, simulatedMs: found.map(({ simulatedMs }) => simulatedMs) };
    if (off(next) < off(best)) best = next;
    const wanted = interpolateBestValue(setting, times, last, next);
    // If only the slowest hardware would fit, the cause is elsewhere, such as slow client connections.
    if (off(next) < NEGLIGIBLE_ERROR || off(wanted) > MAX_MATCHING_ERROR || wanted.value >= setting.most) break;
    last = next;
    value = wanted.value;
  }
  if (best.value >= setting.most || off(best) > MAX_MATCHING_ERROR) return undefined;
  return { option: `--set ${quoteForShell(textOf(best.value))}`, simulatedMs: [...best.simulatedMs] };
}

/**
 * Finds the value of a setting that best matches the log, interpolating the latencies linearly between two tried
 * values.
 */
function interpolateBestValue(
  { least, most }: MachineSetting,
  times: readonly ComparedLatency[],
  one: TriedValue,
  other: TriedValue,
): TriedValue {
  const at = (value: number): TriedValue => {
    const share = (value - one.value) / (other.value - one.value);
    // Extrapolation must not make a latency zero or negative.
    const between = (ms: number, i: number) => Math.max(0.01, ms + share * ((other.simulatedMs[i] ?? ms) - ms));
    return { value, simulatedMs: one.simulatedMs.map(between) };
  };
  const steps = Array.from({ length: GRID_STEPS + 1 }, (_, i) => at(least * exp((i / GRID_STEPS) * ln(most / least))));
  return steps.reduce((best, each) =>
    largestLatencyError(times, each.simulatedMs) < largestLatencyError(times, best.simulatedMs) ? each : best,
  );
}
