import { overrides } from '../../experiment/scenario-file/override.ts';
import { settingText } from '../../experiment/scenario-file/set-path.ts';

/** These are on by default. */
const NEGATABLE = ['cache', 'wallClock'];

/** A program's options as the command line has them, so that both get the same defaults, limits and messages. */
export function wordsOf(options: object): readonly string[] {
  return Object.entries(options).flatMap(([name, value]: [string, unknown]) => {
    const flag = name.replace(/[A-Z]/g, '-$&').toLowerCase();
    if (value === undefined || value === null) return [];
    if (typeof value === 'boolean') return value ? `--${flag}` : NEGATABLE.includes(name) ? `--no-${flag}` : [];
    return textsOf(name, value).map((text) => `--${flag}=${text}`);
  });
}

/** One for each time that the option is given. */
function textsOf(name: string, value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [String(value)];
  if (name === 'set' || name === 'sweep') return overrides(`--${name}`, value).map(settingText);
  if (name === 'slo') return Object.entries(value).flatMap(([figure, limit]) => objectives(figure, limit));
  const items: readonly unknown[] = [value].flat();
  if (name === 'merge') return items.map(String);
  // Without the comma, one seed would be a number of seeds.
  if (name === 'seeds') return [`${items},`];
  return [items.some((item) => typeof item === 'object') ? JSON.stringify(items) : items.join()];
}

function objectives(figure: string, limit: unknown): readonly string[] {
  if (typeof limit !== 'object' || limit === null) return [`${figure}=${limit}`];
  return Object.entries(limit).map(
    ([bound, value]) => `${figure}${{ max: '<=', min: '>=' }[bound] ?? `.${bound}:`}${value}`,
  );
}
