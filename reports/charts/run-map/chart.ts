import { countWithNoun, formatMs, shorten } from '../../answer/format.ts';
import { type Chart, type ChartToggle, type LegendEntry, legendEntryIf } from '../chart.ts';
import { type PageData, sideBySideVariants, type ViewSelection } from '../data/model.ts';
import { moveCausesOf, nameCopying } from '../parts/causes.ts';
import { clockMarks, eventMarks, warmupMarks } from './events.ts';
import type { Frame } from './frame.ts';
import { heatSteps, MEASURES } from './heat-scale.ts';
import { formatHeld, hasPeak, heldDataMarks, heldScale } from './held-data.ts';
import { laneMarks } from './lanes.ts';
import { type Block, layOutMap } from './layout.ts';
import { joinMarks, type Marks, marksSpec, text, widthOf } from './marks.ts';
import { tableRows } from './readings.ts';
import { causeMarks, rowMarks, STATE_FILL, selectedRowMarks } from './rows.ts';

/**
 * One picture of the whole run. Each node has a row with its load over time and its data before and after. The events,
 * the copying and the clients' latency stand on the same axis.
 */
export const runMap: Chart = {
  id: 'heatmap',
  timed: true,
  windowed: true,
  marginPx: 0,
  staticWidthPx: 1320,
  absent: 'The records hold no loads of nodes.',
  title: () => 'What got hot, and where did the data go?',
  look: describeMap,
  legend: legendOfMap,
  switches: (page) => [
    toggle(
      'heat',
      'Colour',
      page.metrics.filter((metric) => !page.isProxy || metric !== 'bytes'),
    ),
    ...(page.roles.length > 1 && !page.isProxy ? [toggle('role', 'Nodes', page.roles)] : []),
  ],
  variants: (page, { variant }) => sideBySideVariants(page, variant),
  drawable: (page) => page.roles.length > 0,
  table: {
    from: 'table',
    columns: { id: 'node', measure: 'measure', from: 'from', to: 'to', value: 'value', unit: 'unit', state: 'state' },
  },
  spec: marksSpec,
  signals: (page, choice) => {
    const { frame, height } = layOutMap(page, choice);
    return { left: frame.left, right: frame.right, height };
  },
  data: (page, choice) => {
    const { frame, blocks } = layOutMap(page, choice);
    if (choice.isTable) {
      const rows = blocks.flatMap((block) => tableRows(page, block, choice));
      return { table: rows.sort((a, b) => Number(b['id'] === choice.node) - Number(a['id'] === choice.node)) };
    }
    const steps = heatSteps(page, choice);
    const scale = heldScale(page, blocks);
    const ofBlocks = blocks.flatMap((block) => {
      const { variant, events, top, rowsY, lanes, bottom } = block;
      const rowsTop = Math.min(rowsY[0] ?? top, ...lanes.map(({ y }) => y));
      return [
        warmupMarks(page.time, frame, rowsTop, bottom),
        rowMarks(block, frame, choice.heat, steps),
        laneMarks(page, block, blocks, frame),
        eventMarks(variant.bands, events, frame, { top, rowsTop, bottom }),
        selectedRowMarks(block, frame, choice.node),
        causeMarks(block, blocks, frame),
        heldDataMarks(page, block, frame, scale),
        page.variants.length > 1 ? headingMarks(block, frame) : {},
      ];
    });
    return joinMarks([...ofBlocks, clockMarks(page.time, frame, blocks.at(-1)?.bottom ?? 0)]);
  },
};

function toggle(name: ChartToggle['name'], label: string, values: readonly string[]): ChartToggle {
  return { name, label, options: values.map((value) => ({ value, label: value })) };
}

function headingMarks({ variant: { name, colour, standing }, headingY }: Block, { isNarrow }: Frame): Marks {
  const label = shorten(name, isNarrow ? 24 : 60);
  return {
    texts: [
      text(0, headingY, label, { colour: `v${colour % 8}`, size: 13, weight: 700 }),
      text(1.35 * widthOf(label) + 14, headingY, standing, { size: 12 }),
    ],
  };
}

/** Says how to read the rows, and what they merge or lack. */
function describeMap(page: PageData, choice: ViewSelection): string {
  const { time, isProxy, seed, seeds } = page;
  const { level = null, nodes = 0, rows = [], width = 0 } = page.variants[choice.variant]?.heat[choice.role] ?? {};
  const noun = isProxy ? 'backend' : time.clock === 'run' ? 'disk' : 'node';
  const hasLoad = rows.some(({ load }) => load.utilisation.length > 0);
  const isAnyHot = sideBySideVariants(page, choice.variant).some((i) => page.variants[i]?.heat[choice.role]?.hot[0]);
  return [
    hasLoad && `A row is a ${noun}; its colour shows ${MEASURES[choice.heat].meaning}.`,
    isAnyHot && 'A bold name is hot in the time shown.',
    !hasLoad && 'This older record holds no load over time.',
    level !== null &&
      `Of ${countWithNoun(nodes, noun)}, the hottest, the fullest and some that a fault hit have their own rows. ` +
        `A row with × stands for the others of a ${level}: the busiest at each time, and their mean data.`,
    time.clock === 'run' && hasLoad && `Load is modelled, as means over ${formatMs(width * time.msPerUnit)}.`,
    time.clock === 'run' && 'Requests were measured at the dots.',
    seeds > 1 && `This is seed ${seed} alone, so its figures differ from the means.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** The legend lists only the marks that occur. */
function legendOfMap(page: PageData, choice: ViewSelection): LegendEntry[] {
  const { blocks } = layOutMap(page, choice);
  const rows = blocks.flatMap(({ heat }) => heat.rows);
  const held = rows.flatMap(({ data }) => data ?? []);
  const scale = heldScale(page, blocks);
  const passed = blocks.flatMap(({ variant: { fillLimit }, heat }) =>
    fillLimit !== null && heat.rows.some(({ data }) => (data?.end ?? 0) > fillLimit) ? fillLimit : [],
  );
  const causes = moveCausesOf({ ...page, variants: blocks.map(({ variant }) => variant) });
  return [
    ['ramp', '', MEASURES[choice.heat].format(heatSteps(page, choice).at(-1) ?? 1)],
    ...Object.keys(STATE_FILL).flatMap((name) =>
      legendEntryIf(
        rows.some(({ states }) => states.some(({ state }) => state === name)),
        'pattern',
        name,
        name,
      ),
    ),
    ...causes.map((cause): LegendEntry => ['area', cause, nameCopying(cause)]),
    ...legendEntryIf(page.time.warmup > 0, 'area', 'grid', 'warm-up, not counted'),
    ...legendEntryIf(
      held.some(({ start, end }) => end > start),
      'area',
      'accent',
      'data gained',
    ),
    ...legendEntryIf(
      held.some(({ start, end }) => end < start),
      'outline',
      'muted',
      'given up',
    ),
    ...legendEntryIf(
      held.some((data) => hasPeak(data, scale)),
      'tick',
      'bad',
      'peak on the way',
    ),
    ...Array.from(
      new Set(passed),
      (limit): LegendEntry => ['area', 'bad', `above the limit of ${formatHeld(page, limit)}`],
    ),
  ];
}
