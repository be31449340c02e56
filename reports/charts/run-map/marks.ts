import type { TopLevelSpec } from 'vega-lite';
import type { TimeAxis } from '../data/time-axis.ts';
import {
  CHART_CONFIG,
  hoverLayer,
  type Layer,
  nominalField,
  pixelField,
  quantitativeField,
  timeParameters,
} from '../parts/layers.ts';

/**
 * The marks of the run map, by the data set of each. `from`, `to` and `at` are on the time axis, and all other
 * positions are in pixels, because rows and lanes have different heights. Colours name CSS custom properties.
 */
export interface Marks {
  /** Rectangles over a time. */
  readonly spans?: readonly { from: number; to: number; y: number; y2: number; fill: string }[];
  /** The points of lines over time. Those with the same `curve` are joined. */
  readonly curves?: readonly { at: number; y: number; curve: string; colour: string }[];
  readonly rules?: readonly { x: number; x2: number; y: number; y2: number; colour: string; dash: number }[];
  readonly dots?: readonly { at: number; y: number; colour: string }[];
  readonly boxes?: readonly { x: number; x2: number; y: number; y2: number; fill: string; stroke: string }[];
  readonly texts?: readonly Text[];
}

export type Text = {
  x: number;
  y: number;
  text: string;
  align: 'left' | 'right';
  colour: string;
  size: number;
  weight: number;
};

const SETS = ['spans', 'curves', 'rules', 'dots', 'boxes', 'texts'] as const;
export const FONT_PX = 10.5;
/** The mean width of a character, with room for a font that is wider than most. */
export const CHARACTER_PX = 5.9;

export function text(x: number, y: number, content: string, style: Partial<Text> = {}): Text {
  return { x, y, text: content, align: 'left', colour: 'muted', size: FONT_PX, weight: 400, ...style };
}

export function widthOf(content: string): number {
  return [...content].length * CHARACTER_PX;
}

/** Joins the parts of a picture into its data sets. A later part is drawn over an earlier one within each set. */
export function joinMarks(parts: readonly Marks[]): Required<Marks> {
  return {
    spans: parts.flatMap(({ spans = [] }) => spans),
    curves: parts.flatMap(({ curves = [] }) => curves),
    rules: parts.flatMap(({ rules = [] }) => rules),
    dots: parts.flatMap(({ dots = [] }) => dots),
    boxes: parts.flatMap(({ boxes = [] }) => boxes),
    texts: parts.flatMap(({ texts = [] }) => texts),
  };
}

/** The specification that draws {@link Marks}. The time axis runs from the signal `left` to the signal `right`. */
export function marksSpec(page: { readonly time: Pick<TimeAxis, 'end'> }): TopLevelSpec {
  const signals = (...names: string[]) => names.map((expr) => ({ expr }));
  const scale = {
    domain: signals('from', 'to'),
    range: signals('left', 'right'),
    nice: false,
    zero: false,
    clamp: true,
  };
  const time = (field: string) => ({ ...quantitativeField(field), scale, axis: null });
  const y = pixelField('y');
  const box = { x: pixelField('x'), x2: { field: 'x2' }, y, y2: { field: 'y2' } };
  const colour = { expr: "'var(--' + datum.colour + ')'" };
  const layers: Record<(typeof SETS)[number], Layer> = {
    spans: {
      mark: { type: 'rect', fill: { expr: 'datum.fill' } },
      encoding: { ...box, x: time('from'), x2: { field: 'to' } },
    },
    curves: {
      mark: { type: 'line', stroke: colour, strokeWidth: 1.4, strokeCap: 'round' },
      encoding: { x: time('at'), y, detail: nominalField('curve') },
    },
    rules: {
      mark: { type: 'rule', stroke: colour, strokeDash: { expr: 'datum.dash ? [datum.dash, 2] : null' } },
      encoding: box,
    },
    dots: {
      mark: { type: 'circle', size: 40, fill: colour, opacity: 1 },
      encoding: { x: time('at'), y },
    },
    boxes: {
      mark: { type: 'rect', fill: { expr: 'datum.fill' }, stroke: { expr: 'datum.stroke' }, strokeWidth: 0.8 },
      encoding: box,
    },
    texts: {
      mark: {
        type: 'text',
        baseline: 'middle',
        align: { expr: 'datum.align' },
        fill: colour,
        fontSize: { expr: 'datum.size' },
        fontWeight: { expr: 'datum.weight' },
      },
      encoding: { x: pixelField('x'), y, text: nominalField('text') },
    },
  };
  return {
    config: { ...CHART_CONFIG, padding: 0 },
    autosize: 'none',
    width: 600,
    height: 200,
    params: [...timeParameters(page), { name: 'left', value: 0 }, { name: 'right', value: 600 }],
    datasets: { ...joinMarks([]) },
    layer: [...SETS.map((name) => ({ ...layers[name], data: { name } })), hoverLayer],
  };
}
