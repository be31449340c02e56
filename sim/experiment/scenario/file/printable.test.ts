import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { UserError } from '../../../base/errors.ts';
import { folderForTest } from '../../../testdata/folders.ts';
import { loadScenario } from '../load.ts';
import { parseOverride } from './override.ts';
import { controlCharacterIssue } from './printable.ts';

const BASE = 'cluster: { data: { count: 3 } }\ntraffic: { rate: 5 }\n';

async function load(name: string, text: string, ...sets: string[]) {
  const root = folderForTest();
  await writeFile(join(root, name), text);
  return loadScenario(root, name, sets.map(parseOverride));
}

it.each([
  ['variants:\n  "a\\e[8m": {}', 'a.yaml:4:3: variants: found the control character U+001B in "a\\u001b[8m"; accepted'],
  ['variants:\n  "a\\nb": {}', 'a.yaml:4:3: variants: found a line break in "a\\nb"'],
  ['question: "Why\\x9b?"', 'a.yaml:3:1: question: found the control character U+009B; accepted: a text without'],
  [
    'sweep:\n  cluster.zones: [[a], ["b\\tc"]]',
    'a.yaml:4:25: sweep.cluster.zones.1.0: found a tab; accepted: one line',
  ],
])('refuses %j', async (text, message) => {
  await expect(load('a.yaml', BASE + text)).rejects.toThrow(message);
});

it('refuses a name from --set', async () => {
  await expect(load('a.yaml', BASE, 'cluster.zones=["a\\u202e"]')).rejects.toThrow(
    'a.yaml: --set: cluster.zones.0: found the control character U+202E',
  );
});

it('accepts a question of several lines', async () => {
  const { scenario } = await load('a.yaml', `${BASE}question: |\n  Does it hold?\n  \tHow long?\n`);
  expect(scenario.question).toBe('Does it hold?\n\tHow long?\n');
});

it.each([
  { traffic: { format: '$time_local\t$request' } },
  { variants: { a: { set: { hypothesis: 'a\r\nb' }, balancer: { options: { table: 'a\nb' } } } } },
  { faults: [{ cause: 'fan\nand bearing' }] },
])('accepts tabs and line breaks in %j', (scenario) => {
  expect(controlCharacterIssue(scenario)).toBeUndefined();
});

it('no refusal holds a control character of the input that it quotes', () => {
  expect(new UserError("found 'a\x1b[8m\r'\nnext").message).toBe("found 'a\\u001b[8m\\u000d'\nnext");
});
