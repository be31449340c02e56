import { readdir, readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { FUZZ_FINDINGS_DIR, findScenarioFile, scenarioNames } from '../experiment/scenario/file/find.ts';
import { folderForFile } from '../testdata/folders.ts';
import { smallScenario } from '../testdata/trials.ts';
import type { FuzzTrial } from './fuzz-trial.ts';
import { drawTrial } from './fuzz-trial.ts';
import { judgeTrial, type TrialVerdict } from './judge.ts';
import { shrinkTrial } from './reductions.ts';
import { replayCommand, writeScenario } from './scenario-file.ts';
import { Tallies } from './search.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const folder = folderForFile();

describe('a trial of the search', () => {
  it('gives the same verdict each time', async () => {
    const trial = smallTrial();
    const first = await judgeTrial(ROOT, trial);
    const second = await judgeTrial(ROOT, trial);
    expect(first.failures).toEqual([]);
    expect(first.fingerprint).not.toBe('');
    expect(first.faults).toEqual({ crash: 1 });
    expect(second).toEqual(first);
    expect(first.requests).toBeGreaterThan(100);
  });

  it('that can not be run is a user error, not a failure of the store', async () => {
    const trial = drawTrial(3);
    const wrong = { ...trial, input: { ...trial.input, cluster: { ...trial.input.cluster, writeQuorum: 99 } } };
    await expect(judgeTrial(ROOT, wrong)).rejects.toThrow(/writeQuorum: found 99/);
  });
});

describe('a failing trial', () => {
  it('is shrunk to the one fault that makes it fail', async () => {
    const trial = manyFaults();
    const reported = { check: 'I1', kind: 'correctness' as const, detail: 'made up' };
    const judge = async ({ input }: FuzzTrial): Promise<TrialVerdict> =>
      verdict(
        (input.faults ?? []).some(({ kind, duration }) => kind === 'pause' && Number(duration) > 40) ? [reported] : [],
      );
    const { value, minimal, runs } = await shrinkTrial(trial, reported, judge, { budget: 2_000 });
    expect(minimal).toBe(true);
    expect(runs).toBeLessThan(500);
    const { faults, cluster, traffic } = value.input;
    expect(faults).toHaveLength(1);
    expect(faults?.[0]).toMatchObject({ kind: 'pause', duration: 41 });
    expect(cluster.settings).toEqual({});
    expect(cluster.gateways).toEqual({ count: 1 });
    expect('rate' in traffic && traffic.rate).toBe(1);
  });

  it('is not confused with one that fails differently', async () => {
    const reported = { check: 'I1', kind: 'correctness' as const, detail: '' };
    const judge = async () => verdict([{ ...reported, check: 'I8' }]);
    expect((await shrinkTrial(manyFaults(), reported, judge, { budget: 50 })).value).toEqual(manyFaults());
  });

  it('is saved with its failure and its replay command', async () => {
    const root = join(folder, 'project');
    const trial = drawTrial(3);
    const failures = [{ check: 'I1', kind: 'correctness' as const, detail: 'a\nb' }];
    const file = await writeScenario(root, join(root, 'elsewhere'), trial, failures);
    expect(await readdir(join(root, 'elsewhere'))).toEqual(['fuzz-3.yaml']);
    const text = await readFile(file, 'utf8');
    expect(text).toMatch(/^# I1: a b\n# npm run scenario -- elsewhere\/fuzz-3\.yaml --seed 3\n/);
  });

  it('is found by its name where the search writes by default', async () => {
    const root = join(folder, 'project');
    const trial = drawTrial(3);
    const file = await writeScenario(root, join(root, FUZZ_FINDINGS_DIR), trial, []);
    expect(replayCommand(root, file, trial)).toBe('npm run scenario -- fuzz-3 --seed 3');
    expect(await findScenarioFile(root, 'fuzz-3')).toBe(file);
    expect(await scenarioNames(root)).toEqual(await scenarioNames('.'));
  });
});

describe('tallies', () => {
  it('count trials, faults and checks', () => {
    const tallies = new Tallies();
    tallies.add({ ...verdict([]), requests: 3, faults: { pause: 2 }, checks: { I1: 'held', I2: 'not-judged' } });
    tallies.add(verdict([{ check: 'exception', kind: 'correctness', detail: '' }]));
    expect(tallies).toMatchObject({ trials: 2, failed: 1, requests: 3 });
    expect([...tallies.faults]).toEqual([['pause', 2]]);
    expect([...tallies.judged]).toEqual([
      ['I1', 1],
      ['I2', 0],
    ]);
    expect([...tallies.violated]).toEqual([['exception', 1]]);
  });
});

function verdict(failures: TrialVerdict['failures']): TrialVerdict {
  return { failures, requests: 0, faults: {}, checks: {}, fingerprint: '' };
}

/** A fixed trial, independent of the draws. */
function smallTrial(): FuzzTrial {
  const faults = [{ kind: 'crash', target: 'data-1', at: 500, duration: 300 }];
  return { seed: 3, mode: 'all', input: smallScenario({ duration: '2s', variants: { all: {} }, faults }) };
}

function manyFaults(): FuzzTrial {
  const trial = drawTrial(3);
  const faults = Array.from({ length: 9 }, (_, i) => ({
    kind: i === 4 ? 'pause' : 'slow-cpu',
    target: ['data-1', 'data-2'],
    at: 500 * (i + 1),
    duration: 300,
    ...(i === 4 ? {} : { factor: 3 }),
  }));
  return { ...trial, mode: 'all', input: { ...trial.input, variants: { all: {} }, faults } };
}
