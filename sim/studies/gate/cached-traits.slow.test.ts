import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { HOME } from '../../installation.ts';
import { folderForFile } from '../../testdata/folders.ts';
import { measureTraitsCached } from './cached-traits.ts';

const algorithm = (pick: string) => `import { z } from 'evenkeel';
import { offset } from './offset.mjs';
export default { name: 'mine', options: z.object({ at: z.number() }),
  create: (_, { at }) => ({ update() {}, pick: (eligible) => eligible.at(${pick}), onDone() {} }) };
`;
const scenario = (at: number) => `name: small
duration: 1s
cluster: { data: { count: 3 }, partitions: 8 }
traffic: { rate: 20 }
variants: { mine: { balancer: { name: ./mine.mjs, options: { at: ${at} } } } }
`;
const PROJECT = {
  'mine.mjs': algorithm('at + offset()'),
  'offset.mjs': 'export const offset = () => 0;',
  'small.yaml': scenario(0),
};

const folder = folderForFile();
let projects = 0;

/** Measures a project with these edits. Each project stands in another folder, since a process loads a module once. */
async function measure(
  edits: Readonly<Record<string, string>>,
  { cache = 'cache' as string | false, isOtherRevision = false, editsMeanwhile = {} } = {},
) {
  const root = join(folder, `project-${++projects}`);
  mkdirSync(join(root, 'node_modules'), { recursive: true });
  symlinkSync(HOME, join(root, 'node_modules/evenkeel'), 'junction');
  const write = (files: Readonly<Record<string, string>>) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text);
  };
  write({ ...PROJECT, ...edits });
  let isMeasured = false;
  const traits = await measureTraitsCached(
    { root, family: 'balancer', scenario: 'small.yaml', variant: 'mine' },
    {
      cache: cache === false ? undefined : join(folder, cache),
      isOtherRevision,
      interrupt: new AbortController().signal,
      onMeasure() {
        isMeasured = true;
        write(editsMeanwhile);
      },
    },
  );
  return { isMeasured, traits };
}

describe('the traits of an algorithm', () => {
  let first: Awaited<ReturnType<typeof measure>>;
  beforeAll(async () => {
    first = await measure({});
  });

  it('come from the cache after an edit of the README, also for another revision', async () => {
    expect(first.isMeasured).toBe(true);
    for (const isOtherRevision of [false, true])
      expect(await measure({ 'README.md': 'Hello' }, { isOtherRevision })).toStrictEqual({
        ...first,
        isMeasured: false,
      });
  });

  it('are the same without the cache', { tags: 'full' }, async () => {
    expect(await measure({}, { cache: false })).toStrictEqual(first);
  });

  it.each([
    ['the algorithm', { 'mine.mjs': algorithm('at + offset() - 1') }],
    ['a file that it imports', { 'offset.mjs': 'export const offset = () => -1;' }],
    ['its options', { 'small.yaml': scenario(-1) }],
  ])('are measured again after an edit of %s', async (_what, edits) => {
    const { isMeasured, traits } = await measure(edits);
    expect(isMeasured).toBe(true);
    expect(traits).not.toEqual(first.traits);
  });

  it.each([
    ['reads a variable while it picks', 'export const offset = () => (process.env.NO_SUCH_OFFSET ? -1 : 0);'],
    [
      'reads a file while it loads',
      "import fs from 'node:fs'; const at = fs.existsSync('no-such-file') ? -1 : 0; export const offset = () => at;",
    ],
    ['may read unobserved', "import 'node:child_process'; export const offset = () => 0;"],
    ['fails', "export const offset = () => { throw new RangeError('Array buffer allocation failed'); };"],
  ])('are measured each time if it %s', { tags: 'full' }, async (_what, code) => {
    await measure({ 'offset.mjs': code });
    expect((await measure({ 'offset.mjs': code })).isMeasured).toBe(true);
  });

  it.each([
    ['offset.mjs', 'export const offset = () => -1;'],
    ['small.yaml', scenario(-1)],
  ])('are not kept if %s is edited during the measurement', { tags: 'full' }, async (file, text) => {
    const cache = `cache-${file}`;
    await measure({}, { cache, editsMeanwhile: { [file]: text } });
    expect(await measure({}, { cache })).toStrictEqual(first);
  });

  it("are kept for another revision, but do not pass for today's", { tags: 'full' }, async () => {
    const cache = 'cache-of-revision';
    await measure({}, { cache, isOtherRevision: true });
    expect((await measure({}, { cache, isOtherRevision: true })).isMeasured).toBe(false);
    expect((await measure({}, { cache })).isMeasured).toBe(true);
  });
});
