import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isDefinition } from '../../algorithms/algorithm.ts';
import { FieldError, type FieldIssue, issuesOf } from '../../base/errors.ts';
import { isObject } from '../../input/fields.ts';
import type { TraceFormat } from '../../traffic/readers/format.ts';
import type { CustomLogFormat } from '../schema/custom-parts.ts';
import { families } from '../schema/scenario-schema.ts';
import { guardedLogFormat } from './guarded-log-format.ts';
import type { PluginKind } from './plugin-error.ts';
import { checkDefinition, importPlugin } from './plugin-file.ts';
import { guardedPlugin, type PluginOrigin } from './plugins.ts';

/** Where a scenario may name each kind of plugin. */
const PLACES: readonly (readonly [PluginKind, RegExp])[] = [
  ...families.map((family) => [family, new RegExp(`^(cluster|variant)\\.${family}(\\.name)?$`)] as const),
  ['figure', /^figures\.\d+(\.name)?$/],
  ['check', /^checks\.custom\.\d+(\.name)?$/],
  ['layer', /^cluster\.settings\.gateway\.middleware\.\d+(\.name)?$/],
  ['log format', /^traffic\.(loads\..+\.)?format$/],
];

const MODULE = /\.[cm]?[jt]s$/;
/** Matches a plugin's path. Names of shipped plugins have neither dots nor slashes. */
export const PLUGIN_PATH_PATTERN = /\/|\.\w+$/;

export function isPluginPath(choice: string): boolean {
  return PLUGIN_PATH_PATTERN.test(choice);
}

/** A slash does not imply a path here: a server's `log_format` may contain slashes. */
export function isLogFormatFile(format: string): boolean {
  return MODULE.test(format);
}

/**
 * Replaces each path of a plugin with its definition, and guards every definition.
 *
 * @param file - The scenario's file. Paths are relative to it, or else to `root`.
 * @param place - The scenario's name in errors.
 * @throws UserError if a file can't be loaded or exports no definition.
 */
export function withPluginsLoaded(raw: unknown, file: string, root: string, place: string): Promise<unknown> {
  return partLoader(file, root, (path) => ({ file: place, path: path.join('.') }))(raw, []);
}

/** Loads the plugins of a file whose top level holds the fields that a scenario has under `cluster`. */
export function withClusterPluginsLoaded(cluster: unknown, file: string, root: string): Promise<unknown> {
  return partLoader(file, root, (path) => ({ path: path.slice(1).join('.') }))(cluster, ['cluster']);
}

function partLoader(file: string, root: string, placeOf: (path: readonly string[]) => FieldIssue) {
  const pluginAt = async (kind: PluginKind, value: unknown): Promise<unknown> => {
    if (kind === 'log format') return typeof value === 'string' ? resolveLogFormat(value, root, '') : value;
    if (isDefinition(value)) {
      if ('toJSON' in value) return value;
      checkDefinition(kind, value);
      return asLoadedPlugin(value, { kind, name: value.name, file, label: value.name }, String(value.create));
    }
    if (typeof value !== 'string' || !isPluginPath(value)) return undefined;
    const beside = resolve(dirname(file), value);
    const found = [beside, resolve(root, value)].find(existsSync) ?? beside;
    const { definition, source, label, program } = await importPlugin(kind, found, value, '');
    return asLoadedPlugin(definition, { kind, name: definition.name, file: found, label, program }, source);
  };
  const withPartsLoaded = async (value: unknown, path: readonly string[]): Promise<unknown> => {
    const field = fieldAt(path);
    const [kind] = PLACES.find(([, pattern]) => pattern.test(field)) ?? [];
    const plugin =
      kind &&
      (await pluginAt(kind, value).catch((error: unknown) => {
        throw new FieldError(issuesOf(error), placeOf(path.at(-1) === 'name' ? path.slice(0, -1) : path));
      }));
    // The gateway accepts a layer only in the form `{ name }`.
    if (plugin !== undefined) return kind === 'layer' && !field.endsWith('.name') ? { name: plugin } : plugin;
    if (!isArrayOrPlainObject(value) || path.at(-1) === 'options') return value;
    const entries: [string, unknown][] = [];
    for (const [key, inner] of Object.entries(value)) entries.push([key, await withPartsLoaded(inner, [...path, key])]);
    return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
  };
  return withPartsLoaded;
}

/**
 * The scenario field that a path refers to. The keys of a variant's `set` are themselves paths from the scenario's top.
 */
function fieldAt(path: readonly string[]): string {
  if (path[0] !== 'variants') return path.join('.');
  return (path[2] === 'set' ? path.slice(3) : ['variant', ...path.slice(2)]).join('.');
}

export function isArrayOrPlainObject(value: unknown): value is object {
  return Array.isArray(value) || (isObject(value) && [Object.prototype, null].includes(Object.getPrototypeOf(value)));
}

/**
 * Loads a custom log format if `format` is a file; a shipped format's name is returned unchanged.
 *
 * @throws UserError if the file can't be loaded
 */
export async function resolveLogFormat(format: string, root: string, place: string): Promise<string | TraceFormat> {
  if (!isLogFormatFile(format)) return format;
  const file = resolve(root, format);
  const { definition, label } = await importPlugin('log format', file, format, place);
  const origin: PluginOrigin = { kind: 'log format', name: definition.name, file, label };
  // The format serializes to its path, because commands pass traffic on as settings.
  return Object.assign(guardedLogFormat(definition as CustomLogFormat, label), { origin, toJSON: () => format });
}

function asLoadedPlugin(definition: object, origin: PluginOrigin, code: string): object {
  // Looks for node ids in the code. A compiled program has its strings without quotes, so library names and versions
  // such as `metadata-1.2` must not match.
  const nodeId = code.includes('\0') ? /(?<!meta)data-\d+(?![.\d])/ : /['"`]data-\d/;
  const layout = origin.kind === 'placement' && nodeId.test(code) && { namesNodes: true };
  return { ...guardedPlugin(definition, origin), ...layout };
}
