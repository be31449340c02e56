import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { basename, join } from 'node:path';
import type { BuildOptions } from 'esbuild';
import { ScratchFolder, writeAtomically } from '../../base/files.ts';
import { build } from '../../bundler.ts';
import { builtEntry, HOME, programFolder } from '../../installation.ts';

/** A module bundled with all its imports into one JavaScript file. */
export interface CodeBundle {
  /** A hash of the code that ignores comments, types and formatting. */
  readonly digest: string;
  readonly file: string;
}

const programs = new Map<string, Promise<CodeBundle>>();

/**
 * Returns the bundle that worker threads run. A process that runs from source bundles it once, so all its trials run
 * the same code, even if the project changes meanwhile.
 *
 * @param entry - The module to start with, relative to evenkeel's folder.
 */
export function bundleForEntry(entry: string): Promise<CodeBundle> {
  const file = builtEntry(entry);
  const known =
    programs.get(entry) ??
    (file === undefined
      ? bundleProgram(join(HOME, entry))
      : readFile(`${file}.sha256`, 'utf8').then((digest) => ({ file, digest })));
  programs.set(entry, known);
  return known;
}

/** The digests that a build leaves, of all code that each entry point can run. Without a build there are none. */
export async function builtProgramDigests(folder = programFolder): Promise<string[]> {
  if (folder === undefined) return [];
  const files = (await readdir(folder)).filter((name) => name.endsWith('.sha256')).sort();
  return Promise.all(files.map((name) => readFile(join(folder, name), 'utf8')));
}

async function bundleProgram(entry: string): Promise<CodeBundle> {
  const { outputFiles } = await build({
    ...bundleOptions(`export { default } from ${JSON.stringify(entry)};`),
    outfile: PROGRAM,
    banner: { js: COMMON_JS },
    sourcemap: 'linked',
    sourcesContent: false,
  });
  const folder = new ScratchFolder('program').path;
  for (const { path, contents } of outputFiles)
    await writeAtomically(join(folder, basename(path)), contents, { sync: false });
  return {
    digest: digestOf(outputFiles.filter(({ path }) => basename(path) === PROGRAM)),
    file: join(folder, PROGRAM),
  };
}

const PROGRAM = 'program.mjs';

/** The globals that CommonJS packages expect. */
const COMMON_JS = `import { createRequire as $require } from 'node:module';
const { filename: __filename, dirname: __dirname } = import.meta;
const require = $require(__filename);`;

/** Matches access to inputs outside the code: the environment, files, the network. */
const EXTERNAL_INPUT =
  /(?<![.\w$])(process|globalThis|global|fetch|require|eval)\s*[.[(]|\bimport\.meta\b|\bimport\s*\(/;

/** Names a feature of Node that custom code uses and a browser lacks; undefined if there is none. */
export async function findNodeOnlyFeature(files: readonly string[]): Promise<string | undefined> {
  const { metafile, outputFiles } = await build({
    ...bundleOptions(reexportAll(files)),
    packages: 'external',
    metafile: true,
  });
  const imported = Object.values(metafile.outputs).flatMap(({ imports }) => imports.map(({ path }) => path));
  return imported.find(isBuiltin) ?? outputFiles.flatMap(({ text }) => EXTERNAL_INPUT.exec(text)?.[0] ?? [])[0];
}

function reexportAll(files: readonly string[]): string {
  return files.map((file, i) => `export * as file${i} from ${JSON.stringify(file)};`).join('\n');
}

function digestOf(files: readonly { readonly contents: Uint8Array }[]): string {
  const hash = createHash('sha256');
  for (const { contents } of files) hash.update(contents);
  return hash.digest('hex');
}

/** Options for bundling exactly the code that a module can run. */
function bundleOptions(contents: string) {
  return {
    stdin: { contents, resolveDir: HOME },
    absWorkingDir: HOME,
    bundle: true,
    platform: 'node',
    format: 'esm',
    ignoreAnnotations: true,
    minifyWhitespace: true,
    legalComments: 'none',
    write: false,
    logLevel: 'silent',
  } as const satisfies BuildOptions;
}
