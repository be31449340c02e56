import { groupBy } from '../../../sim/collections.ts';
import { formatPercent, shorten } from '../../answer/format.ts';
import type { DiskPanel } from '../../answer/study.ts';
import { naturalOrder } from '../../charts/data/names.ts';
import { BLUE, colourClass } from '../colours.ts';
import { type Html, html } from '../html.ts';

const HEIGHT_PX = 230;
/** With more disks than this, a column stands for a host. With more hosts, it stands for a group of hosts. */
const MAX_COLUMNS = 120;
/** The number of characters of host names that fit below a panel. */
const LABEL_ROOM = 54;

type Disk = DiskPanel['disks'][number];

/** A panel of disks. In a long run it shows one variant, and has that variant's role and colour. */
interface Panel extends DiskPanel {
  readonly role?: string;
  readonly colour?: number;
}

/** The picture of how full each disk is before and after a change, in one or two panels. */
export function diskFillPicture(title: Html, panels: readonly Panel[]): Html {
  const isGrouped = panels.some(({ disks }) => disks.length > MAX_COLUMNS);
  const drawn = panels.map((panel) => {
    const { disks, limit, role, colour = BLUE } = panel;
    const fullest = fullestDisk(disks);
    const isOver = (fullest?.after ?? 0) > limit;
    return html`<div class="panel ${colourClass(colour)}">
<p class="who"><b>${shorten(panel.title, 40)}</b><span>${role}</span></p>
<p class="felt"><span>fullest disk <b class="${isOver && 'bad'}">${formatFill(fullest?.after ?? null)}</b></span>
${shorten(fullest?.name ?? '', 24)}</p>
${diskColumns(panel)}</div>`;
  });
  const occurs = (test: (from: number, to: number, limit: number) => boolean) =>
    panels.some(({ disks, limit }) => disks.some(({ before, after }) => test(before ?? 0, after ?? 0, limit)));
  const marks = {
    kept: 'held before',
    gained: occurs((from, to) => to > from) && 'gained',
    over: occurs((_from, to, limit) => to > limit) && 'ends above the limit',
    shed: occurs((from, to) => to < from) && 'lost or moved away',
    objective: 'limit',
  };
  return html`<div class="stage fills ${colourClass(panels.at(-1)?.colour ?? BLUE)}">
<div class="clock"><p>${title}</p></div>
<div class="panels">${drawn}</div><p class="marks">
${Object.entries(marks).map(([mark, text]) => text && html`<span><i class="mark-${mark}"></i>${text}</span>`)}
<span>A column is ${isGrouped ? 'the fullest disk of a host, or of a few' : 'a disk'}.</span></p></div>`;
}

function diskColumns({ disks: all, limit }: DiskPanel): Html {
  const groups = groupDisksByHost(all);
  const gap = groups.some((group) => group.disks.length > 1) ? 0.6 : 0;
  const slots = groups.reduce((sum, group) => sum + group.disks.length + gap, -gap);
  const x = (slot: number) => `${((100 * slot) / slots).toFixed(2)}%`;
  const y = (share: number) => Math.round(10 * (8 + HEIGHT_PX * (1 - Math.min(1, share)))) / 10;
  const column = ({ name, before, after }: Disk, slot: number) => {
    const part = (kind: string, low: number, high: number) =>
      high > low &&
      html`<rect class="${kind}" x="${x(slot)}" width="${x(0.84)}"
 y="${y(high)}" height="${(y(low) - y(high)).toFixed(1)}"/>`;
    const from = before ?? 0;
    const to = after ?? 0;
    return html`<g><title>${shorten(name)}: ${formatFill(before)} → ${formatFill(after)}</title>${part('ground', 0, 1)}
${part('kept', 0, Math.min(from, to))}${part('gained', from, to)}
${to > limit && part('over', Math.min(from, limit), to)}${part('shed', to, from)}</g>`;
  };
  const every = Math.ceil((groups.length * (2 + Math.max(...groups.map(({ name }) => name.length)))) / LABEL_ROOM);
  let next = 0;
  const drawn = groups.map(({ name, disks }, i) => {
    const first = next;
    next += disks.length + gap;
    const isNamed = i % every === 0 && i + every <= groups.length;
    const label = isNamed && html`<text class="zone" x="${x(first)}" y="${y(0) + 15}">${name}</text>`;
    return html`${disks.map((disk, n) => column(disk, first + n))}${label}`;
  });
  return html`<svg height="${y(0) + 20}" role="img" aria-label="The fill of each disk, before and after">${drawn}
<line class="objective" x2="100%" y1="${y(limit)}" y2="${y(limit)}"/>
<text class="limit" x="100%" y="${y(limit) - 4}">${formatPercent(limit)}</text></svg>`;
}

function groupDisksByHost(disks: readonly Disk[]) {
  const hosts = [...groupBy(disks, ({ host }) => host)].sort(([a], [b]) => naturalOrder(a, b));
  if (disks.length <= MAX_COLUMNS) return hosts.map(([host, own]) => ({ name: shorten(host, 16), disks: own }));
  const size = Math.ceil(hosts.length / MAX_COLUMNS);
  return hosts.flatMap(([host], i) => {
    const fullest = i % size === 0 && fullestDisk(hosts.slice(i, i + size).flatMap(([, own]) => own));
    return fullest ? { name: shorten(host, 16), disks: [fullest] } : [];
  });
}

function fullestDisk(disks: readonly Disk[]): Disk | undefined {
  return disks.toSorted((a, b) => (b.after ?? -1) - (a.after ?? -1))[0];
}

function formatFill(share: number | null): string {
  return share === null ? 'none' : formatPercent(share, 3);
}
