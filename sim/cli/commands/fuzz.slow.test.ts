import { readdir } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { evenkeel } from '../../testdata/command-line.ts';
import { folderForFile } from '../../testdata/folders.ts';

const folder = folderForFile();

describe('evenkeel fuzz', () => {
  it('runs trials of each focus and prints a summary; writes nothing if none failed', async () => {
    const { code, stdout, stderr } = await evenkeel(
      'fuzz',
      '--trials',
      '1',
      '--focus',
      'listings,rot',
      '--seed',
      '22',
      '--jobs',
      '1',
      '--out',
      folder,
    );
    expect(stdout).toMatch(/trials +│ 2, 0 failed/);
    expect(stdout).toMatch(/checks violated +│ none/);
    expect(stdout).toMatch(/I2-linearizable 2/);
    expect(stderr).toContain('fuzz: 2/2');
    expect(code).toBe(0);
    expect(await readdir(folder)).toEqual([]);
  });

  it.each([
    [['--trails', '5'], /unknown option '--trails'\n\(Did you mean --trials\?\)/],
    [['--trials', '0'], /--trials <n>.*found '0'; accepted: a whole number from 1/],
    [['--seed', '-1'], /--seed <n>.*found '-1'; accepted: a whole number from 0/],
    [['--time-limit', 'soon'], /--time-limit <time>.*found 'soon'; accepted: a time such as 500ms, 90s or 10m/],
  ])('refuses %j', async (words, complaint) => {
    const { code, stderr } = await evenkeel('fuzz', ...words);
    expect(stderr).toMatch(complaint);
    expect(code).toBe(2);
  });
});

describe('evenkeel mutants', () => {
  it('refuses an unknown mutant, and suggests the closest', async () => {
    const { code, stderr } = await evenkeel('mutants', '--only', 'raft-vote-twice');
    expect(stderr).toMatch(/--only: found 'raft-vote-twice', did you mean 'raft-votes-twice'\?; accepted: /);
    expect(code).toBe(2);
  });
});
