import { isAbsolute, relative, resolve } from 'node:path';
import { balancers } from '../../algorithms/balancers/registry.ts';
import { placements } from '../../algorithms/placements/registry.ts';
import { acceptingUnequalWeights } from '../../algorithms/placements/shared/equal-weights.ts';
import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
import { isPluginPath } from '../../experiment/custom/load-plugins.ts';
import { importPlugin } from '../../experiment/custom/plugin-file.ts';
import { parseOneAlgorithm } from '../../experiment/scenario/file/algorithm-list.ts';
import { type Family, families, type ScenarioInput } from '../../experiment/schema/scenario-schema.ts';
import type { Pair } from './duel.ts';
import { familyOfFile } from './family-of-file.ts';

/** One side of a duel. `name` is that of a shipped algorithm, or the full path of a file. */
export type Contestant = ReturnType<typeof parseOneAlgorithm>;

const SHIPPED = { balancer: balancers, placement: placements, rebalancer: rebalancers };

/**
 * Guesses the algorithm family of the contestants: that of a custom file, or else the family that ships most of the
 * names.
 */
export async function familyOf(root: string, words: readonly string[]): Promise<Family> {
  const names = words.map((word) => /"name"\s*:\s*"([^"]*)"/.exec(word)?.[1] ?? word);
  for (const name of names.filter(isPluginPath)) {
    const family = await familyOfFile(resolve(root, name));
    if (family !== undefined) return family;
  }
  const known = (family: Family) => names.filter((name) => SHIPPED[family].has(name)).length;
  return families.reduce((best, family) => (known(family) > known(best) ? family : best));
}

/**
 * Resolves the two contestants. Each is written like an item of `--balancers`.
 *
 * @throws UserError for an unknown name, or a file that holds no algorithm.
 */
export async function contestantsOf(root: string, family: Family, words: Pair<string>): Promise<Pair<Contestant>> {
  const one = await contestantOf(root, family, words[0]);
  const other = await contestantOf(root, family, words[1]);
  return [one, slugOf(one) === slugOf(other) ? { ...other, variant: `${other.variant}-2` } : other];
}

async function contestantOf(root: string, family: Family, word: string): Promise<Contestant> {
  const choice = parseOneAlgorithm(family, word, root);
  if (isPluginPath(choice.name)) await importPlugin(family, choice.name, word, family);
  // The search draws unequal weights, so placements that would refuse them are set to ignore them.
  const schema = family === 'placement' ? placements.get(choice.name)?.options : undefined;
  const options = acceptingUnequalWeights(schema, { ...choice.options });
  return { ...choice, ...('unequalWeights' in options && { options }) };
}

/** A contestant's name in a form that is safe for scenario and file names. */
export function slugOf({ variant }: Contestant): string {
  return (variant.toLowerCase().match(/[a-z0-9]+/g) ?? ['custom']).join('-').slice(0, 80);
}

/**
 * The two contestants as a scenario's variants.
 *
 * @param folder - The folder of a saved scenario. Paths are made relative to it, so that it works in another checkout.
 */
export function variantsOf(family: Family, pair: Pair<Contestant>, folder?: string): ScenarioInput['variants'] {
  return Object.fromEntries(
    pair.map(({ variant, name: given, options }) => {
      const name = folder !== undefined && isAbsolute(given) ? relative(folder, given) : given;
      return [variant, { [family]: options === undefined ? name : { name, options } }];
    }),
  );
}
