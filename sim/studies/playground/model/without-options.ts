import { type Line, line } from '../../../../reports/answer/lines.ts';

/** Answers are worded for the terminal. The playground has no command line, and no field for most settings. */

/** An assignment, a flag, a command in backticks, an order to write a setting, or the mode of a crash. */
const FORMS = [
  /(?:^|; )cluster\.[\w.]+=/,
  /(?<![\w-])--[a-z]/,
  /`[a-z-]+ [a-z-]/,
  /\b(?:set|write) `?[a-z]+[A-Z.:]\S|\bwrite `/,
  /\bmode: machine/,
];
const OPTION = new RegExp(FORMS.map(({ source }) => source).join('|'));

/**
 * A text without the brackets and clauses that name an option. What stands before a colon is a finding, and stays.
 *
 * @param names - The user's names, which may look like options.
 */
export function withoutOptions(text: string, names: readonly string[]): string {
  const alike = names.filter((name) => OPTION.test(name));
  const optionAt = (part: string) =>
    alike.reduce((masked, name) => masked.replaceAll(name, '_'.repeat(name.length)), part).search(OPTION);
  return text
    .replace(/ \([^()]*\)/g, (bracket) => (optionAt(bracket) < 0 ? bracket : ''))
    .split(/(?=[;.] )/)
    .map((part) => (optionAt(part) < 0 ? part : part.slice(0, Math.max(0, part.lastIndexOf(': ', optionAt(part))))))
    .join('')
    .replace(/^[;.] /, '');
}

export function linesWithoutOptions(lines: readonly Line[], names: readonly string[]): Line[] {
  return lines.flatMap((each) => {
    const text = withoutOptions(each.text, names);
    if (text === each.text) return each;
    return text === '' ? [] : line(each.label, text);
  });
}
