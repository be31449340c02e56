import { UserError } from '../../base/errors.ts';
import { isPluginPath } from '../../experiment/custom/load-plugins.ts';
import { importPlugin } from '../../experiment/custom/plugin-file.ts';
import { parseAlgorithmList, parseOneAlgorithm } from '../../experiment/scenario/file/algorithm-list.ts';
import { type Family, families } from '../../experiment/schema/scenario-schema.ts';
import { familyOf } from '../duel/contestants.ts';
import type { Source } from './worker.ts';

/** The options `--balancers`, `--placements` and `--rebalancers`. */
export type AlgorithmLists = Readonly<Partial<Record<`${Family}s`, string>>>;

export interface TraitCandidate {
  readonly name: string;
  readonly isOwn: boolean;
  readonly source: Source;
}

/** The default rivals: one shipped algorithm of each kind that is in wide use. */
const DEFAULT_RIVALS: Readonly<Record<Family, string>> = {
  balancer: 'least-outstanding,power-of-two,peak-ewma,ring-hash',
  placement: 'ring,weighted-rendezvous,jump,crush',
  rebalancer: 'placement-target,threshold,greedy-exceptions,weighted-move',
};

/**
 * The algorithms to examine: the user's own, then those of a list such as `--balancers`, or else the default rivals.
 *
 * @throws UserError if no algorithm is named, or a name is unknown
 */
export async function candidatesOf(root: string, words: readonly string[], lists: AlgorithmLists) {
  const listed = families.find((family) => lists[`${family}s`] !== undefined);
  if (listed === undefined && words.length === 0)
    throw new UserError('traits: found no algorithm; accepted: a file or a name, or a list such as --balancers all');
  const family = listed ?? (await familyOf(root, words));
  const own = words.map((word) => parseOneAlgorithm(family, word, root));
  const all = [...own, ...parseAlgorithmList(family, lists[`${family}s`] ?? DEFAULT_RIVALS[family], root)];
  const candidates = new Map<string, TraitCandidate>();
  for (const choice of all) {
    const { variant, name, options } = choice;
    const source = { root, family, name, options };
    if ([...candidates.values()].some((other) => JSON.stringify(other.source) === JSON.stringify(source))) continue;
    if (isPluginPath(name)) await importPlugin(family, name, name, family);
    const label = candidates.has(variant) ? `${variant} (${candidates.size + 1})` : variant;
    candidates.set(label, { name: label, isOwn: own.includes(choice) || isPluginPath(name), source });
  }
  return { family, candidates: [...candidates.values()] };
}
