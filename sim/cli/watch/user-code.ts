import { resolve } from 'node:path';
import { build } from '../../bundler.ts';
import { isEvenkeelFile } from '../../experiment/custom/modules/call-stack.ts';

/** The imports that hold no state of the user's. A package is never loaded again, and may hold some. */
const STATELESS_IMPORT = /^(evenkeel|(node:)?(assert|buffer|crypto))(\/|$)/;

/** Through these globals, code can leave anything behind in its thread. */
const OPEN_GLOBALS = ['globalThis', 'global', 'process', 'eval', 'Function', 'setInterval', 'setTimeout'];
const BUILT_INS = [
  ...Object.getOwnPropertyNames(globalThis).filter((name) => /^(?!NaN|Infinity)[A-Z]/.test(name)),
  'console',
];

/** esbuild replaces only the names that really refer to a global, so the same words in strings and fields are safe. */
const MARKERS = Object.fromEntries([
  ...BUILT_INS.map((name) => [name, '$builtIn']),
  ...OPEN_GLOBALS.map((name) => [name, '$open']),
]);

const SIGNS_OF_LASTING_STATE = [
  /\$open\b/,
  /\$builtIn(\.\w+|\[.*?\])+([-+*/&|?]{0,2}=(?!=)|\+\+|--)|(\+\+|--)\$builtIn/,
  // A built-in object that is assigned or passed on may be changed under another name.
  /(?<!new |extends |instanceof |\.filter\(|\.map\()\$builtIn(?![.([])/,
  /\.(prototype|__proto__|[gs]etPrototypeOf)\b/,
  /\b(__require|import)\(/,
];

/**
 * Reads a module and all that it imports from the project, and returns whether a thread that has run this code can
 * forget it by loading the modules again. In doubt it cannot.
 *
 * @param onFile - Gets each file before it is parsed, so also one with a syntax error.
 */
export async function inspectUserCode(entry: string, onFile: (file: string) => void): Promise<boolean> {
  const built = await build({
    entryPoints: [entry],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    define: MARKERS,
    treeShaking: false,
    minifyWhitespace: true,
    legalComments: 'none',
    metafile: true,
    write: false,
    logLevel: 'silent',
    plugins: [{ name: 'watch', setup: (each) => each.onLoad({ filter: /./ }, ({ path }) => void onFile(path)) }],
  }).catch(() => undefined);
  if (built === undefined) return false;
  const canBeForgotten = Object.entries(built.metafile.inputs).every(
    ([file, { format, imports }]) =>
      // CommonJS is not strict, so any assignment may create a global.
      format !== 'cjs' &&
      !isEvenkeelFile(resolve(file)) &&
      imports.every(({ external, path }) => !external || STATELESS_IMPORT.test(path)),
  );
  return (
    canBeForgotten && built.outputFiles.every(({ text }) => !SIGNS_OF_LASTING_STATE.some((sign) => sign.test(text)))
  );
}
