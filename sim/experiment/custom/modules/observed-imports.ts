import { createRequire, isBuiltin, Module, registerHooks } from 'node:module';
import { callerFilesOf, isModuleLoaderFile, modulePathOf } from './call-stack.ts';
import { onNewCodeVersion } from './reload.ts';

/** Records which module a thread really gets for each `import` and `require`. */

export interface ObservedImport {
  /** The file that imports. */
  readonly parent: string;
  readonly specifier: string;
  /** The loaded file, the name of a module of Node, or `missing:` and the specifier of a `require` that failed. */
  readonly module: string;
}

/** Modules of Node that read nothing, or whose reads are observed. */
const SAFE_BUILTINS = `assert buffer console constants crypto events fs module os path perf_hooks process punycode
  querystring stream string_decoder timers url util vm zlib`.split(/\s+/);

const imports = new Map<string, ObservedImport>();
let isObserving = false;

onNewCodeVersion(() => imports.clear());

/** All imports since {@link observeImports}, except those of evenkeel and of Node's modules that hide no read. */
export function observedImports(): readonly ObservedImport[] {
  return [...imports.values()];
}

/** Starts recording. Call this after the TypeScript loaders are registered: the last hook sees the final choice. */
export function observeImports(): void {
  if (isObserving) return;
  isObserving = true;
  observeRequire();
  registerHooks({
    resolve(specifier, context, next) {
      const parent = context.parentURL;
      const found = next(specifier, context);
      noteImport(parent, specifier, found.url);
      return found;
    },
  });
}

function observeRequire(): void {
  const original = Module.prototype.require;
  const seen = new Set<string>();
  onNewCodeVersion(() => seen.clear());
  Module.prototype.require = function observed(this: Module, id: string) {
    const key = `${this.filename}\0${id}`;
    if (!seen.has(key)) {
      seen.add(key);
      // `createRequire` takes any path, so only the stack says which module requires.
      const parent = callerFilesOf(observed, 5).find((file) => !isModuleLoaderFile(file));
      noteImport(parent ?? this.filename, id, resolveModule(id, this));
    }
    return original.call(this, id);
  };
}

function resolveModule(id: string, { filename }: Module): string {
  try {
    return createRequire(filename).resolve(id);
  } catch {
    // Code that does without a module may act otherwise once it is there.
    return `missing:${id}`;
  }
}

function noteImport(from: string | undefined, specifier: string, to: string): void {
  if (from === undefined || /^evenkeel(\/|$)/.test(specifier)) return;
  if (isBuiltin(to) && SAFE_BUILTINS.includes(to.replace(/^node:|\/.*/g, ''))) return;
  const parent = modulePathOf(from);
  const module = modulePathOf(to);
  imports.set(`${parent}\0${specifier}\0${module}`, { parent, specifier, module });
}
