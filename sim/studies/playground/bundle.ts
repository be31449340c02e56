import { readFile } from 'node:fs/promises';
import { join, parse } from 'node:path';
import type { BuildOptions } from 'esbuild';
import { z } from 'zod';
import { gzipBase64 } from '../../../reports/page/document/bundle.ts';
import { cspHash } from '../../../reports/page/document/style.ts';
import { mapValues } from '../../base/collections.ts';
import { messageOf } from '../../base/errors.ts';
import { isReplaceable, writeAtomically } from '../../base/files.ts';
import { build } from '../../bundler.ts';
import { findNodeOnlyFeature } from '../../experiment/runner/program.ts';
import { isPackaged, programFolder } from '../../installation.ts';
import { PACKED_SOURCES, sourceFolder, sourceResolution } from '../../packed-sources.ts';
import type { UnsupportedReason } from './unsupported.ts';

/** The playground's entry points. The npm package ships them as sources, so it needs no second, prebuilt simulator. */
export const PLAYGROUND_SOURCES = {
  application: 'sim/studies/playground/browser/app.ts',
  simulator: 'sim/studies/playground/browser/worker.ts',
  style: 'sim/studies/playground/browser/style.css',
};

const BROWSER_BUILD_OPTIONS = {
  bundle: true,
  write: false,
  target: 'es2022',
  legalComments: 'none',
  logLevel: 'silent',
} as const satisfies BuildOptions;

/** The application's and the simulator's scripts are stored compressed. */
const bundleSchema = z.object({
  application: z.object({ packed: z.string(), digest: z.string(), style: z.string() }),
  simulator: z.string(),
});

export type Bundle = z.infer<typeof bundleSchema>;

let built: Promise<Bundle> | undefined;

/** Returns the code that all playground pages share. It is cached in the folder `cache` until evenkeel changes. */
export function sharedBundle(cache: string | undefined): Promise<Bundle> {
  built ??= loadOrBuildBundle(cache);
  return built;
}

async function loadOrBuildBundle(cache: string | undefined): Promise<Bundle> {
  if (cache === undefined || programFolder === undefined) return buildSharedBundle();
  // In a checkout, the built program's folder name already changes with any script, so only the CSS is hashed too.
  const sources = await readFile(
    isPackaged ? PACKED_SOURCES : join(sourceFolder(), PLAYGROUND_SOURCES.style),
    'latin1',
  );
  const key = cspHash(programFolder + sources);
  const file = join(cache, 'playground.json');
  try {
    return bundleSchema.extend({ key: z.literal(key) }).parse(JSON.parse(await readFile(file, 'utf8')));
  } catch {
    const bundle = await buildSharedBundle();
    // A failed write needs no warning: the trials already gave one. A user's file of this name is left alone.
    if (isReplaceable(file, 'bundle of a playground'))
      await writeAtomically(file, JSON.stringify({ key, ...bundle }), { sync: false }).catch(() => {});
    return bundle;
  }
}

async function buildSharedBundle(): Promise<Bundle> {
  // One build parses the modules that both scripts import only once.
  const { outputFiles } = await build({
    ...BROWSER_BUILD_OPTIONS,
    entryPoints: mapValues(PLAYGROUND_SOURCES, (file) => join(sourceFolder(), file)),
    ...sourceResolution([]),
    outdir: 'unwritten',
    minify: true,
  });
  const [application = '', simulator = '', style = ''] = Object.keys(PLAYGROUND_SOURCES).map(
    (name) => outputFiles.find(({ path }) => parse(path).name === name)?.text,
  );
  return {
    application: { packed: gzipBase64(application), digest: cspHash(application), style },
    simulator: gzipBase64(simulator),
  };
}

export interface CustomCode {
  /** JavaScript that declares `customCode`, the function that browser/worker.ts calls. */
  readonly script: string;
  /** The functions in the custom code, such as Math.pow, that may give different results in a browser than in Node. */
  readonly unportable: readonly string[];
}

const UNPORTABLE = /\bMath\.(a?(sin|cos|tan)h?|atan2|cbrt|exp|expm1|hypot|log(1p|2|10)?|pow)\b|\*\*|\blocaleCompare\b/g;

/** Bundles the user's custom algorithms for a browser, with all their imports except evenkeel itself. */
export async function bundleCustomCode(
  files: readonly string[],
  root: string,
): Promise<CustomCode | UnsupportedReason> {
  const declared = (code: string) => `function customCode(module, require) {\n${code}\n}`;
  if (files.length === 0) return { script: declared(''), unportable: [] };
  const imports = files.map((file, i) => `import * as part${i} from ${JSON.stringify(file)};`);
  const contents = `${imports.join('\n')}\nexport default [${files.map((_, i) => `part${i}`)}];`;
  try {
    const outside = await findNodeOnlyFeature(files);
    if (outside !== undefined) return { kind: 'needs-node', what: outside.replace(/\W+$/, '') };
    const options = { format: 'cjs', minify: true, keepNames: true, stdin: { contents, resolveDir: root } } as const;
    const { outputFiles } = await build({ ...BROWSER_BUILD_OPTIONS, ...options, external: ['evenkeel'] });
    const code = outputFiles[0]?.text ?? '';
    // A package that tests `typeof Buffer` first also works without Buffer.
    if (/\bBuffer\./.test(code) && !code.includes('typeof Buffer')) return { kind: 'needs-node', what: 'Buffer' };
    return { script: declared(code), unportable: [...new Set(code.match(UNPORTABLE))] };
  } catch (error) {
    // The first line of esbuild's message only counts the errors, so the second is reported.
    const [count = '', first = count] = messageOf(error).split('\n');
    return { kind: 'not-bundled', what: first };
  }
}
