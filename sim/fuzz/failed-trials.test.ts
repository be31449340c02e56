import { expect, it } from 'vitest';
import { folderForFile } from '../testdata/folders.ts';
import { readFailedTrials, readTrial } from './failed-trials.ts';
import { drawTrial, resolveTrial } from './fuzz-trial.ts';
import { writeScenario } from './scenario-file.ts';

const folder = folderForFile();

it('stores the trials that once failed as scenarios that still load', () => {
  const stored = readFailedTrials().flatMap((key) => key.stored ?? []);
  expect(stored.length).toBeGreaterThan(30);
  for (const { file, trial } of stored) expect(() => resolveTrial(trial), file).not.toThrow();
});

it('reads the scenario, seed and mode of a trial that the search saved', async () => {
  const trials = [drawTrial(7, 'hung-leaders'), ...Array.from({ length: 20 }, (_, seed) => drawTrial(seed))];
  expect(new Set(trials.map(({ mode }) => mode)).size).toBe(2);
  for (const trial of trials) expect(readTrial(await writeScenario(folder, folder, trial, []))).toEqual(trial);
});

it('refuses a scenario whose name has no seed', async () => {
  const trial = drawTrial(1);
  const file = await writeScenario(folder, folder, { ...trial, input: { ...trial.input, name: 'renamed' } }, []);
  expect(() => readTrial(file)).toThrow(`${file}: name: found 'renamed'; accepted: one that ends with the seed`);
});
