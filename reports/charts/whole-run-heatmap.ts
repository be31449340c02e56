import type { Chart } from './chart.ts';
import { LOAD_PARTS } from './data/metrics.ts';
import type { PageData } from './data/model.ts';
import { heatmap } from './heatmap.ts';

const COLOURS = {
  all: 'how busy a disk or link is',
  clients: 'how busy the clients’ requests alone keep a disk or link',
  copying: 'how busy repairs and moves alone keep a disk or link',
};

/** The heatmap over the hours of a long run. It has a time axis of its own, so it does not zoom with the others. */
export const wholeRunHeatmap: Chart = {
  ...heatmap,
  id: 'whole-run-heatmap',
  timed: false,
  extraPx: (page) => heatmap.extraPx?.(overWholeRun(page)) ?? 0,
  absent: '',
  title: () => 'Which disk or link is hot, and when? (whole run, modelled)',
  look: (_page, { part }) =>
    `Colour: ${COLOURS[part]}. Dashed lines mark the faults, and the windows in which requests were measured. ` +
    'Of the links, only the busiest have a row.',
  switches: () => [
    { name: 'part', label: 'Load of', options: LOAD_PARTS.map((part) => ({ value: part, label: part })) },
  ],
  drawable: ({ wholeRun }) => wholeRun !== null,
  wholeRun: { axis: ({ wholeRun }) => wholeRun?.time, fields: ['from', 'to'] },
  spec: (page) => heatmap.spec(overWholeRun(page)),
  data(page, choice) {
    const whole = overWholeRun(page, choice.part);
    return heatmap.data(whole, { ...choice, heat: 'utilisation', role: 'data', from: 0, to: whole.time.end });
  },
};

function overWholeRun(page: PageData, part: (typeof LOAD_PARTS)[number] = 'all'): PageData {
  const variants = page.variants.map((variant, i) => {
    const whole = page.wholeRun?.variants[i];
    return whole ? { ...variant, ...whole, heat: { data: whole.heat[part] } } : variant;
  });
  return { ...page, time: page.wholeRun?.time ?? page.time, variants };
}
