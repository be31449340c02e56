import { shorten } from '../compare/format.ts';
import type { Chart, Row } from './chart.ts';
import { AXIS_PX, bandRows, MARGIN_PX, timeX } from './frame.ts';
import { DURABILITY_LEVELS, type PageData } from './model.ts';
import { stripFrame, stripsSpec } from './strips.ts';

const COLOURS: Readonly<Record<(typeof DURABILITY_LEVELS)[number], string>> = {
  'under-replicated': 'warn',
  unavailable: 'bad',
  lost: 'ink',
};

/** How many partitions lacked redundancy, when, and how badly. */
export const durability: Chart = {
  id: 'durability',
  timed: true,
  marginPx: MARGIN_PX,
  absent: 'Every partition had all its replicas throughout: nothing was under-replicated, unavailable or lost.',
  title: () => 'When was data at risk?',
  look: () =>
    'Partitions with fewer replicas than configured. Look at how long this lasts: a second failure in that time is more dangerous.',
  legend: () => DURABILITY_LEVELS.map((level) => ['area', COLOURS[level], level]),
  switches: () => [],
  drawable: (page) =>
    page.variants.some((variant) =>
      DURABILITY_LEVELS.some((level) => variant.durability[level].some((value) => value > 0)),
    ),
  table: {
    from: 'strips',
    columns: [
      { field: 'variant', label: 'variant' },
      { field: 'level', label: 'level' },
      { field: 't0', label: 'from' },
      { field: 't1', label: 'to' },
      { field: 'partitions', label: 'partitions' },
    ],
  },
  spec: (page) =>
    stripsSpec(
      page,
      [
        {
          transform: [{ filter: "datum.kind === 'point'" }],
          mark: { type: 'rect', clip: true, fill: { expr: 'datum.colour' } },
          encoding: {
            x: timeX(page, 't0'),
            x2: { field: 't1' },
            y: {
              field: 'partitions',
              type: 'quantitative',
              axis: { title: null, tickCount: 2, minExtent: AXIS_PX, maxExtent: AXIS_PX },
            },
            y2: { datum: 0 },
          },
        },
      ],
      { readout: "datum.level + ': ' + datum.partitions", height: page.variants.length > 3 ? 36 : 52 },
    ),
  data: (page, choice) => ({
    strips: [
      ...page.variants.flatMap((_, v) => spans(page, v)),
      ...stripFrame(page, choice, (v) => `${shorten(page.variants[v]?.name ?? '', 32)}  ·  ${peak(page, v)}`),
    ],
    bands: bandRows(page, page.variants[0]?.bands ?? []),
  }),
};

/** Neighbouring bins with the same count as one rectangle, worst level last so that it lies on top. */
function spans(page: PageData, v: number): Row[] {
  const variant = page.variants[v];
  if (variant === undefined) return [];
  const { starts, width } = page.time;
  return DURABILITY_LEVELS.flatMap((level) => {
    const values = variant.durability[level];
    const rows: Row[] = [];
    for (let i = 0; i < values.length; ) {
      let end = i + 1;
      while (end < values.length && values[end] === values[i]) end += 1;
      const t0 = starts[i] ?? 0;
      const t1 = (starts[end - 1] ?? 0) + width;
      if ((values[i] ?? 0) > 0)
        rows.push({
          kind: 'point',
          variant: variant.name,
          level,
          colour: `var(--${COLOURS[level]})`,
          t: (t0 + t1) / 2,
          t0,
          t1,
          partitions: values[i] ?? 0,
        });
      i = end;
    }
    return rows;
  });
}

/** The caption gives no duration: whole bins would add up to more than the scorecard's figure. */
function peak(page: PageData, v: number): string {
  const most = Math.max(0, ...(page.variants[v]?.durability['under-replicated'] ?? []));
  return most > 0 ? `up to ${most}` : 'none';
}
