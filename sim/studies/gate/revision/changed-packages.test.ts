import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { withScratchFolder, writeAtomically } from '../../../base/files.ts';
import { changedPackages } from './changed-packages.ts';

type Versions = Readonly<Record<string, string>>;

const each = (versions: Versions, entry: (name: string, version: string) => string) =>
  Object.entries(versions)
    .map(([name, version]) => entry(name, version))
    .join('\n');

const FORMATS: readonly (readonly [format: string, file: string, write: (versions: Versions) => string])[] = [
  [
    'npm',
    'package-lock.json',
    (versions) => {
      const entries = Object.entries(versions).map(([name, version]) => [`node_modules/${name}`, { version }]);
      return JSON.stringify({ packages: Object.fromEntries(entries) });
    },
  ],
  [
    'pnpm',
    'pnpm-lock.yaml',
    (all) => `packages:\n${each(all, (name, v) => `  '${name}@${v}':\n    resolution: {}\n`)}`,
  ],
  ['Yarn 1', 'yarn.lock', (all) => each(all, (name, version) => `"${name}@*":\n  version "${version}"\n`)],
  ['Yarn', 'yarn.lock', (all) => each(all, (name, version) => `"${name}@npm:*":\n  version: ${version}\n`)],
];

describe.each(FORMATS)('a lock file of %s', (_format, file, write) => {
  /** The code loads `@team/ring`, which is installed in version 1.1.0, in a project below the repository's root. */
  const changedBetween = (then: Versions, now: Versions) =>
    withScratchFolder('packages', async (folder) => {
      const trees = { root: join(folder, 'here/app'), here: join(folder, 'here'), there: join(folder, 'there') };
      const installed = join(trees.here, 'node_modules/@team/ring');
      await writeAtomically(join(installed, 'package.json'), '{ "version": "1.1.0" }', { sync: false });
      await writeAtomically(join(trees.here, file), write(now), { sync: false });
      await writeAtomically(join(trees.there, file), write(then), { sync: false });
      return changedPackages(trees, [join(trees.root, 'mine.ts'), join(installed, 'lib/a.js')]).map(({ name }) => name);
    });

  it('shows an upgrade, also one that was not saved', async () => {
    const old = { '@team/ring': '1.0.0' };
    expect(await changedBetween(old, { '@team/ring': '1.1.0' })).toEqual(['@team/ring']);
    expect(await changedBetween(old, old)).toEqual(['@team/ring']);
  });

  it('shows no change for other packages, or for a new one', async () => {
    const ring = { '@team/ring': '1.1.0' };
    expect(await changedBetween({ ...ring, '@team/rings': '1.0.0' }, { a: '2.0.0', ...ring })).toEqual([]);
    expect(await changedBetween({ a: '1.0.0' }, ring)).toEqual([]);
  });
});
