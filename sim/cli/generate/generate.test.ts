import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { expect, it } from 'vitest';
import { HOME } from '../../installation.ts';
import { argumentsOf, PARTS, writesFiles } from './parts.ts';

const read = (file: string) => readFileSync(join(HOME, file), 'utf8');
const files = ['sim', 'reports', 'scenarios']
  .flatMap((top) =>
    readdirSync(join(HOME, top), { recursive: true, encoding: 'utf8' }).map((file) =>
      posix.join(top, ...file.split(sep)),
    ),
  )
  .filter((file) => !file.startsWith('reports/out/'));

it('has a part for every test that writes a file', () => {
  const known = Object.values(PARTS).flatMap(argumentsOf);
  const writers = files.filter((file) => file.endsWith('.ts') && writesFiles(file));
  expect(writers.filter((file) => !known.includes(file))).toEqual([]);
});

it('has a part for every page that is marked as written by a program', () => {
  const recipes = files
    .filter((file) => file.endsWith('.md'))
    .flatMap((file) => read(file).match(/(?<=<!-- (written|generated) .*by:? ).*(?= -->)/gi) ?? []);
  expect(recipes).not.toEqual([]);
  for (const recipe of recipes)
    expect(Object.keys(PARTS).map((name) => `npm run generate -- ${name}`)).toContain(recipe);
});

it('has each part described for contributors', () => {
  const page = read('.github/CONTRIBUTING.md');
  expect(Object.keys(PARTS).filter((name) => !page.includes(`\n| \`${name}\` |`))).toEqual([]);
});

it('refuses a part whose test is gone', () => {
  expect(() => argumentsOf({ tests: ['sim/gone'] })).toThrow('sim/gone: found no test');
});

it('refuses an unknown part before it writes any', () => {
  const words = ['--import', 'tsx', 'sim/cli/generate/generate.ts', 'reference', 'galery'];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd: HOME, encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr).toContain("found 'galery', did you mean 'gallery'?; accepted: reference, ");
});
