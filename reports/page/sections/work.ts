import { meanOf } from '../../../sim/collections.ts';
import { IO_PER_OP_FIGURES, readIoPerOpValue } from '../../../sim/record/schema.ts';
import { formatValue, shorten } from '../../answer/format.ts';
import type { Trials } from '../../compare/statistics/trials.ts';
import { type Html, html } from '../html.ts';
import { numericColumnHeadings, rowHeading, scrollingTable, tableCell, tableRow, textColumnHeadings } from './table.ts';

/**
 * The table of the work, such as messages and disk I/O, that each node role does per client operation. Null if the
 * records hold no such counts.
 */
export function workPerOperationSection(trials: Trials): Html | null {
  const { variants } = trials;
  const rows = IO_PER_OP_FIGURES.flatMap(({ name, title, about }) => {
    const means = variants.map((variant) =>
      meanOf(trials.ran(variant).map((record) => readIoPerOpValue(record, name))),
    );
    if (!means.some(Boolean)) return [];
    return tableRow(
      rowHeading(html`<span title="${name}">${title}</span>`, 'text'),
      means.map((mean) => tableCell(formatValue(mean, about.unit))),
    );
  });
  if (rows.length === 0) return null;
  const head = [
    textColumnHeadings('Per operation'),
    numericColumnHeadings(...variants.map((name) => shorten(name, 28))),
  ];
  return html`<h2>What does an operation cost?</h2>
<p class="look">What the nodes of each role sent, and asked of their disks, over the clients’ operations; the mean over
the seeds. Background work counts too: heartbeats, repair, scrubbing and compaction.</p>
${scrollingTable('Work per operation', head, rows)}`;
}
