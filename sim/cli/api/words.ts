import { joinNames } from '../../base/names.ts';
import { overrides } from '../../experiment/scenario/file/override.ts';
import { settingText } from '../../experiment/scenario/file/set-path.ts';

/** The options that are on by default, and are turned off by `--no-…`. */
const NEGATABLE = ['cache', 'wallClock'];

/** Converts a program's options to command-line arguments, so that both get the same defaults, limits and messages. */
export function optionsToArguments(options: object): readonly string[] {
  return Object.entries(options).flatMap(([name, value]: [string, unknown]) => {
    const flag = name.replace(/[A-Z]/g, '-$&').toLowerCase();
    if (value === undefined || value === null) return [];
    if (typeof value === 'boolean') return value ? `--${flag}` : NEGATABLE.includes(name) ? `--no-${flag}` : [];
    return optionValues(name, value).map((text) => `--${flag}=${text}`);
  });
}

/** The values of an option as command-line text, one for each time that the option must be given. */
function optionValues(name: string, value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [String(value)];
  if (name === 'set' || name === 'sweep') return overrides(`--${name}`, value).map(settingText);
  if (name === 'slo') return Object.entries(value).flatMap(([figure, limit]) => objectiveArguments(figure, limit));
  const items: readonly unknown[] = [value].flat();
  if (name === 'merge') return items.map(String);
  if (name === 'variants') return [joinNames(items.map(String))];
  // The trailing comma marks a list; without it, a single seed would be read as a count of seeds.
  if (name === 'seeds') return [`${items},`];
  return [items.some((item) => typeof item === 'object') ? JSON.stringify(items) : items.join()];
}

function objectiveArguments(figure: string, limit: unknown): readonly string[] {
  if (typeof limit !== 'object' || limit === null) return [`${figure}=${limit}`];
  return Object.entries(limit).map(
    ([bound, value]) => `${figure}${{ max: '<=', min: '>=' }[bound] ?? `.${bound}:`}${value}`,
  );
}
