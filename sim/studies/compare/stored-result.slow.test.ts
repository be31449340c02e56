import { copyFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { answerComparison } from '../../../reports/compare/answer.ts';
import { syntheticComparison } from '../../../reports/testdata/synthetic.ts';
import { ScratchFolder } from '../../base/files.ts';
import { writeComparison } from '../../record/comparison-file.ts';
import * as pages from './cached-page.ts';
import { writeReports } from './run.ts';
import { readStoredResult } from './stored-result.ts';

let out: ScratchFolder;
beforeAll(() => {
  out = new ScratchFolder('results');
  vi.spyOn(pages, 'renderReportCached').mockResolvedValue('<title>tiny · evenkeel</title>');
});
afterAll(() => {
  out.remove();
  vi.restoreAllMocks();
});

const base = syntheticComparison({});

/** Publishes a run with replays, all of whose trials have this fingerprint. */
async function publish(name: string, fingerprint: string) {
  const trials = base.comparison.trials.map((trial) => ({ ...trial, fingerprint }));
  const [{ variant = '', seed = 0, file = '' } = {}] = trials;
  const causes = { variant, seed, entries: [], findings: [] };
  const comparison = { ...base.comparison, trials, causes };
  const records = base.records.map((record) => ({ ...record, fingerprint }));
  const folder = join(out.path, name);
  await writeReports(out.path, { folder, comparison, records, complete: true }, { out: '.' });
  return { folder, comparison, replayed: join(folder, file) };
}

async function open(folder: string) {
  const { isVoid, comparison, notices } = answerComparison(await readStoredResult(folder));
  const kinds = notices.map(({ kind }) => kind).filter((kind) => kind.startsWith('foreign'));
  return { isVoid, hasReplays: comparison.causes !== undefined, kinds };
}

it('publishes replays with their own records, over those of another command', async () => {
  await publish('shared', 'other');
  const { folder } = await publish('shared', 'own');
  expect(await open(folder)).toEqual({ isVoid: false, hasReplays: true, kinds: [] });
  expect((await readStoredResult(folder)).records[0]?.fingerprint).toBe('own');
});

it('opens a folder with a record of another run, but gives no answer', async () => {
  const own = await publish('own', 'own');
  const leaders = async () => answerComparison(await readStoredResult(own.folder)).decision.front?.leaders ?? [];
  expect(await leaders()).not.toEqual([]);
  await copyFile((await publish('other', 'other')).replayed, own.replayed);
  expect(await leaders()).toEqual([]);
  expect(await open(own.folder)).toEqual({
    isVoid: true,
    hasReplays: false,
    kinds: ['foreign-records', 'foreign-replays'],
  });
});

it('answers without the replays of another run', async () => {
  const { folder, comparison } = await publish('own', 'own');
  await writeComparison(folder, { ...comparison, causes: { ...comparison.causes, seed: 99 } });
  expect(await open(folder)).toEqual({ isVoid: false, hasReplays: false, kinds: ['foreign-replays'] });
});

it('links a report to the index, unless a page of the user’s own stands in its place', async () => {
  const linkOf = async (name: string) => {
    await publish(name, 'a');
    return vi.mocked(pages.renderReportCached).mock.lastCall?.[0].index;
  };
  expect(await linkOf('listed')).toBe('../index.html');
  await writeFile(join(out.path, 'index.html'), '<p>mine</p>');
  expect(await linkOf('unlisted')).toBeUndefined();
});
