import { isAbsolute, relative } from 'node:path';
import { z } from 'zod';
import { balancers } from '../../algorithms/balancers/registry.ts';
import { placements } from '../../algorithms/placements/registry.ts';
import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
import { isPath } from '../../experiment/custom/load-parts.ts';
import { importPart } from '../../experiment/custom/part-file.ts';
import { type Family, families, type ScenarioInput } from '../../experiment/scenario.ts';
import { settingsOf } from '../../experiment/scenario-file/algorithm-list.ts';
import { UserError } from '../../experiment/user-error.ts';
import type { Pair } from './duel.ts';

const choiceSchema = z.object({ name: z.string(), options: z.record(z.string(), z.unknown()).optional() });
const variantsSchema = z.record(z.string(), z.record(z.string(), choiceSchema));

/** One side of a duel. `name` is that of a shipped algorithm, or the full path of a file. */
export interface Contestant extends z.infer<typeof choiceSchema> {
  readonly variant: string;
}

const SHIPPED = { balancer: balancers, placement: placements, rebalancer: rebalancers };

/** The first family that ships the most of these algorithms. A file does not say what it holds. */
export function familyOf(words: readonly string[]): Family {
  const names = words.map((word) => /"name"\s*:\s*"([^"]*)"/.exec(word)?.[1] ?? word);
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
  const [first, ...more] = Object.entries(listed(root, family, word));
  const choice = first?.[1][family];
  if (first === undefined || choice === undefined || more.length > 0)
    throw new UserError(`${family}: found '${word}'; accepted: one algorithm`);
  if (isPath(choice.name)) await importPart(family, choice.name, word, family);
  // Some placements refuse unequal weights, which the search draws.
  const options = { unequalWeights: 'ignore', ...choice.options };
  const isWeightless = family === 'placement' && placements.get(choice.name)?.options.safeParse(options).success;
  return { variant: first[0], ...choice, ...(isWeightless ? { options } : {}) };
}

function listed(root: string, family: Family, word: string): z.infer<typeof variantsSchema> {
  try {
    return variantsSchema.safeParse(settingsOf([`${family}s=${word}`], root)[0]?.value).data ?? {};
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(error.message.replace(`--${family}s`, family).replace('accepted: all, ', 'accepted: '));
  }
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
