import { appendFile, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeWhole } from '../files.ts';
import { HOME } from '../installation.ts';
import { shell } from '../testdata/command-line.ts';

/** A block of code, and the file that the sentence before it names. */
const BLOCK = /(?:(as|end of) `([^`]+)`:\n\n)?```(\w+)\n(.*?)```/gs;

it('gives what the tutorial says for each of its commands', { timeout: 600_000 }, async () => {
  const root = await mkdtemp(join(tmpdir(), 'evenkeel-tutorial-'));
  onTestFinished(() => rm(root, { recursive: true }));
  const page = await readFile(join(HOME, 'scenarios/tutorial.md'), 'utf8');
  const printed: string[] = [];
  for (const [, how, file, language, text = ''] of page.matchAll(BLOCK)) {
    if (file !== undefined) await (how === 'as' ? writeWhole : appendFile)(join(root, file), text);
    else if (language === 'sh') {
      const command = text.replace('npm run evenkeel --', `node '${join(HOME, 'sim/cli/start.mjs')}'`);
      const { code, stdout, stderr } = await shell(`cd '${root}' && ${command}`);
      expect(code, text + stderr).toBe(Number(/exits with (\d)/.exec(text)?.[1] ?? 0));
      printed.push(stdout.replace(/\s+/g, ' '));
    } else for (const line of text.trim().split('\n')) expect(printed.at(-1)).toContain(line);
  }
  expect(printed).toHaveLength(6);
});
