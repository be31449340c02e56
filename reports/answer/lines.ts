import { formatList, shorten } from './format.ts';

/** The labels of an answer's lines, in the order in which they stand. sim/docs/reference/reports.md explains each. */
export const LABELS = ['alarm', 'result', 'harm', 'cause', 'where', 'moves', 'remedy', 'price', 'doubt'] as const;
export type Label = (typeof LABELS)[number];

/** A line below the headline, as `--json` gives it. The text begins in lower case, and has no full stop. */
export interface PlainLine {
  readonly label: Label;
  readonly text: string;
}

export interface Line extends PlainLine {
  /** The text in pieces, so that a view can set off the names of variants. */
  readonly spans: readonly { readonly text: string; readonly isVariant: boolean }[];
}

/** Stands on both sides of a variant's name until `line` takes it out. Unicode reserves it for a program's own use. */
const MARK = '\ufdd0';

/** Names that plain text would take for a part of the sentence: "use none", "with one it is 5 ms". */
const ORDINARY_WORDS = new Set(
  [
    'none nothing no yes all any both each either neither some few many more less half same other it this that',
    'zero one two three four five six seven eight nine ten once twice',
    'today tomorrow yesterday now later never always before after on off in out up down with without',
  ].flatMap((words) => words.split(' ')),
);

export function line(label: Label, words: string): Line {
  const spans = words.split(MARK).map((text, i) => ({ text, isVariant: i % 2 === 1 }));
  return { label, text: words.replaceAll(MARK, ''), spans };
}

export function plainLines(lines: readonly Line[]): PlainLine[] {
  return lines.map(({ label, text }) => ({ label, text }));
}

/** A variant's name for the words of a {@link line}. */
export function named(variant: string, limit?: number): string {
  const name = MARK + shorten(variant.replaceAll(MARK, ''), limit) + MARK;
  return ORDINARY_WORDS.has(variant.toLowerCase()) ? `"${name}"` : name;
}

/** Lists as many variants as fit into `room` characters, but at least one, and counts the others. */
export function namedList(variants: readonly string[], word: 'and' | 'or' = 'and', room = 90): string {
  const listOf = (count: number) => {
    const names = variants.slice(0, count).map((variant) => named(variant, Math.min(48, room - 14)));
    return formatList(count < variants.length ? [...names, `${variants.length - count} more`] : names, word);
  };
  let count = variants.length;
  while (count > 1 && listOf(count).replaceAll(MARK, '').length > room) count--;
  return listOf(count);
}
