// Adds what a package needs in place of the sources, and removes it again. npm runs this as prepack, postpack and
// prepare.

import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, posix, relative, sep } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { build, transform } from 'esbuild';
import { PAGE_SOURCES } from '../../../reports/page/document/bundle.ts';
import { WORKER } from '../../experiment/runner/worker-pool.ts';
import { HOME, PACKAGED_PROGRAM } from '../../installation.ts';
import { MUTANTS } from '../../mutants/mutants.ts';
import { MATH, PACKED_SOURCES } from '../../packed-sources.ts';
import { PLAYGROUND_SOURCES } from '../../studies/playground/bundle.ts';
import { buildProgram } from './build.mjs';
import { reachableTypes } from './reachable-types.ts';
import { SentenceTable } from './sentence-table.ts';
import { shortTypes } from './short-types.ts';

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

/** A package does not offer these commands, which need the checkout. */
const withoutCheckoutCommands = {
  name: 'without-checkout-commands',
  setup: (each) =>
    each.onLoad({ filter: /cli.(commands.mutants|gate.power-command)\.ts$/ }, () => ({
      contents: 'export let mutantsCommand, powerCommand;',
    })),
};

async function add() {
  // Bundled, because stdlib would make users install some 170 packages.
  const bundling = { ...LIBRARY, packages: 'bundle', legalComments: 'none', minify: true, metafile: true };
  const math = await build({ ...bundling, entryPoints: [MATH.source], outfile: MATH.built });
  // npm installs the dependencies anyway, so bundling them would ship them twice.
  const program = await buildProgram(HOME, PACKAGED_PROGRAM, {
    entries: [`${CONFORMANCE}.ts`],
    packages: 'external',
    minify: true,
    // Only bundled packages need it.
    banner: {},
    chunkNames: 'c-[hash]',
    plugins: [mathFrom('.'), withoutCheckoutCommands],
  });
  dropImpliedImports(program);
  writePackedSources(extractSentences(numberChunks(program)), await shortSources());
  writeLicences(Object.keys(math.metafile.inputs));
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

/** esbuild lets an entry import every chunk below it, also those that its other imports load. */
function dropImpliedImports({ outputs }) {
  const importsOf = (file) =>
    outputs[file].imports.flatMap(({ path, kind, external }) => (kind === 'import-statement' && !external ? path : []));
  for (const file of Object.keys(outputs)) {
    const implied = new Set(importsOf(file).flatMap(importsOf));
    let text = readFileSync(join(HOME, file), 'utf8');
    for (const chunk of implied) {
      text = text.replace(`import"./${basename(chunk)}";`, '');
      for (const next of importsOf(chunk)) implied.add(next);
    }
    writeFileSync(join(HOME, file), text);
  }
}

/** Chunks name each other a few thousand times, so they get numbers in place of their hashes. */
function numberChunks({ outputs }) {
  const names = Object.keys(outputs).map((file) => basename(file));
  const shorten = (text) => text.replace(/\bc-[A-Z0-9]{8}\.mjs/g, (name) => `${names.indexOf(name)}.mjs`);
  return names.map((name) => {
    const file = join(PACKAGED_PROGRAM, shorten(name));
    renameSync(join(PACKAGED_PROGRAM, name), file);
    writeFileSync(file, shorten(readFileSync(file, 'utf8')));
    return file;
  });
}

/** Takes the sentences out of the program's files, which then import them. */
function extractSentences(files) {
  const table = new SentenceTable();
  for (const file of files) writeFileSync(file, table.extractFrom(readFileSync(file, 'utf8'), './text.mjs'));
  return table.sentences;
}

/** Also writes the module that exports the sentences. Each thread runs it, so it unpacks only the first line. */
function writePackedSources(sentences, sources) {
  const packed = brotliCompressSync(`${JSON.stringify(sentences)}\n${JSON.stringify(sources)}`);
  writeFileSync(PACKED_SOURCES, packed);
  const partly = { finishFlush: constants.BROTLI_OPERATION_FLUSH };
  let length = 0;
  while (!brotliDecompressSync(packed.subarray(0, length), partly).includes('\n')) length += 4_096;
  const reader = `import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
const packed = readFileSync(new URL('${basename(PACKED_SOURCES)}', import.meta.url));
const start = brotliDecompressSync(packed.subarray(0, ${length}), ${JSON.stringify(partly)});
export default JSON.parse(start.subarray(0, start.indexOf('\\n')));
`;
  writeFileSync(join(PACKAGED_PROGRAM, 'text.mjs'), reader);
}

/** What a package bundles when it is asked to: the store with a planted defect, and pages' scripts and styles. */
async function shortSources() {
  const entryPoints = [WORKER, ...[PAGE_SOURCES, PLAYGROUND_SOURCES].flatMap(Object.values)];
  const { metafile } = await build({ ...LIBRARY, entryPoints, outdir: PACKAGED_PROGRAM, write: false, metafile: true });
  const sheets = readdirSync(join(HOME, 'reports/page'), { recursive: true })
    .filter((file) => file.endsWith('.css'))
    .map((file) => posix.join('reports/page', ...file.split(sep)));
  const files = [...new Set([...Object.keys(metafile.inputs), ...sheets, 'tsconfig.json'])]
    .filter((file) => file !== MATH.source)
    .sort();
  return Promise.all(files.map(async (file) => [file, await shortened(file)]));
}

/** Defects are planted in the text, so a file that one of them edits loses only comments. */
async function shortened(file) {
  const text = readFileSync(join(HOME, file), 'utf8');
  if (!file.endsWith('.ts') || file === 'sim/mutants/planted.ts') return text;
  const edits = MUTANTS.flatMap(({ edits }) => edits).filter((edit) => edit.file === file);
  if (edits.length === 0) return (await transform(text, { loader: 'ts', target: 'node20', minify: true })).code;
  const bare = text.replace(/^ *(\/\*\*[\s\S]*?\*\/|\/\/.*)\n/gm, '');
  const codeOf = async (source) => (await transform(source, { loader: 'ts', minifyWhitespace: true })).code;
  const fits = edits.every(({ find }) => bare.split(find).length === 2);
  return fits && (await codeOf(bare)) === (await codeOf(text)) ? bare : text;
}

/** Declarations of the exports, and of nothing that they do not refer to. */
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
  const entries = EXPORTS.map((name) => join(folder, `${name}.d.ts`));
  const needed = reachableTypes(entries, (file) => readFileSync(file, 'utf8'));
  for (const file of readdirSync(folder, { recursive: true })) if (file.endsWith('.d.ts')) rmSync(join(folder, file));
  for (const [file, text] of needed) writeFileSync(file, shortTypes(text));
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
