import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { createCliParser } from './program.ts';

/** A command takes the options of those above it, too. */
function withoutQuiet(command: Command): string[] {
  if (command.options.some(({ long }) => long === '--quiet')) return [];
  return command.commands.length === 0 ? [command.name()] : command.commands.flatMap(withoutQuiet);
}

it('accepts --quiet on every command', async () => {
  expect(withoutQuiet(await createCliParser(['completion']))).toEqual([]);
});
