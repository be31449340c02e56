import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isDefinition } from '../../../algorithms/algorithm.ts';
import { type FieldIssue, messageOf, UserError } from '../../../base/errors.ts';
import { isPipe } from '../../../input/pipes.ts';
import { isLogFormatFile } from '../../custom/load-plugins.ts';
import { importDataModule, inputFileChannel, mayExportDefault } from '../../custom/modules/import-module.ts';
import { displayPath, isYamlOrJson } from './find.ts';
import { isAtOrBelow } from './override.ts';
import { migrateSavedTrial } from './saved-trials.ts';
import { ScenarioDocument } from './scenario-text.ts';
import type { SettingAssignment } from './set-path.ts';

/** The content of a scenario file, not yet validated. */
export interface RawScenarioFile {
  /** The file's name in error messages. */
  readonly file: string;
  readonly raw: unknown;
  /** The source of a YAML or JSON scenario, for line numbers. */
  readonly text?: ScenarioDocument;
}

/** Thrown for a module that exports no scenario, such as a custom algorithm in the folder of scenarios. */
export class NoScenarioExportError extends UserError {}

/**
 * A `catch` handler for loading all files of a folder: ignores files that hold no scenario, and rethrows other errors.
 */
export function ignoreNoScenarioExport(error: unknown): undefined {
  if (!(error instanceof NoScenarioExportError)) throw error;
}

/**
 * Reads a scenario file: the default export of a module, or the content of YAML or JSON.
 *
 * @throws UserError if it can't be loaded, or holds no scenario at all.
 */
export async function readScenario(path: string, file: string, load = importDataModule): Promise<RawScenarioFile> {
  inputFileChannel.publish(path);
  if (isYamlOrJson(path) || isPipe(path)) {
    const text = await ScenarioDocument.read(path, file);
    return { file, text, raw: migrateSavedTrial(text.raw) };
  }
  // A file without a default export is not imported, because it may be a script with side effects.
  const importScenario = async () => ((await mayExportDefault(path)) ? load(path) : {});
  const module = await importScenario().catch((error: unknown) => {
    throw new UserError(`${file}: can't be loaded: ${messageOf(error)}`);
  });
  if ('default' in module && !isDefinition(module['default'])) return { file, raw: module['default'] };
  throw new NoScenarioExportError(`${file}: no scenario; accepted: export default defineScenario({ … })`);
}

/** Adds line numbers to the issues of this file, except for values that the command line set. */
export function withLineNumbers(
  issues: readonly FieldIssue[],
  { file, text }: Omit<RawScenarioFile, 'raw'>,
  settings: readonly SettingAssignment[] = [],
): FieldIssue[] {
  return issues.map((issue) => {
    const { variant, option, set, key } = issue;
    const path = variant === undefined ? issue.path : `variants.${variant}`;
    const isSet =
      (variant === undefined && (option ?? set) !== undefined) ||
      settings.some((setting) => isAtOrBelow({ path }, setting.path));
    return issue.file !== file || isSet ? issue : { ...issue, position: text?.positionOf(path, key) };
  });
}

/** Fields of a scenario that name a file. */
const FILES: readonly (string | undefined)[] = ['import', 'file', 'trace', 'profile', 'elseProfile'];
/**
 * Fields that hold algorithms or their options. These fields are not searched for file names, since custom options may
 * mean anything.
 */
const ALGORITHM_FIELDS: readonly (string | undefined)[] = ['balancer', 'placement', 'rebalancer', 'options'];

/**
 * Rewrites the paths of files that lie beside the scenario, so that they are relative to the working directory, from
 * which all files are opened.
 */
export function rebaseFilePaths(raw: unknown, file: string, workingDir: string): unknown {
  const locate = (name: string) => {
    const path = resolve(dirname(file), name);
    const place = existsSync(path) ? displayPath(workingDir, path) : name;
    inputFileChannel.publish(place);
    return place;
  };
  const withPathsRewritten = (value: unknown, path: string): unknown => {
    const field = path.split('.').at(-1);
    if (typeof value === 'string')
      return FILES.includes(field) || (field === 'format' && isLogFormatFile(value)) ? locate(value) : value;
    if (ALGORITHM_FIELDS.includes(field)) return value;
    if (Array.isArray(value)) return value.map((item) => withPathsRewritten(item, ''));
    if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
    return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, withPathsRewritten(inner, name)]));
  };
  return withPathsRewritten(raw, '');
}
