import { type AlgorithmRegistry, findAlgorithm } from '../algorithms/algorithm.ts';
import { balancers } from '../algorithms/balancers/registry.ts';
import { placements } from '../algorithms/placements/registry.ts';
import { rebalancers } from '../algorithms/rebalancers/registry.ts';
import { groupBy } from '../collections.ts';
import type { LoadedScenario, ResolvedVariant } from './load.ts';
import { type Family, families } from './scenario.ts';
import { quantityText } from './scenario-file/quantities.ts';
import { type Setting, valueAt } from './scenario-file/set-path.ts';
import { UserError } from './user-error.ts';

interface Loader {
  /** Loads the scenario as with one more `--set`, since the value may name a file that must be read. */
  load(setting: Setting): Promise<LoadedScenario>;
  /** Resolves a variant with settings that override its own. */
  resolve(loaded: LoadedScenario, name: string, overrides: readonly Setting[]): ResolvedVariant;
}

/** A variant of the scenario, resolved with each value of the sweep. */
interface Line {
  readonly name: string;
  readonly points: readonly ResolvedVariant[];
}

const SHIPPED: Readonly<Record<Family, AlgorithmRegistry<never, unknown>>> = {
  balancer: balancers,
  placement: placements,
  rebalancer: rebalancers,
};

/**
 * Replaces each variant of a scenario that has a `sweep` with one for each value, such as `ring partitions=16`.
 *
 * @throws UserError if a value is wrong or repeated, or the path changes no trial
 */
export async function withSweptVariants(base: LoadedScenario, loader: Loader): Promise<LoadedScenario> {
  const [swept] = Object.entries(base.scenario.sweep ?? {});
  if (swept === undefined) return base;
  const [path, given] = swept;
  const refusal = (problem: string) => new UserError(`${base.file}: sweep: ${problem}`);
  const values = given.map((value) => (typeof value === 'string' ? value : JSON.stringify(value)).replaceAll(',', ' '));
  const labels = values.map((text, i) => quantityText({ path, value: given[i] }) ?? text);
  const repeated = labels.find((label, i) => labels.indexOf(label) < i);
  if (repeated !== undefined) throw refusal(`found ${repeated} twice; accepted: distinct values`);
  if (['name', 'variants', ...families.map((family) => `${family}s`)].includes(path))
    throw refusal(`found '${path}'; accepted: a setting, such as cluster.partitions or cluster.balancer`);

  const family = families.find((each) => path.startsWith(`cluster.${each}.options.`));
  const settings = given.map((value) => ({ path, value }));
  const all = family ? overOption(base, family, settings, loader) : await overSetting(base, settings, loader);
  if (all.every(isFlat)) throw refusal(`found '${path}', whose values all give the same trials; accepted: a setting`);
  // Variants that differ only in the swept setting have become the same.
  const lines = [...groupBy(all, ({ points }) => points.map(identityOf).join()).values()].flatMap(([one]) => one ?? []);

  const setting = path.split('.').findLast((step) => !/^\d+$/.test(step)) ?? path;
  const nameOf = (line: Line, value: string) =>
    isFlat(line) ? `${line.name} (any ${setting})` : `${lines.length > 1 ? `${line.name} ` : ''}${setting}=${value}`;
  const named = lines.map((line) => ({ ...line, variants: values.map((value) => nameOf(line, value)) }));
  const variants = named.flatMap(({ name: line, points, variants }) =>
    points.map((point, i) => ({ line, resolved: { ...point, name: variants[i] ?? '' } })),
  );
  const { scenario } = base;
  return {
    ...base,
    scenario: {
      ...scenario,
      variants: Object.fromEntries(
        variants.map(({ line, resolved }) => [resolved.name, { set: {}, ...scenario.variants[line] }]),
      ),
      baseline: variants.find(({ line }) => line === scenario.baseline)?.resolved.name,
    },
    sweep: {
      axis: { path, setting, values, labels, lines: named.map(({ name, variants }) => ({ name, variants })) },
      variants: new Map(variants.map(({ resolved }) => [resolved.name, withoutPredictions(resolved)])),
    },
  };
}

async function overSetting(base: LoadedScenario, settings: readonly Setting[], loader: Loader): Promise<Line[]> {
  const steps: { loaded: LoadedScenario; overrides: Setting[] }[] = [];
  for (const setting of settings) {
    const loaded = await loader.load(setting);
    // Loading turns the path of an algorithm into its code, and dissolves settings such as `cluster.import`.
    const value = setting.path.startsWith('variants.') ? undefined : valueAt(loaded.raw, setting.path);
    steps.push({ loaded, overrides: value === undefined ? [] : [{ ...setting, value }] });
  }
  return Object.keys(base.scenario.variants).map((name) => ({
    name,
    points: steps.map(({ loaded, overrides }) => loader.resolve(loaded, name, overrides)),
  }));
}

/** An algorithm that lacks the option runs as it is. If all lack it, resolving them says which options they have. */
function overOption(base: LoadedScenario, family: Family, settings: readonly Setting[], loader: Loader): Line[] {
  const option = settings[0]?.path.split('.')[3] ?? '';
  const variants = Object.keys(base.scenario.variants).map((name) => loader.resolve(base, name, []));
  const lacksOption = ({ scenario }: ResolvedVariant) =>
    findAlgorithm(family, SHIPPED[family], scenario.cluster[family].name)
      .options.safeParse({ [option]: null })
      .error?.issues.some(({ code }) => code === 'unrecognized_keys');
  return variants.map((variant) => {
    const { name, scenario } = variant;
    const isSkipped = lacksOption(variant) && !variants.every(lacksOption);
    const algorithm = { path: `cluster.${family}`, value: scenario.cluster[family] };
    return {
      name,
      points: settings.map((each) => (isSkipped ? variant : loader.resolve(base, name, [algorithm, each]))),
    };
  });
}

function identityOf({ scenario, defect }: ResolvedVariant): string {
  return JSON.stringify([scenario, defect?.id]);
}

function isFlat({ points }: Line): boolean {
  return new Set(points.map(identityOf)).size === 1;
}

/** Predictions name the variants that the sweep replaces. */
function withoutPredictions({ scenario: { predictions, ...scenario }, ...variant }: ResolvedVariant): ResolvedVariant {
  return { ...variant, scenario };
}
