import { channel } from 'node:diagnostics_channel';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { isMainThread } from 'node:worker_threads';
import { z } from 'zod';
import { programFolder, TYPESCRIPT_LOADERS } from '../installation.ts';
import { defineScenario } from './define-scenario.ts';
import * as timeLine from './time-line.ts';

type Exports = Readonly<Record<string, unknown>>;

/** Publishes the path of each file that a scenario is made of before it is read, for `--watch`. */
export const inputFiles = channel('evenkeel:input-file');

/**
 * Imports a user's module and returns its exports as written. Outside a package Node treats the file as CommonJS and
 * wraps the exports in a default export, which is unwrapped here.
 */
export async function importModule(path: string): Promise<Exports> {
  inputFiles.publish(path);
  // A process that runs the sources can import TypeScript already.
  if (programFolder !== undefined || !isMainThread) await import(TYPESCRIPT_LOADERS);
  const module: Exports = await import(pathToFileURL(path).href);
  const { default: wrapped } = module;
  return isExports(wrapped) ? wrapped : module;
}

/**
 * Imports a module that usually exports plain data and imports only `evenkeel`, as a scenario does. Such a module is
 * evaluated directly, since the TypeScript loaders cost each thread half a second. All other modules, and modules whose
 * evaluation fails, go through {@link importModule}.
 */
export async function importData(path: string): Promise<Exports> {
  const exported = await evaluateDirectly(path).catch(() => undefined);
  return exported === undefined || holdsCode(exported) ? importModule(path) : exported;
}

/** Like {@link importData}, for callers that run none of the module's functions and so need no source maps. */
export async function importForListing(path: string): Promise<Exports> {
  return (await evaluateDirectly(path).catch(() => undefined)) ?? importModule(path);
}

async function evaluateDirectly(path: string): Promise<Exports | undefined> {
  const source = await readFile(path, 'utf8');
  if (/\bimport\s*[.(]/.test(source)) return undefined;
  const { transform }: typeof import('esbuild') = createRequire(TYPESCRIPT_LOADERS)('esbuild');
  const { code } = await transform(source, { loader: 'ts', format: 'cjs', banner: "'use strict';" });
  if (/\brequire\b(?!\("evenkeel"\))/.test(code)) return undefined;
  const module = { exports: {} };
  compileFunction(code, ['module', 'require'])(module, () => ({ defineScenario, z, ...timeLine }));
  return isExports(module.exports) ? module.exports : undefined;
}

/** Whether a value is a function or has one among its own fields, at any depth. */
export function holdsCode(value: unknown, seen = new Set<object>()): boolean {
  if (typeof value !== 'object' || value === null || seen.has(value)) return typeof value === 'function';
  seen.add(value);
  return Object.values(value).some((inner) => holdsCode(inner, seen));
}

function isExports(value: unknown): value is Exports {
  return typeof value === 'object' && value !== null && '__esModule' in value;
}
