import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { BuildOptions } from 'esbuild';
import { z } from 'zod';
import { gzipBase64 } from '../../../reports/page/document/bundle.ts';
import { policyHash } from '../../../reports/page/document/style.ts';
import { build } from '../../bundler.ts';
import { externalInputOf } from '../../experiment/runner/program.ts';
import { messageOf } from '../../experiment/user-error.ts';
import { isReplaceable, writeWhole } from '../../files.ts';
import { isPackaged, programFolder } from '../../installation.ts';
import { PACKED_SOURCES, sourceFolder } from '../../packed-sources.ts';
import type { Obstacle } from './obstacle.ts';

/** A package has these among its packed sources, so it needs no second, built simulator. */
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

/** Both scripts are packed. */
const bundleSchema = z.object({
  application: z.object({ packed: z.string(), digest: z.string(), style: z.string() }),
  simulator: z.string(),
});

export type Bundle = z.infer<typeof bundleSchema>;

let built: Promise<Bundle> | undefined;

/** The code that all playgrounds share. It is kept in the folder `cache` until evenkeel changes. */
export function sharedBundle(cache: string | undefined): Promise<Bundle> {
  built ??= loadOrBuildBundle(cache);
  return built;
}

async function loadOrBuildBundle(cache: string | undefined): Promise<Bundle> {
  if (cache === undefined || programFolder === undefined) return buildSharedBundle();
  // The name of a checkout's program changes with each of its scripts.
  const sources = await readFile(
    isPackaged ? PACKED_SOURCES : join(sourceFolder(), PLAYGROUND_SOURCES.style),
    'latin1',
  );
  const key = policyHash(programFolder + sources);
  const file = join(cache, 'playground.json');
  try {
    return bundleSchema.extend({ key: z.literal(key) }).parse(JSON.parse(await readFile(file, 'utf8')));
  } catch {
    const bundle = await buildSharedBundle();
    // The trials have warned already of a cache that can't be written. A file of the user's only costs a new build.
    if (isReplaceable(file, 'bundle of a playground'))
      await writeWhole(file, JSON.stringify({ key, ...bundle }), { sync: false }).catch(() => {});
    return bundle;
  }
}

async function buildSharedBundle(): Promise<Bundle> {
  const absWorkingDir = sourceFolder();
  const [application = '', simulator = '', style = ''] = await Promise.all(
    Object.values(PLAYGROUND_SOURCES).map(async (entry) => {
      const { outputFiles } = await build({
        ...BROWSER_BUILD_OPTIONS,
        entryPoints: [entry],
        absWorkingDir,
        minify: true,
      });
      return outputFiles[0]?.text;
    }),
  );
  return {
    application: { packed: gzipBase64(application), digest: policyHash(application), style },
    simulator: gzipBase64(simulator),
  };
}

export interface CustomCode {
  /** Declares the function that browser/worker.ts calls. */
  readonly script: string;
  /** What it uses that may give other results in a browser than in Node. */
  readonly unportable: readonly string[];
}

const UNPORTABLE = /\bMath\.(a?(sin|cos|tan)h?|atan2|cbrt|exp|expm1|hypot|log(1p|2|10)?|pow)\b|\*\*|\blocaleCompare\b/g;

/** The user's parts, with all that they import but evenkeel. */
export async function bundleCustomCode(files: readonly string[], root: string): Promise<CustomCode | Obstacle> {
  const declared = (code: string) => `function customCode(module, require) {\n${code}\n}`;
  if (files.length === 0) return { script: declared(''), unportable: [] };
  const imports = files.map((file, i) => `import * as part${i} from ${JSON.stringify(file)};`);
  const contents = `${imports.join('\n')}\nexport default [${files.map((_, i) => `part${i}`)}];`;
  try {
    const outside = await externalInputOf(files);
    if (outside !== undefined) return { kind: 'needs-node', what: outside.replace(/\W+$/, '') };
    const options = { format: 'cjs', minify: true, keepNames: true, stdin: { contents, resolveDir: root } } as const;
    const { outputFiles } = await build({ ...BROWSER_BUILD_OPTIONS, ...options, external: ['evenkeel'] });
    const code = outputFiles[0]?.text ?? '';
    // A package may ask first whether there is one.
    if (/\bBuffer\./.test(code) && !code.includes('typeof Buffer')) return { kind: 'needs-node', what: 'Buffer' };
    return { script: declared(code), unportable: [...new Set(code.match(UNPORTABLE))] };
  } catch (error) {
    // The first line only counts the errors.
    const [count = '', first = count] = messageOf(error).split('\n');
    return { kind: 'not-bundled', what: first };
  }
}
