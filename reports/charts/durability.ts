import { shorten } from '../answer/format.ts';
import type { Chart, Row } from './chart.ts';
import { binSpan, runsOfEqualValues } from './data/bins.ts';
import { DURABILITY_LEVELS, type PageData, type VariantData } from './data/model.ts';
import { filterByKind, MARGIN_PX, quantitativeField, timeEncoding, Y_AXIS } from './parts/layers.ts';
import { stripData, stripsSpec } from './parts/strips.ts';

const COLOURS = { 'under-replicated': 'warn', unavailable: 'bad', lost: 'ink' };

/** The chart of under-replicated, unavailable and lost partitions over time. */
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
  drawable: (page) => page.variants.some((variant) => durabilityRectangles(page, variant).length > 0),
  table: {
    from: 'strips',
    columns: { variant: 'variant', level: 'level', t0: 'from', t1: 'to', partitions: 'partitions' },
  },
  spec: (page) =>
    stripsSpec(
      page,
      [
        {
          transform: filterByKind('point'),
          mark: { type: 'rect', clip: true, fill: { expr: 'datum.colour' } },
          encoding: {
            x: timeEncoding(page, 't0'),
            x2: { field: 't1' },
            y: { ...quantitativeField('partitions'), axis: { ...Y_AXIS, tickCount: 2 } },
            y2: { datum: 0 },
          },
        },
      ],
      { readout: "datum.level + ': ' + datum.partitions", height: page.variants.length > 3 ? 36 : 52 },
    ),
  data: (page, choice) => {
    const rows = page.variants.flatMap((variant) => durabilityRectangles(page, variant));
    return stripData(page, choice, rows, stripCaption);
  },
};

/**
 * Merges neighbouring bins with the same count into one rectangle. The worst level comes last, so that it is drawn on
 * top.
 */
function durabilityRectangles({ time }: PageData, { name, durability }: VariantData): Row[] {
  return DURABILITY_LEVELS.flatMap((level) =>
    runsOfEqualValues(durability[level])
      .filter(({ value }) => value > 0)
      .map(({ value, from, to }) => {
        const { from: t0, to: t1 } = binSpan(time, from, to);
        const colour = `var(--${COLOURS[level]})`;
        return { kind: 'point', variant: name, level, colour, t: (t0 + t1) / 2, t0, t1, partitions: value };
      }),
  );
}

/** The caption gives no duration, because a sum of whole bins would exceed the duration in the scorecard. */
function stripCaption({ name, durability }: VariantData): string {
  const most = Math.max(0, ...durability['under-replicated']);
  return `${shorten(name, 32)}  ·  ${most > 0 ? `up to ${most}` : 'none'}`;
}
