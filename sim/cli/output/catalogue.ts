import { z } from 'zod';
import { wrapText } from '../../../reports/export/terminal.ts';
import type { AlgorithmDefinition, AlgorithmInfo } from '../../algorithms/algorithm.ts';
import { balancers } from '../../algorithms/balancers/registry.ts';
import { placements } from '../../algorithms/placements/registry.ts';
import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
import { policies } from '../../store/policies.ts';

type Options = Pick<AlgorithmDefinition<unknown, never, unknown>, 'options'>;

/** The line width of the catalogue when the output is not a terminal. */
const DEFAULT_WIDTH = 100;
const LABEL_WIDTH = 12;
const MARGIN = '  ';

/**
 * Formats the catalogue of all algorithms and balancer policies, each with its summary, source, complexity, weakness
 * and options.
 *
 * @param width - The line width, in columns.
 */
export function formatAlgorithmCatalogue(width = DEFAULT_WIDTH): string {
  const families: readonly (readonly [string, Iterable<AlgorithmInfo & Partial<Options>>])[] = [
    ['balancers: which replica answers a read', balancers.values()],
    ['placements: which nodes hold a partition', placements.values()],
    ['rebalancers: which partitions move', rebalancers.values()],
  ];
  const chapters = families.map(([title, members]) =>
    formatChapter(title, [...members], ({ options }) => optionLines(options), width),
  );
  const title = 'policies: around any balancer, turned on by a setting';
  const settings = ({ component, setting, kind }: (typeof policies)[number]): readonly Line[] => {
    const path: Line = ['setting', `cluster.settings.${component}.${setting}`];
    return kind === undefined ? [path] : [path, ['kind', kind]];
  };
  return [...chapters, formatChapter(title, policies, settings, width)].join('\n');
}

/** Formats one family of algorithms: a list of all names, then a description of each algorithm. */
function formatChapter<Member extends AlgorithmInfo>(
  title: string,
  members: readonly Member[],
  more: (member: Member) => readonly Line[],
  width: number,
): string {
  const names = formatLabelledLine([undefined, members.map(({ name }) => name).join(', ')], width);
  const entries = members.map((member) => formatEntry(member, more(member), width));
  return `${title}\n${'='.repeat(title.length)}\n${names}\n${entries.join('\n')}`;
}

/** A line of the catalogue. Without a label, the text starts at the margin. */
type Line = readonly [label: string | undefined, text: string];

function formatEntry(
  { name, summary, source, complexity, weakness }: AlgorithmInfo,
  more: readonly Line[],
  width: number,
) {
  const lines: readonly Line[] = [
    [undefined, summary],
    ['source', source],
    ['cost', complexity],
    ['weakness', weakness],
    ...more,
  ];
  return `${name}\n${lines.map((line) => formatLabelledLine(line, width)).join('')}`;
}

function optionLines(options: z.ZodType | undefined): readonly Line[] {
  if (!(options instanceof z.ZodObject)) return [];
  return Object.entries(options.shape).map(([name, option], i): Line => {
    const fallback = option instanceof z.ZodDefault ? ` (${formatDefaultValue(option.def.defaultValue)})` : '';
    const about = option instanceof z.ZodType ? (option.description ?? '') : '';
    return [i === 0 ? 'options' : '', `${name}${fallback}: ${about}`];
  });
}

/** Formats a label with its text beside it, wrapped to `width` columns. */
function formatLabelledLine([label, text]: Line, width: number): string {
  return `${wrapText(text, width, MARGIN + (label?.padEnd(LABEL_WIDTH) ?? ''))}\n`;
}

/** Formats a default value as JSON, but with a space after each comma of a list, so that long lists can wrap. */
function formatDefaultValue(value: unknown): string {
  return Array.isArray(value) ? `[${value.map((each) => formatDefaultValue(each)).join(', ')}]` : JSON.stringify(value);
}
