import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { propertiesOf } from '../../../base/collections.ts';
import { longRunSchema, recordSchema } from '../../../record/schema.ts';
import { withFolder } from '../../../testdata/folders.ts';
import { overrides } from '../../scenario/file/override.ts';
import { withTimeUnits } from '../../scenario/file/plain-times.ts';
import { loadScenario, resolveVariant } from '../../scenario/load.ts';
import { runTrial, trafficOf } from '../../trial.ts';
import type { Trial } from '../../trial-input.ts';
import { LongRun } from '../long-run.ts';
import { longRunInput } from '../long-trial.ts';
import { longRunFigures } from '../results/figures.ts';
import { buildLongRunRecord } from '../results/summary.ts';

export const TB = 1e12;
export const HOUR_MS = 3_600_000;
/** The default rate limit of one transfer, in bytes per second. */
export const RATE = 32 * 1024 * 1024;

/** A scenario of this folder or of the catalogue, with settings by path. */
export async function trialOf(name: string, settings: object = {}, variant?: string, seed = 1): Promise<Trial> {
  const root = import.meta.dirname;
  const sets = overrides('--set', propertiesOf(withTimeUnits(settings)));
  const loaded = await loadScenario(root, name.endsWith('.yaml') ? resolve(root, name) : name, sets);
  const { baseline, variants } = loaded.scenario;
  const [first = ''] = Object.keys(variants);
  return { root, variant: resolveVariant(loaded, variant ?? baseline ?? first), seed, command: '' };
}

/** Plays a long run without its windows, and returns its summary and figures. */
export async function longRun(...choice: Parameters<typeof trialOf>) {
  const trial = await trialOf(...choice);
  const input = longRunInput(trial, await trafficOf(trial.root, trial.variant, trial.seed));
  const run = new LongRun(input).play();
  const summary = longRunSchema.parse(buildLongRunRecord(run, input));
  const held = (id: string) =>
    input.start.owners.filter((ids) => ids.includes(id)).length * input.start.sizes.meanBytes;
  return { run, held, ...summary, ...longRunFigures(run, summary) };
}

/** Passes a scenario, written as a user would write it, to a function that takes the name of its file. */
export async function withScenarioFile<T>(scenario: object, use: (file: string) => Promise<T>): Promise<T> {
  return withFolder((folder) => {
    const file = join(folder, 'written.yaml');
    writeFileSync(file, JSON.stringify(withTimeUnits(scenario)));
    return use(file);
  });
}

export function playScenario(scenario: object, variant?: string, seed = 1) {
  return withScenarioFile(scenario, async (file) =>
    recordSchema.parse(await runTrial(await trialOf(file, {}, variant, seed))),
  );
}
