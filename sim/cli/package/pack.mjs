// Adds what a package needs in place of the sources, and removes it again. npm runs this as prepack, postpack and prepare.

import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { build, transform } from 'esbuild';
import { keepPageScripts } from '../../../reports/page/bundle.ts';
import { PACKED_SOURCES } from '../../experiment/sweep/packed-sources.ts';
import { WORKER } from '../../experiment/sweep/worker-pool.ts';
import { HOME, PACKAGED_PROGRAM } from '../../installation.ts';
import { MUTANTS } from '../../mutants/mutants.ts';
import { PLAYGROUND_SOURCES } from '../../studies/playground/bundle.ts';
import { buildProgram } from './build.mjs';

/** What `exports` in package.json names, without the ending. All but the first share their code with the program. */
const INDEX = 'sim/index';
const CONFORMANCE = 'sim/conformance';
const API = ['sim/cli/api/compare', 'sim/cli/api/studies'];
const EXPORTS = [INDEX, CONFORMANCE, ...API];

const LIBRARY = { absWorkingDir: HOME, bundle: true, packages: 'external', platform: 'node', format: 'esm' };

const MATH = 'sim/math.ts';
const BUILT_MATH = join(PACKAGED_PROGRAM, 'math.mjs');

/** Imports the one built copy of the math module, from the program's folder by this relative path. */
const mathFrom = (folder) => ({
  name: 'built-math',
  setup: (each) => each.onResolve({ filter: /\/math\.ts$/ }, () => ({ path: `${folder}/math.mjs`, external: true })),
});

async function add() {
  // Bundled, because stdlib would make users install some 170 packages.
  const bundling = { ...LIBRARY, packages: 'bundle', legalComments: 'none', minify: true, metafile: true };
  const math = await build({ ...bundling, entryPoints: [MATH], outfile: BUILT_MATH });
  // npm installs the dependencies anyway, so bundling them would ship them twice.
  await buildProgram(HOME, PACKAGED_PROGRAM, {
    entries: [`${CONFORMANCE}.ts`],
    packages: 'external',
    minify: true,
    plugins: [mathFrom('.')],
  });
  writeLicences([...Object.keys(math.metafile.inputs), ...(await keepPageScripts(PACKAGED_PROGRAM))]);
  await writeSources();
  writeDeclarations();
  // These would shadow the sources, so they come last.
  await build({
    ...LIBRARY,
    entryPoints: [`${INDEX}.ts`],
    outdir: 'sim',
    minify: true,
    plugins: [mathFrom('../.built')],
  });
  writeFileSync(join(HOME, `${CONFORMANCE}.js`), "export * from '../.built/sim-conformance.mjs';\n");
  for (const name of API)
    writeFileSync(join(HOME, `${name}.js`), `export * from '../../../.built/${name.replaceAll('/', '-')}.mjs';\n`);
}

function remove() {
  for (const path of [PACKAGED_PROGRAM, ...EXPORTS.map((name) => join(HOME, `${name}.js`))])
    rmSync(path, { recursive: true, force: true });
}

/** Shipped incidents plant their defects in the text of the store, so the files that they edit stay as they are. */
async function writeSources() {
  const entryPoints = [WORKER, ...Object.values(PLAYGROUND_SOURCES)];
  const { metafile } = await build({ ...LIBRARY, entryPoints, outdir: PACKAGED_PROGRAM, write: false, metafile: true });
  const files = [...Object.keys(metafile.inputs), 'tsconfig.json'].sort();
  const edited = new Set(MUTANTS.flatMap(({ edits }) => edits.map(({ file }) => file))).add('sim/mutants/planted.ts');
  const texts = await Promise.all(
    files.map(async (file) => {
      const text = readFileSync(file === MATH ? BUILT_MATH : join(HOME, file), 'utf8');
      if (edited.has(file) || !file.endsWith('.ts')) return [file, text];
      return [file, (await transform(text, { loader: 'ts', format: 'esm', target: 'node20', minify: true })).code];
    }),
  );
  writeFileSync(PACKED_SOURCES, brotliCompressSync(JSON.stringify(texts)));
}

/** Declarations of the exports, and of nothing that they do not refer to. */
function writeDeclarations() {
  const folder = join(PACKAGED_PROGRAM, 'types');
  const config = join(PACKAGED_PROGRAM, 'tsconfig.json');
  const compilerOptions = {
    noEmit: false,
    declaration: true,
    // Keeps the types of pages and charts out, where they share a file with a study's result.
    stripInternal: true,
    emitDeclarationOnly: true,
    rootDir: HOME,
    outDir: folder,
  };
  const files = EXPORTS.map((name) => join(HOME, `${name}.ts`));
  writeFileSync(config, JSON.stringify({ extends: '../tsconfig.json', compilerOptions, files, include: [] }));
  execFileSync(process.execPath, [join(HOME, 'node_modules/typescript/bin/tsc'), '-p', config], { stdio: [0, 2, 2] });
  rmSync(config);
  const needed = new Set(EXPORTS.map((name) => join(folder, `${name}.d.ts`)));
  for (const file of needed) {
    const text = readFileSync(file, 'utf8').replace(/^( {4})+/gm, '');
    writeFileSync(file, text);
    for (const [, path] of text.replace(/\/\*.*?\*\//gs, '').matchAll(/(?:from |import\()['"](\.[^'"]*)\.ts['"]/g))
      needed.add(join(dirname(file), `${path}.d.ts`));
  }
  for (const file of readdirSync(folder, { recursive: true }))
    if (file.endsWith('.d.ts') && !needed.has(join(folder, file))) rmSync(join(folder, file));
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

/** For a git address npm runs only `prepare`, in a clone within its cache. It also runs it after `npm ci` in a checkout, which needs no build. */
function isGitInstall() {
  const cache = process.env.npm_config_cache;
  return cache !== undefined && existsSync(cache) && !relative(realpathSync(cache), HOME).startsWith('..');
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
