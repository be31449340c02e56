import { existsSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

/** A path into the examples: a whole argument, an item of a list, or the value after `=`. */
const EXAMPLE_PATH = /(?<=^|[,=])scenarios\/examples\/[^,]+/g;
const OUTPUT_OPTION = /^--(out|save|save-test)(=|$)/;

/**
 * Redirects `scenarios/examples/…` arguments to the installed package in `home` if the project in `root` lacks the
 * file, so that the manual's commands work as written. The paths stay relative, since reports repeat the command.
 */
export function resolveShippedExamples(words: readonly string[], root: string, home: string): string[] {
  const resolvePath = (path: string) =>
    existsSync(join(root, path)) || !existsSync(join(home, path))
      ? path
      : relative(root, join(home, path)).replaceAll(sep, '/');
  return words.map((word, i) => {
    const option = word.startsWith('--') ? word : words[i - 1]?.replace(/.*=.*/, '');
    return OUTPUT_OPTION.test(option ?? '') ? word : word.replace(EXAMPLE_PATH, resolvePath);
  });
}
