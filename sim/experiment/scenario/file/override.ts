import {
  parseSetting,
  type ReparsableArgument,
  type SettingAssignment,
  toReparsableArgument,
  userDefinedNamesIn,
} from './set-path.ts';

/**
 * The command-line option that set a value, or `study` if evenkeel chose the value to answer a question. A `default`
 * replaces nothing: it holds only in the variants that leave its setting unwritten.
 */
export type Origin = `--${string}` | 'study' | 'default';

/** A value that replaces the scenario's own. Later overrides take precedence. */
export interface Override extends SettingAssignment, ReparsableArgument {
  readonly origin: Origin;
}

/**
 * Builds overrides from values by path. Each value passes through JSON, so that the command in a record repeats exactly
 * what ran.
 */
export function overrides(origin: Origin, values: object): Override[] {
  return Object.entries(JSON.parse(JSON.stringify(values))).map(([path, value]) => ({ path, value, origin }));
}

/** Reads the argument of `--set`. */
export function parseOverride(text: string): Override {
  return { ...parseSetting(text), ...toReparsableArgument(text), origin: '--set' };
}

/**
 * Parses the arguments of `--set` again, now that the names of variants and loads are known.
 *
 * @param settings - What the command line sets, which may add names to the scenario's.
 */
export function reparseOverridesWithNames(
  given: readonly Override[],
  scenario: unknown,
  settings: readonly SettingAssignment[],
): readonly Override[] {
  if (given.every(({ text }) => text === undefined)) return given;
  const names = [
    ...userDefinedNamesIn(scenario),
    ...settings.flatMap(({ path, value }) => userDefinedNamesIn(value, path)),
  ];
  return given.map(({ text, ...override }) => ({ ...override, ...(text !== undefined && parseSetting(text, names)) }));
}

/** Whether a setting is one of these paths, or lies below one. */
export function isAtOrBelow({ path }: Pick<SettingAssignment, 'path'>, ...places: readonly string[]): boolean {
  return places.some((place) => path === place || path.startsWith(`${place}.`));
}
