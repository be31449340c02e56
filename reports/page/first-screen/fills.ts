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
const MAX_NAMED_DISKS = 8;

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
${columnChart(columnsOf(disks), { label, scale: diskFillScale(limit), widthPx: WIDTH_PX, heightPx: HEIGHT_PX })}
${nameDisksOverLimit(disks, limit)}</div>`;
  });
  const marks = columnLegendEntries(panels.map(({ disks, limit }) => ({ columns: columnsOf(disks), limit })));
  const note = columnLegendNote(Math.max(...panels.map(({ disks }) => disks.length)), 'disk');
  return html`<div class="stage"><div class="clock"><p>${title}</p></div>
<div class="panels">${drawn}</div>${swatchLegendHtml(marks, [note])}</div>`;
}

/** Names the red columns, which are too narrow to carry a name. */
function nameDisksOverLimit(disks: readonly Disk[], limit: number): Html | null {
  const over = disks.filter(({ after }) => (after ?? 0) > limit).sort((a, b) => (b.after ?? 0) - (a.after ?? 0));
  if (over.length === 0) return null;
  const named = over.slice(0, MAX_NAMED_DISKS).map(({ name, host, after }, i) => {
    const place = host !== '' && host !== name && ` on ${shorten(host, 24)}`;
    return html`${i > 0 && ', '}<span><b class="bad">${shorten(name, 24)}</b>${place} ${formatFill(after)}</span>`;
  });
  const more = over.length > MAX_NAMED_DISKS && ` and ${over.length - MAX_NAMED_DISKS} more`;
  return html`<div class="over-limit">Above the limit: ${named}${more}</div>`;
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
