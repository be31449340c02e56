import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { UserError } from '../base/errors.ts';
import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { HOME } from '../installation.ts';
import type { FuzzTrial, TrialKey } from './fuzz-trial.ts';

const FOLDER = join(HOME, 'sim/fuzz/failed-trials');

/**
 * The trials that once failed. They are stored as scenarios, because a seed draws another trial as soon as there is one
 * more algorithm, setting or fault to draw from.
 */
export function readFailedTrials(): readonly TrialKey[] {
  const names = readdirSync(FOLDER).filter((name) => name.endsWith('.yaml'));
  return names.sort().map((name) => {
    const file = join(FOLDER, name);
    const trial = readTrial(file);
    return { seed: trial.seed, stored: { file, trial } };
  });
}

/**
 * Reads a scenario file as the search writes it: its name ends with the seed, and a variant `all` marks that mode.
 * The rest is validated when the trial is played.
 *
 * @throws UserError if the name has no seed.
 */
export function readTrial(file: string): FuzzTrial {
  const input: ScenarioInput = parse(readFileSync(file, 'utf8')) ?? {};
  const seed = /-(\d+)$/.exec(input.name)?.[1];
  if (seed === undefined)
    throw new UserError(`${file}: name: found '${input.name}'; accepted: one that ends with the seed, such as fuzz-77`);
  return { seed: Number(seed), mode: 'all' in (input.variants ?? {}) ? 'all' : 'safety', input };
}
