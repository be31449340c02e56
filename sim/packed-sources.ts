import { existsSync, mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Plugin } from 'esbuild';
import { ScratchFolder } from './base/files.ts';
import { HOME, isPackaged, PACKAGED_PROGRAM } from './installation.ts';

/**
 * The file in which an installed package ships the sources that it bundles at run time: the code of trials, and the
 * scripts and styles of report pages. It holds pairs of path and text.
 */
export const PACKED_SOURCES = join(PACKAGED_PROGRAM, 'sources.json.gz');

/**
 * The source and built paths of the math module, which is bundled with its libraries since users do not install them.
 */
export const MATH = { source: 'sim/base/math.ts', built: join(PACKAGED_PROGRAM, 'math.mjs') };

let packed: ReadonlyMap<string, string> | undefined;
let unpacked: string | undefined;

/** The text of one source file, by its path from the root. */
export async function readSource(file: string): Promise<string> {
  const text = isPackaged ? packedFiles().get(file) : await readFile(join(HOME, file), 'utf8');
  if (text === undefined) throw new Error(`the package lacks ${file}`);
  return text;
}

/** Returns the root folder of evenkeel's sources. An installed package unpacks them into a temporary folder. */
export function sourceFolder(): string {
  if (!isPackaged) return HOME;
  unpacked ??= unpack();
  return unpacked;
}

/**
 * Returns the esbuild options that resolve the packages that evenkeel's sources import. Yarn's Plug'n'Play has no
 * folders to link: esbuild reads Yarn's manifest in the working folder, which accepts only the installed evenkeel as an
 * importer.
 */
export function sourceResolution(plugins: readonly Plugin[]): { absWorkingDir: string; plugins: Plugin[] } {
  if (process.versions['pnp'] === undefined) return { absWorkingDir: sourceFolder(), plugins: [...plugins] };
  const manifest = createRequire(join(HOME, 'package.json')).resolve('pnpapi');
  return { absWorkingDir: dirname(manifest), plugins: [...plugins, importAsInstalled] };
}

const importAsInstalled: Plugin = {
  name: 'import-as-installed',
  setup(plugin) {
    plugin.onResolve({ filter: /^[^./]/ }, ({ path, kind, importer }) =>
      importer.startsWith(sourceFolder()) ? plugin.resolve(path, { kind, resolveDir: HOME }) : undefined,
    );
  },
};

function packedFiles(): ReadonlyMap<string, string> {
  packed ??= new Map(JSON.parse(gunzipSync(readFileSync(PACKED_SOURCES)).toString()));
  return packed;
}

function unpack(): string {
  const folder = realpathSync(new ScratchFolder('sources').path);
  const placed = (file: string) => {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    return join(folder, file);
  };
  for (const [file, text] of packedFiles()) writeFileSync(placed(file), text, { flag: 'wx' });
  writeFileSync(placed(MATH.source), readFileSync(MATH.built));
  const fromHome = createRequire(join(HOME, 'package.json'));
  for (const name of Object.keys(fromHome('./package.json').dependencies)) {
    const installed = fromHome.resolve.paths(name)?.find((each) => existsSync(join(each, name)));
    if (installed !== undefined) symlinkSync(join(installed, name), placed(`node_modules/${name}`), 'junction');
  }
  return folder;
}
