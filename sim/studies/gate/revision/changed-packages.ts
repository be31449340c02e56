import { existsSync, readdirSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { foldersUpTo, LOCK_FILES, textOf } from './package-manager.ts';

/** Finds the installed packages that another revision of a project would install in another version. */

/** The files that decide which version of a package is installed. */
const MANIFESTS = ['package.json', ...LOCK_FILES, 'bun.lock'];

/** The project, and the top folders of the working tree and of the other revision. */
export interface Trees {
  readonly root: string;
  readonly here: string;
  readonly there: string;
}

export interface InstalledPackage {
  readonly name: string;
  readonly version: string | undefined;
  /** The folder of the working tree in which it was installed. */
  readonly owner: string;
}

/** The packages that hold these modules and differ in the other revision. One that it lacks altogether does not. */
export function changedPackages(trees: Trees, modules: readonly string[]): InstalledPackage[] {
  const folders = new Set(modules.flatMap((file) => PACKAGE_FOLDER.exec(file)?.[0] ?? []));
  return [...folders]
    .map((folder) => packageIn(folder, trees))
    .filter((each) => hasChanged(each, trees) || hasOtherPatches(each, trees));
}

/** The files with which patch-package changes the packages of a folder. No lock file knows of them. */
export function patchesIn(folder: string): string[] {
  const patches = join(folder, 'patches');
  const names = existsSync(`${patches}/`) ? readdirSync(patches).sort() : [];
  return names.filter((name) => /\+\d.*\.patch$/.test(name)).map((name) => join(patches, name));
}

function hasOtherPatches({ name, owner }: InstalledPackage, { here, there }: Trees): boolean {
  const textIn = (folder: string) =>
    patchesIn(folder)
      .map(textOf)
      .filter((text) => text.includes(`node_modules/${name}/`))
      .join('');
  return textIn(owner) !== textIn(join(there, relative(here, owner)));
}

/** Whether the other revision asks for any other packages than the project does. */
export function hasOtherManifests(trees: Trees): boolean {
  return manifestsOf([trees.root], trees).some(({ now, earlier }) => now !== earlier);
}

const PACKAGE_FOLDER = /^.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/;

function packageIn(folder: string, { root, here }: Trees): InstalledPackage {
  const steps = relative(here, folder).split(sep);
  return {
    name: PACKAGE_FOLDER.exec(folder)?.[1] ?? folder,
    version: /"version"\s*:\s*"([^"]*)"/.exec(textOf(join(folder, 'package.json')))?.[1],
    owner: steps[0] === '..' ? root : join(here, ...steps.slice(0, steps.indexOf('node_modules'))),
  };
}

function hasChanged({ name, version = '', owner }: InstalledPackage, trees: Trees): boolean {
  return manifestsOf([trees.root, owner], trees).some(({ isLock, now, earlier }) => {
    const before = entriesOf(name, earlier);
    // The installed version may be in no lock file, as after `npm install --no-save`.
    return before !== '' && (before !== entriesOf(name, now) || (isLock && !before.includes(version)));
  });
}

/** Both texts of each manifest that the other revision has in these folders or above them. */
function manifestsOf(folders: readonly string[], { here, there }: Trees) {
  return [...new Set(folders.flatMap((folder) => foldersUpTo(folder, here)))]
    .flatMap((folder) => MANIFESTS.map((name) => ({ name, file: relative(here, join(folder, name)) })))
    .filter(({ file }) => existsSync(join(there, file)))
    .map(({ name, file }) => ({
      isLock: name !== 'package.json',
      now: textOf(join(here, file)),
      earlier: textOf(join(there, file)),
    }));
}

/**
 * All that a manifest says of one package. In every format that is a line which begins with the name, and the lines
 * indented below it.
 */
function entriesOf(name: string, manifest: string): string {
  const key = new RegExp(String.raw`^\s*['"]?(.*node_modules)?/?${RegExp.escape(name)}(@|/\d|['"]?:)`);
  const lines = linesOf(manifest);
  const entries = lines.flatMap((line, i) => {
    if (!key.test(line)) return [];
    const end = lines.findIndex((next, j) => j > i && next.search(/\S/) <= line.search(/\S/));
    return lines
      .slice(i, end === -1 ? undefined : end)
      .map((each) => each.trim().replace(/,$/, ''))
      .join(' ');
  });
  return [...new Set(entries)].sort().join('\n');
}

function linesOf(manifest: string): readonly string[] {
  try {
    return JSON.stringify(JSON.parse(manifest), null, 1).split('\n');
  } catch {
    return manifest.split(/\r?\n/);
  }
}
