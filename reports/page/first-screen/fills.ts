import { formatPercent, shorten } from '../../answer/format.ts';
import type { DiskFillPanel } from '../../answer/study.ts';
import { naturalOrder } from '../../charts/data/names.ts';
import { BLUE_INDEX, colourClass } from '../colours.ts';
import { type Html, html } from '../html.ts';
import {
  columnChart,
  columnLegendEntries,
  columnLegendNote,
  diskFillScale,
  type NodeColumn,
} from '../motion/columns.ts';
import { swatchLegendHtml } from '../motion/legend.ts';

const HEIGHT_PX = 216;
/** The width for which labels are laid out. It is that of a phone, because the page has no script to adapt them. */
const WIDTH_PX = 368;

type Disk = DiskFillPanel['disks'][number];

/** The picture of how full each disk is before and after a change, in one or two panels. */
export function diskFillPicture(title: Html, panels: readonly DiskFillPanel[]): Html {
  const drawn = panels.map(({ title: name, disks, limit }) => {
    const [fullest] = disks.toSorted((a, b) => (b.after ?? -1) - (a.after ?? -1));
    const isOver = (fullest?.after ?? 0) > limit;
    const label = 'The fill of each disk, before and after';
    return html`<div class="panel ${colourClass(BLUE_INDEX)}"><p class="who"><b>${shorten(name, 40)}</b></p>
<p class="felt"><span>fullest disk <b class="${isOver && 'bad'}">${formatFill(fullest?.after ?? null)}</b></span>
${shorten(fullest?.name ?? '', 24)}</p>
${columnChart(columnsOf(disks), { label, scale: diskFillScale(limit), widthPx: WIDTH_PX, heightPx: HEIGHT_PX })}</div>`;
  });
  const marks = columnLegendEntries(panels.map(({ disks, limit }) => ({ columns: columnsOf(disks), limit })));
  const note = columnLegendNote(Math.max(...panels.map(({ disks }) => disks.length)), 'disk');
  return html`<div class="stage"><div class="clock"><p>${title}</p></div>
<div class="panels">${drawn}</div>${swatchLegendHtml(marks, [note])}</div>`;
}

function columnsOf(disks: readonly Disk[]): NodeColumn[] {
  return disks
    .toSorted((a, b) => naturalOrder(a.host, b.host))
    .map(({ name, host, before, after }) => {
      const kept = Math.min(before ?? 0, after ?? 0);
      const facts = `${formatFill(before)} → ${formatFill(after)}`;
      return { id: name, name, group: host, facts, kept, gained: (after ?? 0) - kept, given: (before ?? 0) - kept };
    });
}

function formatFill(share: number | null): string {
  return share === null ? 'none' : formatPercent(share, 3);
}
