// Builds the sources into one program of plain JavaScript. Each command loads only its own chunks, and threads share
// them.
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build } from 'esbuild';

/** Where processes and threads begin. `builtEntry` in sim/installation.ts finds their files. */
const ENTRIES = [
  'sim/cli/main.ts',
  'sim/cli/api/compare.ts',
  'sim/cli/api/studies.ts',
  'sim/cli/gate/event-log.ts',
  'sim/experiment/custom/modules/test-load-worker.ts',
  'sim/experiment/runner/worker-entry.mjs',
  'sim/live/fidelity/entry.ts',
  'sim/fuzz/worker.ts',
  'sim/audit/worker.ts',
  'sim/studies/traits/worker.ts',
  'sim/live/serve/node.ts',
];

/** These packages start programs, threads or native code from their own files, or hide their imports. */
const UNBUNDLED = ['esbuild', 'tsx', 'piscina', 'open', '@node-rs/crc32', 'jsonc-parser'];

/** Zod's translations are half of its code, and evenkeel shows none of them. */
const withoutLocales = {
  name: 'without-locales',
  setup: (each) => each.onLoad({ filter: /zod.v4.locales.index\.js$/ }, () => ({ contents: 'export {};' })),
};

/** `entries` are further entry points; the other `options` are esbuild's. Gives its list of the built files. */
export async function buildProgram(home, folder, { entries = [], ...options }) {
  const { metafile } = await build({
    entryPoints: [...ENTRIES, ...entries].map((entry) => ({
      in: entry,
      out: entry.replaceAll('/', '-').replace(/\.\w+$/, ''),
    })),
    absWorkingDir: home,
    outdir: folder,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    splitting: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    minifyWhitespace: true,
    legalComments: 'none',
    external: UNBUNDLED,
    define: { BUILT_HOME: JSON.stringify(relative(folder, home)) },
    // Bundled CommonJS packages require Node's modules.
    banner: { js: "import{createRequire as $require}from'node:module';const require=$require(import.meta.url);" },
    plugins: [withoutLocales],
    metafile: true,
    logLevel: 'error',
    ...options,
  });
  for (const [file, { entryPoint }] of Object.entries(metafile.outputs))
    if (ENTRIES.includes(entryPoint)) writeFileSync(join(home, `${file}.sha256`), digestOf(home, file, metafile));
  return metafile;
}

/**
 * Digest of all code that an entry point can run: the trial cache's key. Names of chunks are left out, since a comment
 * changes them.
 */
function digestOf(home, entry, { outputs }) {
  const hash = createHash('sha256');
  const files = new Set([entry]);
  for (const file of files) {
    hash.update(readFileSync(join(home, file), 'utf8').replace(/-[A-Z0-9]{8}\.mjs/g, ''));
    for (const { path, external } of outputs[file].imports) if (!external) files.add(path);
  }
  return hash.digest('hex');
}
