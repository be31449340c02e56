import { cp, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { ROOT } from '../../testdata/trials.ts';

it('the digest of a program changes with any code that it holds, and not with a comment', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'evenkeel-program-'));
  try {
    const copy = join(folder, 'sim');
    await cp(join(ROOT, 'sim'), copy, { recursive: true });
    await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
    const { customCode } = await import(pathToFileURL(join(copy, 'experiment/runner/program.ts')).href);
    const codeDigest = async (files: string[]) => (await customCode(files)).digest;
    const worker = [join(copy, 'experiment/runner/worker.ts')];
    const file = join(copy, 'simulator/kernel/kernel.ts');
    const text = await readFile(file, 'utf8');
    const before = await codeDigest(worker);
    await writeFile(file, `${text}\n// Nothing new.\n`);
    expect(await codeDigest(worker)).toBe(before);
    await writeFile(file, `${text}\nglobalThis.name = 'another';\n`);
    expect(await codeDigest(worker)).not.toBe(before);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}, 120_000);
