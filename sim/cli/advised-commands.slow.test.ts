import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { HOME } from '../installation.ts';
import { evenkeel, evenkeelProcess, parserErrors } from '../testdata/command-line.ts';
import { callsOf } from '../testdata/manual.ts';
import { COMMANDS } from './command-list.ts';

/** The commands that messages spell out. What a message fills in is read as one number. */
function commandsInMessages(): string[] {
  const sources = ['sim', 'reports']
    .flatMap((top) =>
      readdirSync(join(HOME, top), { recursive: true, encoding: 'utf8' }).map((file) => join(top, file)),
    )
    .filter((file) => /(?<!\.test)\.ts$/.test(file));
  return sources.flatMap((file) => {
    const text = readFileSync(join(HOME, file), 'utf8');
    const calls = text.matchAll(/commandLine\((['"`])(.*?)\1(?:, '\w+')?\)(?:\}((?: (?:\$\{[^{}`]*\}|[^\s`$])+)*))?/g);
    return Array.from(calls, ([, , command, rest = '']) =>
      `${command}${rest.replace(/ and .*/, '')}`.replace(/\$\{.*?\}( \$\{.*?\})*/g, '1'),
    );
  });
}

const examples = Object.values(COMMANDS).flatMap((command) => command.examples);
const advised = [...new Set([...examples, ...commandsInMessages()])].flatMap((line) =>
  callsOf(`\`npx --no-install evenkeel ${line.replace('…', 'why')}\``),
);

it('accepts each command that the help or a message advises', async () => {
  expect(advised).toContainEqual(['help', '--all']);
  for (const words of advised) expect.soft(await parserErrors(words), words.join(' ')).toEqual([]);
});

it('runs those that need no input and play no trial', async () => {
  const instant = advised.filter(([command = '']) => ['help', 'list', 'completion'].includes(command));
  for (const words of [...instant, ...Object.keys(COMMANDS).map((name) => ['help', name])])
    expect.soft(await evenkeel(...words), words.join(' ')).toMatchObject({ code: 0, stderr: '' });
});

it.each(['help', 'help --all', 'help gate', 'gate --help'])('ends the process of `%s` with 0', async (line) => {
  expect(await evenkeelProcess(line.split(' '))).toEqual({
    code: 0,
    stdout: expect.stringContaining('Usage'),
    stderr: '',
  });
});
