import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { isAbsolute } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from '../../../bundler.ts';
import { HOME } from '../../../installation.ts';
import { isInNodeModules } from './call-stack.ts';
import { transitiveImportsOf } from './import-module.ts';

/** Custom code as Node really loads it, with its packages but without evenkeel. */
export interface CodeDigest {
  /** A hash of the code. It ignores where the project lies, and comments and types in the project's own files. */
  readonly digest: string;
  /** All modules that the code asks for; files by their real paths. */
  readonly modules: ReadonlySet<string>;
  /** A module of Node through which the code may read input unobserved, such as `node:net`. */
  readonly unobserved: string | undefined;
  /** Whether the code uses globals, and so may share state with modules that it does not import. */
  readonly usesGlobals: boolean;
}

/** @throws Error if a file never finishes loading, or can't be read or compiled */
export async function digestLoadedCode(files: readonly string[]): Promise<CodeDigest> {
  const graph = await importGraph(files);
  const all = [...graph.keys()];
  const texts = await codeOf(all.filter(isAbsolute));
  const places = new Map(all.map((module, i) => [module, i]));
  const hash = createHash('sha256');
  for (const [module, imported] of graph) {
    const text = texts.get(module) ?? module;
    hash.update(`${imported.map((each) => places.get(each))} ${text.length} `).update(text);
  }
  return {
    digest: hash.digest('hex'),
    modules: new Set(all),
    unobserved: all.find(isBuiltin),
    usesGlobals: [...texts.values()].some((text) => /\bglobal(This)?\b/.test(text)),
  };
}

/**
 * One of the `entries` that a thread loads may set a global, or configure a module that another imports. The returned
 * function gives the code of all entries that are so linked to some files; undefined if no other entry is.
 */
export function stateSharingCodeFinder(
  entries: readonly string[],
): (files: readonly string[]) => Promise<CodeDigest | undefined> {
  let loading: Promise<({ readonly file: string } & CodeDigest)[]> | undefined;
  return async (files) => {
    if (entries.every((file) => files.includes(file))) return undefined;
    loading ??= Promise.all(entries.map(async (file) => ({ file, ...(await digestLoadedCode([file])) })));
    const all = await loading;
    const linked = new Set(all.filter(({ file }) => files.includes(file)));
    const own = linked.size;
    for (const one of linked) for (const other of all) if (mayShareState(one, other)) linked.add(other);
    // The entries keep their order, since the last one to configure a module wins.
    return linked.size === own
      ? undefined
      : digestLoadedCode(all.flatMap((each) => (linked.has(each) ? each.file : [])));
  };
}

function mayShareState(one: CodeDigest, other: CodeDigest): boolean {
  return one.usesGlobals || other.usesGlobals || [...one.modules].some((module) => other.modules.has(module));
}

/** The files that Node loads for these modules. @throws Error if one never finishes loading */
export async function filesInImportGraph(files: readonly string[]): Promise<readonly string[]> {
  return [...(await importGraph(files)).keys()].filter(isAbsolute);
}

/** Each module with those that it imports, in an order that depends neither on timing nor on the project's place. */
async function importGraph(files: readonly string[]): Promise<ReadonlyMap<string, readonly string[]>> {
  const graph = new Map<string, string[]>();
  for (const file of files) {
    const imports = (await transitiveImportsOf(file)).toSorted((a, b) => (a.specifier < b.specifier ? -1 : 1));
    const byParent = Map.groupBy(imports, ({ parent }) => parent);
    const entry = imports.find(({ specifier }) => specifier === pathToFileURL(file).href);
    const reached = new Set([entry?.module ?? (await realpath(file))]);
    for (const module of reached) {
      const imported = (byParent.get(module) ?? []).map((each) => each.module);
      graph.set(module, [...(graph.get(module) ?? []), ...imported]);
      for (const each of imported) reached.add(each);
    }
  }
  return graph;
}

/** The project's own modules are compiled, under its tsconfig.json. All other files count byte for byte. */
async function codeOf(modules: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const own = modules.filter((file) => !isInNodeModules(file) && /\.[cm]?[jt]sx?$/.test(file));
  const { outputFiles } = await build({
    entryPoints: own.map((file, i) => ({ in: file, out: String(i) })),
    absWorkingDir: HOME,
    outdir: 'unwritten',
    minifyWhitespace: true,
    legalComments: 'none',
    write: false,
    logLevel: 'silent',
  });
  const compiled = new Map(outputFiles.map(({ path, text }) => [own[Number(/(\d+)\.js$/.exec(path)?.[1])], text]));
  return new Map(modules.map((file) => [file, compiled.get(file) ?? readFileSync(file, 'latin1')]));
}
