import { formatPercent, shorten } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';

/** The column chart of the data stored on each node, which reports and the pages of studies share. */

/** With more nodes than this, neighbouring nodes share a column, which shows the fullest of them. */
const MAX_COLUMNS = 400;
/** With more columns than this, the columns are drawn without gaps, and neighbours share one tooltip. */
const MAX_TARGETS = 100;
/** The width of the y axis, which must match the style sheet. */
const SCALE_PX = 50;
const CHARACTER_PX = 6.4;
const LINE_PX = 14;
/** The room above the columns, for arrows. */
const TOP_PX = 22;

/** The heights of a column's segments: the data that its node kept, gained and gave up, and the node's fair share. */
export interface ColumnHeights {
  readonly kept: number;
  readonly gained: number;
  readonly given: number;
  readonly fair?: number;
  readonly isDown?: boolean;
}

export interface NodeColumn extends ColumnHeights {
  readonly id: string;
  readonly name: string;
  /** The node's group, such as its zone. The columns of a group must be adjacent. */
  readonly group: string;
  /** The tooltip's text after the node's name. */
  readonly facts: string;
}

export interface ColumnScale {
  readonly top: number;
  readonly ticks: readonly { readonly value: number; readonly label: string }[];
  /** The share of its capacity up to which a disk may be filled. */
  readonly limit: number | null;
}

interface ChartOptions {
  readonly label: string;
  readonly scale: ColumnScale;
  /** The expected width, which decides how many labels fit. The chart stretches to its real width. */
  readonly widthPx: number;
  readonly heightPx: number;
  readonly selected?: string | undefined;
  readonly arrows?: readonly { readonly from: string; readonly to: string; readonly isOpen: boolean }[];
}

/** A column with its x position, measured in column widths. The column represents all nodes in `ids`. */
interface Placed extends NodeColumn {
  readonly x: number;
  readonly ids: readonly string[];
}

/** The y scale from 0 to 100 % of a disk's capacity, with the fill limit. */
export function diskFillScale(limit: number): ColumnScale {
  return { top: 1, ticks: [0.5, 1].map((value) => ({ value, label: formatPercent(value) })), limit };
}

export function columnChart(all: readonly NodeColumn[], options: ChartOptions): Html {
  const { label, scale, heightPx, selected } = options;
  const { columns, slots } = placeColumns(all);
  const isDense = columns.length > MAX_TARGETS;
  const width = isDense ? 1 : 0.84;
  const bottom = TOP_PX + heightPx;
  const x = (slot: number) => `${((100 * slot) / slots).toFixed(2)}%`;
  const y = (value: number) => Number((bottom - heightPx * Math.min(1, value / scale.top)).toFixed(1));
  const bars = (kind: string, range: (column: NodeColumn) => readonly [low: number, high: number] | false) => {
    const outlines = columns.map((column) => {
      const [low, high] = range(column) || [0, 0];
      return y(high) < y(low) ? `M${column.x},${y(low)}V${y(high)}h${width}V${y(low)}z` : '';
    });
    return outlines.some(Boolean) && html`<path class="${kind}" d="${outlines}"/>`;
  };
  const limit = scale.limit ?? Infinity;
  const fair = columns.map((column) => (column.fair ? `M${column.x},${y(column.fair)}h1` : ''));
  const rule = (kind: string, value: number) =>
    html`<line class="${kind}" x2="100%" y1="${y(value)}" y2="${y(value)}"/>`;
  const targets = chunksOf(columns, MAX_TARGETS).map((part) => {
    const { id, name, facts, isDown } = fullest(part);
    const isSelected = part.some(({ ids }) => selected !== undefined && ids.includes(selected));
    const from = part[0].x;
    return html`<g class="tile${isSelected && ' selected'}${isDown && ' down'}" data-node="${id}">
<title>${shorten(name)}: ${facts}</title>
<rect class="edge" x="${x(from)}" width="${x(part.length - 1 + width)}" y="${TOP_PX}" height="${heightPx}"/></g>`;
  });
  const labels = columnLabels(columns, (options.widthPx - SCALE_PX) / slots, width).map((row, i) =>
    row.map(
      ({ slot, text }) => html`<text class="name" x="${x(slot)}" y="${bottom + (i + 1) * LINE_PX}">${text}</text>`,
    ),
  );
  return html`<svg class="columns${isDense && ' dense'}" height="${bottom + labels.length * LINE_PX + 4}" role="group"
 aria-label="${label}">${rule('grid', 0)}
${scale.ticks.map((tick) => html`${rule('grid', tick.value)}<text class="tick" x="-7" y="${y(tick.value) + 4}">${tick.label}</text>`)}
<svg viewBox="0 0 ${slots} ${bottom}" height="${bottom}" preserveAspectRatio="none">
${bars('given', (column) => [storedHeight(column), storedHeight(column) + column.given])}
${bars('kept', (column) => !column.isDown && [0, column.kept])}
${bars('gained', (column) => !column.isDown && [column.kept, storedHeight(column)])}
${bars('unreachable', (column) => column.isDown === true && [0, storedHeight(column)])}
${bars('over', (column) => storedHeight(column) > limit && [Math.min(column.kept, limit), storedHeight(column)])}
${fair.some(Boolean) && html`<path class="fair" d="${fair}"/>`}</svg>
${scale.limit !== null && html`${rule('objective', limit)}<text class="limit" x="100%" y="${y(limit) - 4}">${formatPercent(limit)}</text>`}
${arrowsAbove(columns, options.arrows ?? [], slots, width)}${labels}${targets}</svg>`;
}

/** The legend's entries for these charts, by the class of their marks. Marks that do not occur are false. */
export function columnLegendEntries(
  charts: readonly { readonly columns: readonly ColumnHeights[]; readonly limit: number | null }[],
) {
  const occurs = (test: (column: ColumnHeights, limit: number) => unknown) =>
    charts.some(({ columns, limit }) => columns.some((column) => test(column, limit ?? Infinity)));
  return {
    kept: 'held before',
    gained: occurs(({ gained }) => gained) && 'gained',
    given: occurs(({ given }) => given) && 'lost or moved away',
    unreachable: occurs((column) => column.isDown && storedHeight(column)) && 'on a node that is down',
    over: occurs((column, limit) => storedHeight(column) > limit) && 'above the limit',
    fair: occurs(({ fair }) => fair) && 'fair share',
    objective: charts.some(({ limit }) => limit !== null) && 'limit',
  };
}

/** The legend's note on how many nodes or disks one column represents, given their total `count`. */
export function columnLegendNote(count: number, noun: string): string {
  const size = Math.ceil(count / MAX_COLUMNS);
  return size > 1 ? `A column is the fullest of up to ${size} ${noun}s.` : `A column is a ${noun}.`;
}

export function storedHeight({ kept, gained }: ColumnHeights): number {
  return kept + gained;
}

function fullest<T extends NodeColumn>(columns: readonly [T, ...T[]]): T {
  return columns.reduce((most, column) => (storedHeight(column) > storedHeight(most) ? column : most));
}

/**
 * Splits the columns into about `most` chunks of neighbours. A chunk never spans groups, unless groups are too many.
 */
function chunksOf<T extends NodeColumn>(columns: readonly T[], most: number): [T, ...T[]][] {
  const size = Math.ceil(columns.length / most);
  const keepsGroups = new Set(columns.map(({ group }) => group)).size <= most;
  const chunks: [T, ...T[]][] = [];
  for (const column of columns) {
    const last = chunks.at(-1);
    if (last && last.length < size && (!keepsGroups || last[0].group === column.group)) last.push(column);
    else chunks.push([column]);
  }
  return chunks;
}

function placeColumns(all: readonly NodeColumn[]): { columns: Placed[]; slots: number } {
  const drawn = chunksOf(all, MAX_COLUMNS).map((part) => ({ ...fullest(part), ids: part.map(({ id }) => id) }));
  const groups = new Set(drawn.map(({ group }) => group)).size;
  const gap = groups === drawn.length || groups > MAX_TARGETS ? 0 : Math.max(0.6, drawn.length / 16 / (groups + 1));
  let next = 0;
  const columns = drawn.map((column, i) => {
    const x = next + (i > 0 && drawn[i - 1]?.group !== column.group ? gap : 0);
    next = x + 1;
    return { ...column, x: Number(x.toFixed(2)) };
  });
  return { columns, slots: Number(Math.max(1, next).toFixed(2)) };
}

/** Up to two rows of labels below the columns: node names or numbers if they all fit, and the group names that fit. */
function columnLabels(columns: readonly Placed[], slotPx: number, width: number) {
  const fit = (texts: readonly string[]) =>
    new Set(texts).size === texts.length && texts.every((text) => text.length * CHARACTER_PX + 2 <= slotPx);
  const names = columns.map(({ name }) => name);
  const texts = [names, names.map((name) => /\d+$/.exec(name)?.[0] ?? name)].find(fit) ?? [];
  const nodes = columns.flatMap(({ x }, i) => (texts[i] ? { slot: x + width / 2, text: texts[i] } : []));
  let freePx = -SCALE_PX;
  const endPx = (columns.at(-1)?.x ?? 0) * slotPx + slotPx;
  const groups = [...Map.groupBy(columns, ({ group }) => group)].flatMap(([group, own]) => {
    const text = shorten(group, 16);
    const slot = ((own[0]?.x ?? 0) + (own.at(-1)?.x ?? 0) + width) / 2;
    const halfPx = (text.length * CHARACTER_PX) / 2;
    if (text === '' || slot * slotPx - halfPx < freePx || slot * slotPx + halfPx > endPx + CHARACTER_PX) return [];
    freePx = slot * slotPx + halfPx + CHARACTER_PX;
    return { slot, text };
  });
  return [nodes, groups].filter((row) => row.length > 0);
}

/** Draws the moves between nodes as arrows above the columns, where they cover nothing. */
function arrowsAbove(
  columns: readonly Placed[],
  arrows: NonNullable<ChartOptions['arrows']>,
  slots: number,
  width: number,
): Html | null {
  if (arrows.length === 0) return null;
  const middles = new Map(columns.flatMap(({ ids, x }) => ids.map((id) => [id, x + width / 2])));
  const drawn = arrows.flatMap(({ from, to, isOpen }) => {
    const a = middles.get(from);
    const b = middles.get(to);
    return a === undefined || b === undefined || a === b ? [] : { a, b, isOpen };
  });
  const curves = drawn.map(({ a, b, isOpen }) => {
    const top = (TOP_PX - 14 - (1.4 * TOP_PX - 14) * Math.abs((b - a) / slots)).toFixed(1);
    return html`<path class="arc${isOpen && ' open'}" d="M${a},${TOP_PX}C${a},${top} ${b},${top} ${b},${TOP_PX - 3}"/>`;
  });
  const heads = [...new Set(drawn.map(({ b }) => b))].map(
    (b) => html`<svg x="${((100 * b) / slots).toFixed(2)}%" y="${TOP_PX}"><path d="M0,1l-4,-7h8z"/></svg>`,
  );
  return html`<g class="arcs"><svg viewBox="0 0 ${slots} ${TOP_PX}" height="${TOP_PX}" preserveAspectRatio="none">
${curves}</svg>${heads}</g>`;
}
