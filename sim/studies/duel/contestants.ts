import { isAbsolute, relative, resolve } from 'node:path';
import { balancers } from '../../algorithms/balancers/registry.ts';
import { placements } from '../../algorithms/placements/registry.ts';
import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
import { isPath } from '../../experiment/custom/load-parts.ts';
import { importPart } from '../../experiment/custom/part-file.ts';
import { type Family, families, type ScenarioInput } from '../../experiment/scenario.ts';
import { oneAlgorithm } from '../../experiment/scenario-file/algorithm-list.ts';
import type { Pair } from './duel.ts';
import { familyOfFile } from './family-of-file.ts';

/** One side of a duel. `name` is that of a shipped algorithm, or the full path of a file. */
export type Contestant = ReturnType<typeof oneAlgorithm>;

const SHIPPED = { balancer: balancers, placement: placements, rebalancer: rebalancers };

/** The family of a custom algorithm among these; else the first that ships the most of them. */
export async function familyOf(root: string, words: readonly string[]): Promise<Family> {
  const names = words.map((word) => /"name"\s*:\s*"([^"]*)"/.exec(word)?.[1] ?? word);
  for (const name of names.filter(isPath)) {
    const family = await familyOfFile(resolve(root, name));
    if (family !== undefined) return family;
  }
  const known = (family: Family) => names.filter((name) => SHIPPED[family].has(name)).length;
  return families.reduce((best, family) => (known(family) > known(best) ? family : best));
}

/**
 * Two algorithms, each written as an item of `--balancers`.
 *
 * @throws UserError for an unknown name, or a file that holds no algorithm.
 */
export async function contestantsOf(root: string, family: Family, words: Pair<string>): Promise<Pair<Contestant>> {
  const one = await contestantOf(root, family, words[0]);
  const other = await contestantOf(root, family, words[1]);
  return [one, slugOf(one) === slugOf(other) ? { ...other, variant: `${other.variant}-2` } : other];
}

async function contestantOf(root: string, family: Family, word: string): Promise<Contestant> {
  const choice = oneAlgorithm(family, word, root);
  if (isPath(choice.name)) await importPart(family, choice.name, word, family);
  // Some placements refuse unequal weights, which the search draws.
  const options = { unequalWeights: 'ignore', ...choice.options };
  const isWeightless = family === 'placement' && placements.get(choice.name)?.options.safeParse(options).success;
  return { ...choice, ...(isWeightless ? { options } : {}) };
}

/** Fit for the name of a scenario or a file. */
export function slugOf({ variant }: Contestant): string {
  return (variant.toLowerCase().match(/[a-z0-9]+/g) ?? ['custom']).join('-').slice(0, 80);
}

/** @param folder - Of a scenario file that is kept: paths are relative to it, so that it works in another checkout. */
export function variantsOf(family: Family, pair: Pair<Contestant>, folder?: string): ScenarioInput['variants'] {
  return Object.fromEntries(
    pair.map(({ variant, name: given, options }) => {
      const name = folder !== undefined && isAbsolute(given) ? relative(folder, given) : given;
      return [variant, { [family]: options === undefined ? name : { name, options } }];
    }),
  );
}
