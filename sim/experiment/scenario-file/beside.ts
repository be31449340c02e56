import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isFormatFile } from '../custom/load-parts.ts';
import { inputFiles } from '../import-module.ts';
import { placeOf } from './find.ts';

/** Fields of a scenario that name a file. */
const FILES: readonly (string | undefined)[] = ['import', 'file', 'trace', 'profile', 'elseProfile'];
/** These hold options of custom parts, whose fields may mean anything. */
const PARTS: readonly (string | undefined)[] = ['balancer', 'placement', 'rebalancer', 'options'];

/** Rewrites paths of files beside the scenario `file` as relative to the working directory, from which all files are opened. */
export function withFilesBeside(raw: unknown, file: string, started: string): unknown {
  const found = (name: string) => {
    const path = resolve(dirname(file), name);
    const place = existsSync(path) ? placeOf(started, path) : name;
    inputFiles.publish(place);
    return place;
  };
  const replaced = (value: unknown, path: string): unknown => {
    const field = path.split('.').at(-1);
    if (typeof value === 'string')
      return FILES.includes(field) || (field === 'format' && isFormatFile(value)) ? found(value) : value;
    if (PARTS.includes(field)) return value;
    if (Array.isArray(value)) return value.map((item) => replaced(item, ''));
    if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
    return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, replaced(inner, name)]));
  };
  return replaced(raw, '');
}
