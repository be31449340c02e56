import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Plugin } from 'esbuild';
import { z } from 'zod';
import { writeAtomically } from '../../../sim/base/files.ts';
import { build } from '../../../sim/bundler.ts';
import { programFolder } from '../../../sim/installation.ts';
import { sourceFolder, sourceResolution } from '../../../sim/packed-sources.ts';
import { cspHash } from './style.ts';

const scriptsSchema = z.object({
  boot: z.string(),
  /** The application is compressed once, because compressing it for each report would take a tenth of a second. */
  application: z.object({ packed: z.string(), digest: z.string() }),
});

/** The scripts of a report, minified. */
export type PageScripts = z.infer<typeof scriptsSchema>;

/**
 * The entry points of the page's scripts. The package ships them as sources, because bundles would duplicate Vega,
 * which npm installs anyway.
 */
export const SCRIPT_ENTRY_POINTS = { boot: 'reports/page/browser/boot.ts', application: 'reports/page/browser/app.ts' };

let bundled: Promise<PageScripts> | null = null;

const CACHE_FILE = 'page-scripts.json.gz';

/** The bundled scripts. They are the same for every report, so a built program caches them in a file. */
export function pageScripts(): Promise<PageScripts> {
  bundled ??= programFolder === undefined ? bundlePageScripts() : cachedScripts(join(programFolder, CACHE_FILE));
  return bundled;
}

async function cachedScripts(file: string): Promise<PageScripts> {
  const cached = await readCachedScripts(file);
  if (cached !== undefined) return cached;
  const scripts = await bundlePageScripts();
  // If the installation is read-only, the write fails and each process bundles the scripts again.
  await writeAtomically(file, gzipSync(JSON.stringify(scripts))).catch(() => {});
  return scripts;
}

/** Reads the cached scripts; undefined if the file is missing or corrupt, which the gzip checksum detects. */
export async function readCachedScripts(file: string): Promise<PageScripts | undefined> {
  try {
    return scriptsSchema.parse(JSON.parse(gunzipSync(await readFile(file)).toString()));
  } catch {
    return undefined;
  }
}

async function bundlePageScripts(): Promise<PageScripts> {
  const [boot, application] = await Promise.all([
    bundle(SCRIPT_ENTRY_POINTS.boot),
    bundle(SCRIPT_ENTRY_POINTS.application),
  ]);
  return { boot, application: { packed: gzipBase64(application, 9), digest: cspHash(application) } };
}

async function bundle(entry: string): Promise<string> {
  const result = await build({
    entryPoints: [join(sourceFolder(), entry)],
    ...sourceResolution([slimVega]),
    bundle: true,
    minify: true,
    write: false,
    format: 'iife',
    target: 'es2022',
    legalComments: 'none',
    charset: 'ascii',
    logLevel: 'silent',
  });
  const [file] = result.outputFiles;
  if (file === undefined) throw new Error(`page script ${entry}: esbuild gave no output`);
  return file.text;
}

/** The parts of Vega that the charts use. The whole library is a third larger, with maps, force layouts and trees. */
const SLIM_VEGA = `
import { extend } from 'vega-util';
import { changeset, transforms } from 'vega-dataflow';
import * as transform from 'vega-transforms';
import * as layout from 'vega-view-transforms';
import * as encode from 'vega-encode';
import { View } from 'vega-view';
import { parse } from 'vega-parser';
extend(transforms, transform, layout, encode);
export { View, parse, changeset };
`;

const slimVega: Plugin = {
  name: 'slim-vega',
  setup(plugin) {
    plugin.onResolve({ filter: /^vega$/ }, () => ({ path: 'vega', namespace: 'slim' }));
    plugin.onLoad({ filter: /.*/, namespace: 'slim' }, () => ({
      contents: SLIM_VEGA,
      resolveDir: dirname(createRequire(import.meta.url).resolve('vega')),
    }));
  },
};

export function gzipBase64(text: string, level = 6): string {
  // A lower `memLevel` gives shorter blocks, which compress the payload's varied series better and faster.
  return gzipSync(text, { level, memLevel: 6 }).toString('base64');
}
