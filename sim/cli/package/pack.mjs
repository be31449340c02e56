// Adds what a package needs in place of the sources, and removes it again. npm runs this as prepack, postpack and
// prepare.

import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { SCRIPT_ENTRY_POINTS } from '../../../reports/page/document/bundle.ts';
import { isInFolder } from '../../experiment/platform.ts';
import { WORKER_ENTRY_PATH } from '../../experiment/runner/worker-pool.ts';
import { HOME, PACKAGED_PROGRAM } from '../../installation.ts';
import { MATH, PACKED_SOURCES } from '../../packed-sources.ts';
import { PLAYGROUND_SOURCES } from '../../studies/playground/bundle.ts';
import { buildProgram } from './build.mjs';

/** What `exports` in package.json names, without the ending. All but the first share their code with the program. */
const INDEX = 'sim/index';
const CONFORMANCE = 'sim/conformance';
const API = ['sim/cli/api/compare', 'sim/cli/api/studies'];
const EXPORTS = [INDEX, CONFORMANCE, ...API];

const LIBRARY = { absWorkingDir: HOME, bundle: true, packages: 'external', platform: 'node', format: 'esm' };

/** Imports the one built copy of the math module, from the program's folder by this relative path. */
const mathFrom = (folder) => ({
  name: 'built-math',
  setup: (each) => each.onResolve({ filter: /\/math\.ts$/ }, () => ({ path: `${folder}/math.mjs`, external: true })),
});

async function add() {
  // Bundled, because stdlib would make users install some 170 packages.
  const bundling = { ...LIBRARY, packages: 'bundle', legalComments: 'none', metafile: true };
  const math = await build({ ...bundling, entryPoints: [MATH.source], outfile: MATH.built });
  // npm installs the dependencies anyway, so bundling them would ship them twice.
  await buildProgram(HOME, PACKAGED_PROGRAM, {
    entries: [`${CONFORMANCE}.ts`],
    packages: 'external',
    minifyWhitespace: false,
    // Only bundled packages need it.
    banner: {},
    plugins: [mathFrom('.')],
  });
  await writeSources();
  writeLicences(Object.keys(math.metafile.inputs));
  writeDeclarations();
  // These would shadow the sources, so they come last.
  await build({ ...LIBRARY, entryPoints: [`${INDEX}.ts`], outdir: 'sim', plugins: [mathFrom('../.built')] });
  writeFileSync(join(HOME, `${CONFORMANCE}.js`), "export * from '../.built/sim-conformance.mjs';\n");
  for (const name of API)
    writeFileSync(join(HOME, `${name}.js`), `export * from '../../../.built/${name.replaceAll('/', '-')}.mjs';\n`);
}

function remove() {
  for (const path of [PACKAGED_PROGRAM, ...EXPORTS.map((name) => join(HOME, `${name}.js`))])
    rmSync(path, { recursive: true, force: true });
}

/** What a package bundles when it is asked to: the store with a planted defect, and pages' scripts and styles. */
async function writeSources() {
  const entryPoints = [WORKER_ENTRY_PATH, ...[SCRIPT_ENTRY_POINTS, PLAYGROUND_SOURCES].flatMap(Object.values)];
  const { metafile } = await build({ ...LIBRARY, entryPoints, outdir: PACKAGED_PROGRAM, write: false, metafile: true });
  const sheets = readdirSync(join(HOME, 'reports/page'), { recursive: true })
    .filter((file) => file.endsWith('.css'))
    .map((file) => posix.join('reports/page', ...file.split(sep)));
  const files = [...new Set([...Object.keys(metafile.inputs), ...sheets, 'tsconfig.json'])]
    .filter((file) => file !== MATH.source)
    .sort();
  const texts = files.map((file) => [file, readFileSync(join(HOME, file), 'utf8')]);
  writeFileSync(PACKED_SOURCES, gzipSync(JSON.stringify(texts)));
}

function writeDeclarations() {
  const folder = join(PACKAGED_PROGRAM, 'types');
  const config = join(PACKAGED_PROGRAM, 'tsconfig.json');
  const compilerOptions = {
    noEmit: false,
    declaration: true,
    stripInternal: true,
    emitDeclarationOnly: true,
    rootDir: HOME,
    outDir: folder,
  };
  const files = EXPORTS.map((name) => join(HOME, `${name}.ts`));
  writeFileSync(config, JSON.stringify({ extends: '../tsconfig.json', compilerOptions, files, include: [] }));
  execFileSync(process.execPath, [join(HOME, 'node_modules/typescript/bin/tsc'), '-p', config], { stdio: [0, 2, 2] });
  rmSync(config);
  // TypeScript lets both CommonJS and module projects import CommonJS declarations, whatever their `module` setting.
  writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }\n');
}

function writeLicences(bundled) {
  const folders = new Set(bundled.flatMap((file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []));
  const namesByText = new Map();
  for (const folder of [...folders].sort().map((each) => join(HOME, each))) {
    const { name, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each));
    const text = file ? readFileSync(join(folder, file), 'utf8') : `${license} licence, ${author?.name ?? author}\n`;
    // stdlib's packages append notices of their own to one long licence.
    for (const part of text.split(/(?=^DEPENDENCIES & ATTRIBUTION)/m).map((each) => `${each.trimEnd()}\n`))
      namesByText.set(part, [...(namesByText.get(part) ?? []), name]);
  }
  const sections = [...namesByText].map(([text, names]) => `== ${names.join(', ')}\n\n${text}`);
  writeFileSync(join(PACKAGED_PROGRAM, 'THIRD-PARTY-LICENCES.txt'), sections.join('\n'));
}

/**
 * For a git address npm runs only `prepare`, in a clone within its cache. It also runs it after `npm ci` in a checkout,
 * which needs no build.
 */
function isGitInstall() {
  const cache = process.env.npm_config_cache;
  return cache !== undefined && existsSync(cache) && isInFolder(realpathSync(cache), HOME);
}

const step = process.env.npm_lifecycle_event;
if (step === 'postpack') remove();
else if (step === 'prepack' || (isGitInstall() && !existsSync(PACKAGED_PROGRAM))) {
  remove();
  await add().catch((error) => {
    remove();
    throw error;
  });
}
