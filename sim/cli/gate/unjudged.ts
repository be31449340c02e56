import { join } from 'node:path';
import { formatList } from '../../../reports/answer/format.ts';
import { customParts } from '../../experiment/custom/parts.ts';
import { importForListing } from '../../experiment/import-module.ts';
import { resolveVariant } from '../../experiment/load.ts';
import { customCode } from '../../experiment/runner/program.ts';
import { withDefaults } from '../../experiment/scenario-file/defaults.ts';
import { scenarioFiles } from '../../experiment/scenario-file/find.ts';
import { NoScenario, readScenario } from '../../experiment/scenario-file/read.ts';
import { valueAt } from '../../experiment/scenario-file/set-path.ts';
import { isObject } from '../../input/fields.ts';
import { findSharedCode, type SharedCode } from './base-packages.ts';
import type { Suite } from './suite.ts';
import type { Worktree } from './worktree.ts';

/** Reports what a comparison with another revision leaves unjudged, so that a smaller suite never passes in silence. */

/** A scenario of the suite, as the other revision has it. */
export interface BaseScenario {
  /** The scenario's path from the project's root. */
  readonly file: string;
  readonly name: string;
  /** The variants' names as written, before a sweep multiplies them. */
  readonly variants: readonly string[];
  /** The swept values, such as `cluster.partitions=16`. */
  readonly swept: readonly string[];
  /** The figures that have a policy. */
  readonly figures: readonly string[];
}

export async function baseScenarios(tree: Worktree, folder: string): Promise<readonly BaseScenario[]> {
  const found: BaseScenario[] = [];
  for (const entry of await scenarioFiles(join(tree.root, folder)).catch(() => [])) {
    const file = join(folder, entry);
    const written = await readScenario(join(tree.root, file), file, importForListing).catch((error: unknown) =>
      // List an unreadable scenario too, so that its removal is still reported.
      error instanceof NoScenario ? undefined : { raw: { name: entry, variants: {} } },
    );
    const raw = withDefaults(written?.raw, file);
    if (!isObject(raw)) continue;
    const { name = entry, variants, sweep, gate = {} }: Readonly<Record<string, unknown>> = raw;
    found.push({
      file,
      name: String(name),
      variants: Object.keys(Object(variants)),
      swept: sweptValues(sweep),
      figures: Object.keys(Object(gate)),
    });
  }
  return found;
}

function sweptValues(sweep: unknown): string[] {
  return Object.entries(Object(sweep)).flatMap(([path, values]) =>
    [values].flat().map((value) => `${path}=${typeof value === 'string' ? value : JSON.stringify(value)}`),
  );
}

/** Finds a scenario's version in the other revision, by its name or else by its file. */
export function findBaseScenario(scenarios: readonly BaseScenario[], { name, file }: { name: string; file: string }) {
  return scenarios.find((each) => each.name === name) ?? scenarios.find((each) => each.file === join(file));
}

/** Names the scenarios, variants and policies that the other revision has and the suite lacks. */
export function describeRemoved(scenarios: readonly BaseScenario[], { all, sessions }: Suite): readonly string[] {
  const pairs = all.map((session) => {
    const { scenario, file } = session.loaded;
    return { session, base: findBaseScenario(scenarios, { name: scenario.name, file }) };
  });
  const removed = [
    ...scenarios.filter((each) => !pairs.some(({ base }) => base === each)).map(({ name }) => `the scenario ${name}`),
    ...pairs.flatMap(({ session, base }) => {
      if (base === undefined || !sessions.includes(session)) return [];
      const { name, gate, sweep } = session.loaded.scenario;
      const variants = Object.keys(Object(valueAt(session.loaded.raw, 'variants')));
      const swept = sweptValues(sweep);
      return [
        ...base.variants.filter((each) => !variants.includes(each)).map((each) => `the variant ${each} of ${name}`),
        ...base.swept.filter((each) => !swept.includes(each)).map((each) => `the value ${each} of ${name}`),
        ...base.figures.filter((each) => !(each in gate)).map((each) => `the policy for ${each} of ${name}`),
      ];
    }),
  ];
  return removed.map((what) => `not judged: ${what} was removed since that revision`);
}

const CAUSES: Readonly<Record<SharedCode['cause'], string>> = {
  installed: 'as installed now, although the lock file has changed',
  ignored: 'as it is now, because git ignores it',
  outside: 'as it is now, because it lies outside the repository',
};

/** Names the custom code that both revisions ran in today's version, although it may have changed. */
export async function describeSharedCode(root: string, { commit }: Worktree, { sessions }: Suite): Promise<string[]> {
  const parts = sessions.flatMap(({ loaded, variants }) =>
    variants.flatMap((variant) => customParts(resolveVariant(loaded, variant).scenario)),
  );
  const entries = [...new Set(parts.flatMap(({ file, program }) => (program ? [] : file)))];
  // Code that can't be bundled has at least its entry files.
  const code = await customCode(entries).catch(() => undefined);
  const modules = new Set([...(code?.modules ?? []), ...parts.map(({ file }) => file)]);
  const shared = await findSharedCode(root, commit, [...modules]);
  return Object.entries(CAUSES).flatMap(([cause, how]) => {
    const names = shared.filter((each) => each.cause === cause).map(({ name }) => name);
    const some = names.length > 4 ? [...names.slice(0, 3), `${names.length - 3} more`] : names;
    return names.length === 0
      ? []
      : `not judged: both sides ran ${formatList(some)} ${how}; gate against baselines to judge it`;
  });
}
