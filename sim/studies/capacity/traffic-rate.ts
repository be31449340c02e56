import { UserError } from '../../base/errors.ts';
import { overrides } from '../../experiment/scenario/file/override.ts';
import type { ResolvedVariant } from '../../experiment/scenario/loaded-scenario.ts';
import type { Scenario } from '../../experiment/schema/scenario-schema.ts';
import { trafficOf } from '../../experiment/trial.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { ComparisonOptions } from '../compare/options.ts';

/** The request rate of a scenario's traffic, in requests a second. */
export interface TrafficRate {
  /** The rate that the scenario states, summed over its loads. */
  readonly statedRate: number;
  /** The mean over the run, which differs from the stated rate if phases multiply that. */
  readonly meanRate: number;
}

/** @throws UserError if the traffic has no rate that a search could vary */
export function trafficRateOf({ traffic }: Scenario, plan: TrafficPlan): TrafficRate {
  if (plan.isClosed)
    throw new UserError(
      'traffic: found a closed loop, whose rate follows from its answers; accepted: traffic with a rate',
    );
  const loads = Object.entries('loads' in traffic ? traffic.loads : {});
  const rateless = loads.find(([, load]) => load.rate === undefined);
  if (rateless !== undefined)
    throw new UserError(`traffic.loads.${rateless[0]}: found no rate; accepted: a rate for each load`);
  const expectedRate = plan.meanOpenPerS;
  const statedRate =
    'loads' in traffic ? loads.reduce((sum, [, load]) => sum + (load.rate ?? 0), 0) : (traffic.rate ?? expectedRate);
  return { statedRate, meanRate: Math.abs(expectedRate / statedRate - 1) < 0.01 ? statedRate : expectedRate };
}

/** The options that scale a scenario's traffic to a mean of `perS` requests a second, and keep its shape. */
export function optionsForMeanRate(
  { traffic }: Scenario,
  { statedRate, meanRate }: TrafficRate,
  perS: number,
): Pick<ComparisonOptions, 'set' | 'rate'> {
  const set = ratesIn(traffic, 'traffic')
    .filter(({ path }) => path !== 'traffic.rate')
    .flatMap(({ path, rate }) => overrides('study', { [path]: (rate * perS) / meanRate }));
  return 'loads' in traffic ? { set } : { set, rate: perS * (statedRate / meanRate) };
}

/** Lists every `rate` setting within a scenario's traffic, including those of its loads and phases. */
function ratesIn(value: unknown, path: string): readonly { readonly path: string; readonly rate: number }[] {
  if (typeof value === 'number') return path.endsWith('.rate') ? [{ path, rate: value }] : [];
  return typeof value === 'object'
    ? Object.entries(value ?? {}).flatMap(([key, each]) => ratesIn(each, `${path}.${key}`))
    : [];
}

/** The number of requests in the busiest second after the warm-up, as a mean over the seeds, less the margin. */
export async function peakRateOf(
  root: string,
  variant: ResolvedVariant,
  seeds: number,
  loadMargin: number,
): Promise<number> {
  let sum = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const kernel = new Kernel(`peak/${seed}`);
    const seconds = new Map<number, number>();
    for (const { source } of (await trafficOf(root, variant, seed)).loads((purpose) => kernel.stream(purpose)))
      for (let next = source.next(); next !== undefined; next = source.next()) {
        const second = Math.floor((next.atMs - variant.scenario.warmup) / 1_000);
        if (second >= 0) seconds.set(second, (seconds.get(second) ?? 0) + 1);
      }
    sum += Math.max(0, ...seconds.values());
  }
  return Number((sum / seeds / (1 + loadMargin)).toPrecision(3));
}
