import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { build, type Plugin } from 'esbuild';
import { writeWhole } from '../../sim/files.ts';
import { HOME, programFolder } from '../../sim/installation.ts';
import { digest } from './style.ts';

/** The scripts of a report, minified. */
export interface PageScripts {
  readonly boot: string;
  /** Packed in advance: compressing it for each report takes a tenth of a second. */
  readonly application: { readonly packed: string; readonly digest: string };
}

let bundled: Promise<PageScripts> | null = null;

const KEPT = 'page-scripts.json.gz';

/** The scripts are the same for every report, so a built program keeps them. */
export function pageScripts(): Promise<PageScripts> {
  bundled ??= programFolder === undefined ? bundleBoth().then(({ scripts }) => scripts) : kept(programFolder);
  return bundled;
}

async function kept(folder: string): Promise<PageScripts> {
  if (!existsSync(join(folder, KEPT))) await keepPageScripts(folder);
  return JSON.parse(gunzipSync(await readFile(join(folder, KEPT))).toString());
}

/** Bundles the scripts into the folder of a built program. Gives the files that went into them. */
export async function keepPageScripts(folder: string): Promise<readonly string[]> {
  const { scripts, inputs } = await bundleBoth();
  await writeWhole(join(folder, KEPT), gzipSync(JSON.stringify(scripts)));
  return inputs;
}

async function bundleBoth() {
  const [boot, application] = await Promise.all([bundle('boot'), bundle('app')]);
  return {
    scripts: { boot: boot.text, application: { packed: pack(application.text, 9), digest: digest(application.text) } },
    inputs: [...boot.inputs, ...application.inputs],
  };
}

async function bundle(entry: 'boot' | 'app') {
  const result = await build({
    entryPoints: [`reports/page/browser/${entry}.ts`],
    absWorkingDir: HOME,
    metafile: true,
    bundle: true,
    minify: true,
    write: false,
    format: 'iife',
    target: 'es2022',
    legalComments: 'none',
    charset: 'ascii',
    plugins: [slimVega],
    logLevel: 'silent',
  });
  const [file] = result.outputFiles;
  if (file === undefined) throw new Error(`page script ${entry}: esbuild gave no output`);
  return { text: file.text, inputs: Object.keys(result.metafile.inputs) };
}

/** The parts of Vega that the charts use. All of it is a third larger again: maps, force layouts, word clouds, trees. */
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

export function pack(text: string, level = 6): string {
  return gzipSync(text, { level }).toString('base64');
}
