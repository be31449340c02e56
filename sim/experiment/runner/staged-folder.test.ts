import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { writeTables } from '../../../reports/export/tables.ts';
import * as files from '../../base/files.ts';
import { RECORD_VERSION } from '../../record/schema.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { StagedFolder } from './staged-folder.ts';

let out = '';
beforeEach(() => {
  out = folderForTest();
});
afterEach(() => {
  vi.restoreAllMocks();
});

const PAGE = '<title>tiny · evenkeel</title>';
const write = (file: string, text: string) => files.writeAtomically(join(out, file), text, { sync: false });
const listed = (folder = 'tiny') => fs.readdirSync(join(out, folder), { recursive: true, encoding: 'utf8' }).sort();
const recordOf = (run: string) => `{"version":1,"scenario":{"name":"${run}"}}`;

async function publish(run: string, variants: string[]) {
  const trials = variants.map((variant) => ({ variant, seed: 1, file: `${variant}-seed-1.json`, fingerprint: run }));
  const staged = await StagedFolder.claim(
    out,
    'tiny',
    trials.map(({ file }) => file),
  );
  for (const { file } of trials) fs.writeFileSync(join(staged.path, file), recordOf(run));
  return staged.publish({
    version: RECORD_VERSION,
    scenario: 'tiny',
    digest: run,
    command: '',
    variants,
    baseline: 'a',
    own: [],
    seeds: [1],
    trials,
    warnings: [],
    failures: [],
    environment: { evenkeel: '0', node: '0', revision: null },
  });
}

it('replaces an earlier result with its pages and tables, and keeps every other file', async () => {
  await write('tiny/tiny.yaml', 'name: tiny');
  await publish('first', ['a', 'b']);
  for (const page of ['report.html', 'gate.html']) await write(`tiny/${page}`, PAGE);
  for (const format of ['csv', 'json'] as const) await writeTables([], join(out, 'tiny/export'), format);
  await write('tiny/export/mine.csv', 'variant,seed,mine');
  await write('tiny/kept-seed-1.json', recordOf('copied'));
  await publish('second', ['a']);
  expect(listed()).toEqual([
    'a-seed-1.json',
    'comparison.json',
    'export',
    'export/mine.csv',
    'kept-seed-1.json',
    'tiny.yaml',
  ]);
  expect(fs.readdirSync(out)).toEqual(['tiny']);
});

it.each(['tiny', 'tiny/report.html', 'tiny/comparison.json', 'tiny/a-seed-1.json', 'tiny/report.html/notes'])(
  "refuses before any trial if the user's %s is in the way",
  async (file) => {
    await write(file, '{ "mine": true }');
    await expect(StagedFolder.claim(out, 'tiny', ['a-seed-1.json'])).rejects.toThrow(/in the way|can't be written/);
    expect(fs.readFileSync(join(out, file), 'utf8')).toBe('{ "mine": true }');
    expect(fs.readdirSync(out)).toEqual(['tiny']);
  },
);

it('removes the parents that it made only while they are empty', async () => {
  const staged = await StagedFolder.claim(join(out, 'reports/out'), 'tiny');
  await write('reports/baseline/other.json', '{}');
  staged.drop();
  expect(listed('reports')).toEqual(['baseline', 'baseline/other.json']);
});

it('leaves no mixture of two results wherever it is killed, and the next command clears up', async () => {
  const { moveGeneratedFile, removeGeneratedFile } = files;
  for (let steps = 0, isKilled = true; isKilled; steps++) {
    await publish('old', ['a', 'b']);
    await write('tiny/report.html', PAGE);
    let left = steps;
    const dying =
      <Args extends unknown[]>(step: (...args: Args) => void) =>
      (...args: Args) => {
        if (left-- === 0) throw new Error('killed');
        return step(...args);
      };
    vi.spyOn(files, 'moveGeneratedFile').mockImplementation(dying(moveGeneratedFile));
    vi.spyOn(files, 'removeGeneratedFile').mockImplementation(dying(removeGeneratedFile));
    isKilled = await publish('new', ['a', 'c']).then(
      () => false,
      () => true,
    );
    vi.restoreAllMocks();
    const records = listed().filter((file) => file.includes('-seed-'));
    const runs = new Set(records.map((file) => fs.readFileSync(join(out, 'tiny', file), 'utf8')));
    expect(runs.size).toBeLessThan(2);
    if (listed().includes('comparison.json')) expect(records).toHaveLength(2);
    if (listed().includes('report.html')) expect([...runs]).toEqual([recordOf('old')]);
    await publish('next', ['d']);
    expect(listed()).toEqual(['comparison.json', 'd-seed-1.json']);
    expect(isKilled || steps > 8).toBe(true);
  }
});

it('waits while another command publishes into the folder', async () => {
  await publish('first', ['a']);
  const lock = new files.ScratchFolder('lock', join(out, 'tiny'));
  const stepsBack = vi.spyOn(Math, 'random');
  const second = publish('second', ['b']);
  await expect.poll(() => stepsBack).toHaveBeenCalled();
  expect(listed()).toContain('a-seed-1.json');
  lock.remove();
  await second;
  expect(listed()).toEqual(['b-seed-1.json', 'comparison.json']);
});

it('clears away the staging folder of a killed command, and none of a running one or of the user', async () => {
  const running = basename((await StagedFolder.claim(out, 'other')).path);
  const killed = running.replace(`-${process.pid}-`, `-${spawnSync('true').pid}-`);
  for (const folder of [killed, '.tiny-99999999']) await write(`${folder}/a-seed-1.json`, recordOf('left'));
  await publish('first', ['a']);
  expect(fs.readdirSync(out).sort()).toEqual([running, '.tiny-99999999', 'tiny']);
});
