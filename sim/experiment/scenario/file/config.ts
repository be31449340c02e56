import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { FieldError, messageOf, UserError } from '../../../base/errors.ts';
import { accepted, strict, text, wholeFromOne } from '../../../input/fields.ts';
import { fieldIssueOf } from '../../../input/readable-issues.ts';
import { importDataModule, inputFileChannel } from '../../custom/modules/import-module.ts';
import { ScenarioDocument } from './scenario-text.ts';

export const CONFIG_FILES = ['evenkeel.config.ts', 'evenkeel.config.json'];

/** Folder for records and reports, unless the configuration names another. */
export const DEFAULT_OUTPUT_DIR = 'reports/out';

const configSchema = strict({
  /** Folders in which names of scenarios are looked up, before the shipped ones. */
  scenarios: z.union([text, z.array(text)], accepted('a folder, or a list of folders')).optional(),
  /** Folder for records and reports. */
  out: text.optional(),
  /** Folder of the trial cache; false to run every trial. */
  cache: z.union([text, z.literal(false)], accepted('a folder, or false')).optional(),
  /** Folder of the gate's scenarios. */
  suite: text.optional(),
  /** Folder of the gate's baselines. */
  baselines: text.optional(),
  /**
   * If true, a custom algorithm fails the gate when one of its traits or costs gets worse; `except` lists traits that
   * may get worse. If false, traits are not measured. By default, the findings are only notes.
   */
  traits: z
    .union([z.boolean(), strict({ except: z.array(text) })], accepted('true, false, or { except: [names of traits] }'))
    .optional(),
  /** The maximum number of worker threads. */
  jobs: wholeFromOne.optional(),
  /** File that gets the result of `compare`, `merge` and `gate` as JUnit XML. */
  junit: text.optional(),
  /** File that gets the result of `compare`, `merge` and `gate` as Markdown. */
  markdown: text.optional(),
});

/**
 * A project's defaults for the command line, in `evenkeel.config.ts` or `evenkeel.config.json`.
 *
 * @example
 * ```ts
 * export default { scenarios: ['load-tests'], out: 'build/evenkeel', jobs: 4 } satisfies Config;
 * ```
 */
export type Config = z.input<typeof configSchema>;

/** Reads the configuration of the project in `root`; empty if it has none. @throws UserError if it is invalid */
export async function readConfig(root: string): Promise<Config> {
  const [file, other] = CONFIG_FILES.filter((name) => existsSync(join(root, name)));
  if (file === undefined) return {};
  if (other !== undefined) throw new UserError(`found both ${file} and ${other}; accepted: one of them`);
  const { data, error } = configSchema.safeParse(await contentOf(join(root, file), file), { reportInput: true });
  if (data !== undefined) return data;
  throw new FieldError(error.issues.map((issue) => ({ ...fieldIssueOf(issue), file, path: issue.path.join(': ') })));
}

async function contentOf(path: string, file: string): Promise<unknown> {
  inputFileChannel.publish(path);
  if (file.endsWith('.json')) return (await ScenarioDocument.read(path, file)).raw;
  const module = await importDataModule(path).catch((error: unknown) => {
    throw new UserError(`${file}: can't be loaded: ${messageOf(error)}`);
  });
  if ('default' in module) return module['default'];
  throw new UserError(`${file}: found no default export; accepted: export default { … }`);
}
