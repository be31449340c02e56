import { type Clock, formatShortList, formatWhen } from '../../../../reports/answer/format.ts';
import { fittedTable, MAX_COLUMNS } from '../../../../reports/export/terminal.ts';
import { withoutControlCharacters } from '../../../base/control-characters.ts';
import { formatCallTime } from '../../../base/units.ts';
import { isLongRun } from '../../../experiment/real-size.ts';
import type { ClusterSpec, Family } from '../../../experiment/schema/scenario-schema.ts';
import type { ReplayedTrial } from '../explain.ts';

/** Helpers for the output of `replay`, which fits 30 lines of 100 columns whatever the size of the cluster. */

const MAX_ROWS = 8;

/** The clock of a replay. A long run asks its balancer only in a window. */
export function replayClockOf({ variant }: ReplayedTrial, family: Family): Clock {
  if (!isLongRun(variant.scenario)) return 'trial';
  return family === 'balancer' ? 'window' : 'run';
}

export function formatMoment(atMs: number | null, clock: Clock = 'trial'): string {
  if (clock === 'run') return atMs === null ? 'before the start' : formatWhen(clock, atMs);
  if (atMs === null) return clock === 'window' ? 'before the window' : 'before 0 s';
  return `at ${formatCallTime(atMs, ' ')}${clock === 'window' ? ' into the window' : ''}`;
}

/** Cuts text to one terminal line, and removes control characters that an algorithm or a log may have put into it. */
export function fitToLine(text: string): string {
  const flat = withoutControlCharacters(text);
  return flat.length > MAX_COLUMNS ? `${flat.slice(0, MAX_COLUMNS - 1)}…` : flat;
}

export function trialHeading({ planned, variant, seed }: ReplayedTrial): string {
  const others = planned.variants.filter((name) => name !== variant.name);
  const hint = others.length === 0 ? '' : ` (--variant for ${formatShortList(others, 5)})`;
  return fitToLine(`${variant.scenario.name}, variant ${variant.name}, seed ${seed}${hint}`);
}

/** A node's id, which is what algorithms see, followed by the user's own name for the node. */
export function nodeName(id: string, { data }: ClusterSpec): string {
  const name = data.overrides[id]?.name;
  return name === undefined ? id : `${id} (${name})`;
}

/** A table of all nodes, or in a large cluster only of the nodes that rank highest and lowest. */
export function nodeTable<Node>(
  nodes: readonly Node[],
  rank: (node: Node) => number,
  columns: Readonly<Record<string, (node: Node) => string>>,
): string {
  const head = Object.keys(columns);
  const rowOf = (node: Node) => Object.values(columns).map((cell) => cell(node));
  if (nodes.length <= MAX_ROWS + 1) return fittedTable(head, nodes.map(rowOf));
  const ranked = nodes.toSorted((a, b) => rank(b) - rank(a));
  const gap = head.map((_, i) => (i === 0 ? `… ${nodes.length - MAX_ROWS} more` : ''));
  return fittedTable(head, [
    ...ranked.slice(0, MAX_ROWS / 2).map(rowOf),
    gap,
    ...ranked.slice(-MAX_ROWS / 2).map(rowOf),
  ]);
}

/** Indents the texts and keeps at most `most` lines, the last of which counts the omitted texts. */
export function firstLinesIndented(texts: readonly string[], most: number): string[] {
  const shown = texts.length <= most ? texts : [...texts.slice(0, most - 1), `… ${texts.length - most + 1} more`];
  return most < Math.min(2, texts.length) ? [] : shown.map((text) => fitToLine(`  ${text}`));
}
