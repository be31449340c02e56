import { capitalised, formatList, nameNeedsQuotes, shorten } from './format.ts';

/** The labels of an answer's lines, in the order in which they stand. sim/docs/reference/reports.md explains each. */
export const LABELS = [
  'alarm',
  'result',
  'harm',
  'cause',
  'where',
  'moves',
  'remedy',
  'price',
  'doubt',
  'setup',
] as const;
export type Label = (typeof LABELS)[number];

/** A line below the headline, as `--json` gives it. The text begins in lower case, and has no full stop. */
export interface PlainLine {
  readonly label: Label;
  readonly text: string;
}

export interface Line extends PlainLine {
  /** The text in pieces, so that a view can set off the names of variants, and commands. */
  readonly spans: readonly { readonly text: string; readonly kind: 'words' | 'variant' | 'command' }[];
  /** The id of the page section that this line links to, if that is not the usual section for its label. */
  readonly section?: string | undefined;
}

/** Markers that enclose a variant's name or a command until `line` removes them. Both are Unicode noncharacters. */
const VARIANT = '\ufdd0';
const COMMAND = '\ufdd1';

export function line(label: Label, words: string): Line {
  const spans = words.split(/(\ufdd0.*?\ufdd0|\ufdd1.*?\ufdd1)/s).map((piece) => {
    const kind = piece.startsWith(VARIANT) ? 'variant' : piece.startsWith(COMMAND) ? 'command' : 'words';
    return { text: unmarked(piece), kind } as const;
  });
  return { label, text: unmarked(words), spans };
}

function unmarked(words: string): string {
  return words.replaceAll(VARIANT, '').replaceAll(COMMAND, '');
}

export function plainLines(lines: readonly Line[]): PlainLine[] {
  return lines.map(({ label, text }) => ({ label, text }));
}

/** Marks a variant's name within the text of a {@link line}, so that views can highlight it. */
export function markVariant(variant: string, limit?: number): string {
  const name = VARIANT + shorten(unmarked(variant), limit) + VARIANT;
  return nameNeedsQuotes(variant) ? `"${name}"` : name;
}

/** Marks a command or option within the text of a {@link line}. Views never wrap it, so that it can be copied. */
export function markCommand(command: string): string {
  return COMMAND + unmarked(command) + COMMAND;
}

/** Replaces each of these commands in a text, in one pass. The longest wins, since it may begin with a shorter one. */
export function replaceCommands(
  text: string,
  commands: readonly string[],
  change: (command: string) => string,
): string {
  const [longest, ...others] = commands.toSorted((a, b) => b.length - a.length);
  if (!longest) return text;
  return text
    .split(longest)
    .map((part) => replaceCommands(part, others, change))
    .join(change(longest));
}

export function commandsOfLine({ spans }: Line): string[] {
  return spans.flatMap(({ text, kind }) => (kind === 'command' ? text : []));
}

/** Lists as many variants as fit into `room` characters, but at least one, and counts the others. */
export function markVariantList(variants: readonly string[], word: 'and' | 'or' = 'and', room = 90): string {
  const listOf = (count: number) => {
    const names = variants.slice(0, count).map((variant) => markVariant(variant, Math.min(48, room - 14)));
    return formatList(count < variants.length ? [...names, `${variants.length - count} more`] : names, word);
  };
  let count = variants.length;
  while (count > 1 && unmarked(listOf(count)).length > room) count--;
  return listOf(count);
}

export function inOrderOfLabels<Labelled extends { readonly label: Label }>(all: readonly Labelled[]): Labelled[] {
  return all.toSorted((a, b) => LABELS.indexOf(a.label) - LABELS.indexOf(b.label));
}

/** A line's text as a sentence of its own. A name at its start, such as `data-8` or `osd.1`, keeps its case. */
export function lineAsSentence({ text, spans }: Line): string {
  return /^[a-z]+([,:]? |$)/.test(spans[0]?.text ?? '') ? capitalised(text) : text;
}
