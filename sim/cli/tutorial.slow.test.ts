import { appendFile, cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeWhole } from '../files.ts';
import { HOME } from '../installation.ts';
import { shell } from '../testdata/command-line.ts';

/** A block of code, and the file that the sentence before it names. */
const BLOCK = /(?:(as|end of) `([^`]+)`:\n\n)?```(\w+)\n(.*?)```/gs;

const EVENKEEL = /npm run evenkeel --|npx --no-install evenkeel/;

it.each([
  ['tutorial.md', 7],
  ['guides/real-library.md', 2],
])('gives what %s says for each of its commands', { timeout: 600_000 }, async (name, commands) => {
  const root = await mkdtemp(join(tmpdir(), 'evenkeel-tutorial-'));
  onTestFinished(() => rm(root, { recursive: true }));
  const page = await readFile(join(HOME, 'sim/docs', name), 'utf8');
  const printed: string[] = [];
  for (const [, how, file, language, text = ''] of page.matchAll(BLOCK)) {
    if (file !== undefined) await (how === 'as' ? writeWhole : appendFile)(join(root, file), text);
    else if (text.startsWith('npm install ')) await install(root, text);
    else if (language === 'sh') {
      const command = text.replace(EVENKEEL, `node '${join(HOME, 'sim/cli/start.mjs')}'`);
      const { code, stdout, stderr } = await shell(`cd '${root}' && ${command}`);
      expect(code, text + stderr).toBe(Number(/exits with (\d)/.exec(text)?.[1] ?? 0));
      printed.push(stdout.replace(/\s+/g, ' '));
    } else for (const line of text.trim().split('\n')) expect(printed.at(-1)).toContain(line);
  }
  expect(printed).toHaveLength(commands);
});

/** Copies the package from this checkout, where it is installed in the version that the page names. */
async function install(root: string, command: string): Promise<void> {
  const [name = '', version] = command.replace('npm install ', '').trim().split('@');
  const installed = join(HOME, 'node_modules', name);
  expect(JSON.parse(await readFile(join(installed, 'package.json'), 'utf8'))).toMatchObject({ version });
  await cp(installed, join(root, 'node_modules', name), { recursive: true });
}
