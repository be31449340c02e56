import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { withScratchFolder } from '../../../sim/base/files.ts';
import { readCachedScripts } from './bundle.ts';

const scripts = { boot: 'boot', application: { packed: 'packed', digest: 'digest' } };
const whole = gzipSync(JSON.stringify(scripts));

it.each([
  ['whole', whole, scripts],
  ['empty', '', undefined],
  ['cut short', whole.subarray(0, -5), undefined],
  ['of another shape', gzipSync('{}'), undefined],
])('takes cached scripts only from a sound file: %s', (_state, contents, expected) =>
  withScratchFolder('scripts', async (folder) => {
    await writeFile(join(folder, 'scripts.gz'), contents);
    expect(await readCachedScripts(join(folder, 'scripts.gz'))).toEqual(expected);
  }),
);
