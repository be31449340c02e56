import { join, resolve } from 'node:path';
import { UserError } from '../../base/errors.ts';
import { writeAtomically } from '../../base/files.ts';
import { DEFAULT_OUTPUT_DIR, readConfig } from '../../experiment/scenario/file/config.ts';
import { withTimeUnits } from '../../experiment/scenario/file/plain-times.ts';
import type { ScenarioDefinition } from '../../experiment/schema/define-scenario.ts';
import type { WithUnits } from '../../experiment/schema/with-units.ts';

/** A name in the catalogue, the path of a file, or the scenario itself as plain data. */
export type ScenarioChoice = string | ScenarioDefinition | WithUnits<ScenarioDefinition>;

/**
 * The name or path of a scenario. A scenario given as data is saved beside the results, so that the report's commands
 * can repeat its runs.
 */
export async function scenarioReference(scenario: ScenarioChoice, folder: string | undefined): Promise<string> {
  if (typeof scenario === 'string') return scenario;
  const root = process.cwd();
  const out = folder ?? (await readConfig(root)).out ?? DEFAULT_OUTPUT_DIR;
  const text = JSON.stringify(
    withTimeUnits(scenario),
    (field, value) => {
      if (typeof value === 'function')
        throw new UserError(
          `scenario: found a function in '${field}'; accepted: plain data, and algorithms by the path of their file`,
        );
      return typeof value === 'string' && /^\.\.?\//.test(value) ? resolve(root, value) : value;
    },
    2,
  );
  // The suffix `.evenkeel.json` avoids overwriting a user's own file for this scenario.
  const file = join(out, `${/^[\w-]+$/.test(scenario.name) ? scenario.name : 'scenario'}.evenkeel.json`);
  await writeAtomically(resolve(root, file), text);
  return file;
}
