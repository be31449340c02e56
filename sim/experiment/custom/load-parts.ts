import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type Custom, completed, isDefinition } from '../../algorithms/algorithm.ts';
import type { BalancerDefinition } from '../../algorithms/balancers/balancer.ts';
import type { PlacementDefinition } from '../../algorithms/placements/placement.ts';
import type { RebalancerDefinition } from '../../algorithms/rebalancers/rebalancer.ts';
import { isObject } from '../../input/fields.ts';
import type { TraceFormat } from '../../traffic/readers/format.ts';
import type { CustomLayer, CustomLogFormat } from '../custom-parts.ts';
import { families, type TrialScenario } from '../scenario.ts';
import { guardedBalancer } from './guarded-balancer.ts';
import { guardedLayer } from './guarded-layer.ts';
import { guardedLogFormat } from './guarded-log-format.ts';
import { guardedPlacement } from './guarded-placement.ts';
import { guardedRebalancer } from './guarded-rebalancer.ts';
import type { PartKind } from './part-failure.ts';
import { checkDefinition, importPart } from './part-file.ts';

/** A custom part of a loaded scenario. */
export interface PartOrigin {
  readonly kind: PartKind;
  readonly name: string;
  /** The entry file: the one that the scenario names, or the scenario itself. */
  readonly file: string;
  /** Its name, with path and digest of its file. */
  readonly label: string;
}

/** Where a scenario may name each kind of part. */
const PLACES: readonly (readonly [PartKind, RegExp])[] = [
  ...families.map((family) => [family, new RegExp(`^(cluster|variant)\\.${family}(\\.name)?$`)] as const),
  ['figure', /^figures\.\d+(\.name)?$/],
  ['check', /^checks\.custom\.\d+(\.name)?$/],
  ['layer', /^cluster\.settings\.gateway\.middleware\.\d+(\.name)?$/],
  ['log format', /^traffic\.(loads\..+\.)?format$/],
];

const MODULE = /\.[cm]?[jt]s$/;
/** Names of shipped parts have neither dots nor slashes. */
export const MODULE_PATH = new RegExp(`/|${MODULE.source}`);

export function isPath(choice: string): boolean {
  return MODULE_PATH.test(choice);
}

/** A slash does not imply a path here: a server's `log_format` may contain slashes. */
export function isFormatFile(format: string): boolean {
  return MODULE.test(format);
}

/**
 * Replaces each path of a custom part with its definition, and guards every definition.
 *
 * @param file - The scenario's file. Paths are relative to it, or else to `root`.
 * @param place - The scenario's name in errors.
 * @throws UserError if a file can't be loaded or exports no definition.
 */
export function withCustomParts(raw: unknown, file: string, root: string, place: string): Promise<unknown> {
  return partLoader(file, root, (path) => `${place}: ${path.join('.')}`)(raw, []);
}

/** The same for a file that has at its top what a scenario has under `cluster`. */
export function withCustomClusterParts(cluster: unknown, file: string, root: string): Promise<unknown> {
  return partLoader(file, root, (path) => path.slice(1).join('.'))(cluster, ['cluster']);
}

function partLoader(file: string, root: string, placeOf: (path: readonly string[]) => string) {
  const partAt = async (kind: PartKind, value: unknown, where: string): Promise<unknown> => {
    if (kind === 'log format') return typeof value === 'string' ? logFormatOf(value, root, where) : value;
    if (isDefinition(value)) {
      if ('toJSON' in value) return value;
      checkDefinition(kind, value, where);
      return loaded(value, { kind, name: value.name, file, label: value.name }, String(value.create));
    }
    if (typeof value !== 'string' || !isPath(value)) return undefined;
    const beside = resolve(dirname(file), value);
    const found = [beside, resolve(root, value)].find(existsSync) ?? beside;
    const { definition, source, label } = await importPart(kind, found, value, where);
    return loaded(definition, { kind, name: definition.name, file: found, label }, source);
  };
  const replaced = async (value: unknown, path: readonly string[]): Promise<unknown> => {
    const field = fieldAt(path);
    const [kind] = PLACES.find(([, pattern]) => pattern.test(field)) ?? [];
    const part = kind && (await partAt(kind, value, placeOf(path).replace(/\.name$/, '')));
    // The gateway takes only the long form.
    if (part !== undefined) return kind === 'layer' && !field.endsWith('.name') ? { name: part } : part;
    if (!isPlain(value) || path.at(-1) === 'options') return value;
    const entries: [string, unknown][] = [];
    for (const [key, inner] of Object.entries(value)) entries.push([key, await replaced(inner, [...path, key])]);
    return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
  };
  return replaced;
}

/** The field that a value stands for: the keys of a variant's `set` are paths from the top of the scenario. */
function fieldAt(path: readonly string[]): string {
  if (path[0] !== 'variants') return path.join('.');
  return (path[2] === 'set' ? path.slice(3) : ['variant', ...path.slice(2)]).join('.');
}

function isPlain(value: unknown): value is object {
  return Array.isArray(value) || (isObject(value) && [Object.prototype, null].includes(Object.getPrototypeOf(value)));
}

/** The custom format in a file, or else the name as it is. @throws UserError if the file can't be loaded */
export async function logFormatOf(format: string, root: string, place: string): Promise<string | TraceFormat> {
  if (!isFormatFile(format)) return format;
  const file = resolve(root, format);
  const { definition, label } = await importPart('log format', file, format, place);
  const origin: PartOrigin = { kind: 'log format', name: definition.name, file, label };
  // Serializes to its path, because commands pass traffic on as settings.
  return Object.assign(guardedLogFormat(definition as CustomLogFormat, label), { origin, toJSON: () => format });
}

function loaded(definition: object, origin: PartOrigin, code: string): object {
  const layout = origin.kind === 'placement' && /['"`]data-\d/.test(code) && { namesNodes: true };
  return { ...guarded(origin.kind, definition), ...layout, origin, toJSON: () => origin.label };
}

/** Shipped parts run without guards, which cost each call some time: their test suites hold them to the same contract. */
function guarded(kind: PartKind, definition: object): object {
  switch (kind) {
    case 'balancer':
      return guardedBalancer(completed(definition as Custom<BalancerDefinition<unknown>>));
    case 'placement':
      return guardedPlacement(completed(definition as Custom<PlacementDefinition<unknown>>));
    case 'rebalancer':
      return guardedRebalancer(completed(definition as Custom<RebalancerDefinition<unknown>>));
    case 'layer':
      return guardedLayer(definition as CustomLayer);
    default:
      // CustomMeasures guards figures and checks.
      return definition;
  }
}

/** Whether balancer, placement or rebalancer is a custom one. */
export function hasCustomAlgorithms({ cluster }: TrialScenario): boolean {
  return families.some((family) => typeof cluster[family].name !== 'string');
}

/** All custom code that a scenario runs. */
export function customParts({ cluster, figures = [], checks, traffic }: TrialScenario): readonly PartOrigin[] {
  const layers = [cluster.settings.gateway['middleware']].flat();
  const choices = [...families.map((family) => cluster[family]), ...layers, ...figures, ...(checks.custom ?? [])];
  const loads = 'loads' in traffic ? Object.values(traffic.loads) : [traffic];
  return [
    ...choices.map((choice) => isObject(choice) && 'name' in choice && choice['name']),
    ...loads.map((load) => 'format' in load && load.format),
  ].flatMap((part) => (isLoaded(part) ? [part.origin] : []));
}

function isLoaded(part: unknown): part is { readonly origin: PartOrigin } {
  return isObject(part) && 'origin' in part;
}

export function customFiles(scenario: TrialScenario): readonly string[] {
  return customParts(scenario).map(({ file }) => file);
}

export function hasCustomLayer(scenario: TrialScenario): boolean {
  return customParts(scenario).some(({ kind }) => kind === 'layer');
}
