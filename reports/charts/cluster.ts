import { counted, formatBytes, formatMs, shorten } from '../compare/format.ts';
import { causeColour } from './causes.ts';
import { type Chart, type Row, variantSwitch } from './chart.ts';
import { config, nominal, pixels } from './frame.ts';
import { HEAT_STEPS, STATE_FILL } from './heatmap.ts';
import type { ClusterStates } from './model.ts';
import { zoneName } from './names.ts';

const BLOCK_GAP_PX = 28;
const MIN_BLOCK_PX = 150;
const HEADING_PX = 24;
const MAX_LINES = 80;

/** The whole cluster at one instant: load and data of each node, running transfers, and the leader. */
export const cluster: Chart = {
  id: 'cluster',
  timed: false,
  marginPx: 4,
  absent: 'The records hold no nodes.',
  title: (page, choice) => `What did the cluster look like at ${formatMs(choice.at * page.time.msPerUnit)}?`,
  look: (page, choice) => {
    const states = page.variants[choice.variant]?.cluster;
    return `${states === undefined ? '' : `${describeInstant(states, choice.at)} `}Colour shows how busy a node is, and the bar below it how much it stores. Lines are transfers, towards the dot.`;
  },
  switches: variantSwitch,
  drawable: (page) => page.variants.some((variant) => variant.cluster.nodes.length > 0),
  table: {
    from: 'nodes',
    columns: { node: 'node', zone: 'zone', state: 'state', busy: 'busy, %', stored: 'bytes stored' },
  },
  spec: () => ({
    config: { ...config, padding: 2 },
    width: 600,
    height: 20,
    datasets: { nodes: [], zones: [], moves: [] },
    layer: [
      {
        data: { name: 'nodes' },
        mark: {
          type: 'rect',
          fill: { expr: 'datum.fill' },
          stroke: { expr: "datum.leads ? 'var(--accent)' : 'var(--rule)'" },
          strokeWidth: { expr: 'datum.leads ? 2.5 : 1' },
        },
        encoding: { x: pixels('x'), x2: { field: 'x2' }, y: pixels('y'), y2: { field: 'y2' } },
      },
      {
        data: { name: 'nodes' },
        transform: [{ filter: 'datum.stored > 0' }],
        mark: { type: 'rect', fill: 'var(--muted)' },
        encoding: { x: pixels('x'), x2: { field: 'full' }, y: pixels('bar'), y2: { field: 'bar2' } },
      },
      {
        data: { name: 'nodes' },
        mark: { type: 'text', align: 'left', baseline: 'bottom', dy: -2, fontSize: 10, fill: 'var(--muted)' },
        encoding: { x: pixels('x'), y: pixels('y'), text: nominal('label') },
      },
      {
        data: { name: 'zones' },
        mark: { type: 'text', align: 'left', baseline: 'top', fontWeight: 600 },
        encoding: { x: pixels('x'), y: pixels('y'), text: nominal('label') },
      },
      {
        data: { name: 'moves' },
        mark: { type: 'line', interpolate: 'basis', strokeWidth: 1.4, stroke: { expr: 'datum.colour' } },
        encoding: { x: pixels('x'), y: pixels('y'), detail: nominal('move'), order: { field: 'step' } },
      },
      {
        data: { name: 'moves' },
        transform: [{ filter: 'datum.step === 2' }],
        mark: { type: 'circle', size: 26, opacity: 1, fill: { expr: 'datum.colour' } },
        encoding: { x: pixels('x'), y: pixels('y') },
      },
    ],
  }),
  data: (page, choice) => {
    const states = page.variants[choice.variant]?.cluster;
    if (states === undefined) return { nodes: [], zones: [], moves: [] };
    const { places, zones } = layout(states, choice.widthPx);
    const most = Math.max(1, ...page.variants.flatMap((each) => each.cluster.stored.map((row) => Math.max(...row))));
    const bin = binAt(states, choice.at);
    const leader = latest(states.leaders, choice.at);
    const moves = movesAt(states, choice.at).slice(0, MAX_LINES);
    return {
      nodes: states.nodes.map(({ id, zone }, i): Row => {
        const { x, y, width, height, named } = places[i] ?? { x: 0, y: 0, width: 0, height: 0, named: false };
        const state = stateAt(states, i, bin);
        const busy = states.busy[i]?.[bin] ?? 0;
        const stored = states.stored[i]?.[bin] ?? 0;
        const level = Math.max(0, Math.ceil((busy / 100) * HEAT_STEPS) - 1);
        return {
          ...{ node: id, zone, state, busy, stored },
          label: named ? shorten(id, Math.max(4, Math.floor(width / 5.5))) : '',
          leads: i === leader ? 1 : 0,
          fill: STATE_FILL[state] ?? `var(--h${level})`,
          ...{ x, x2: x + width, y, y2: y + height },
          ...{ full: x + (width * stored) / most, bar: y + height + 2, bar2: y + height + 5 },
        };
      }),
      zones,
      moves: moves.flatMap(({ from, to, cause }, move) =>
        arc(places[from], places[to], { move, colour: causeColour(cause) }),
      ),
    };
  },
};

/** A curve between two tiles. Longer curves arch higher, so that they don't overlap. */
function arc(from: Place | undefined, to: Place | undefined, row: Row): Row[] {
  if (from === undefined || to === undefined) return [];
  const top = ({ x, y, width }: Place) => ({ x: x + width / 2, y: y + 3 });
  const [a, b] = [top(from), top(to)];
  const apex = { x: (a.x + b.x) / 2, y: Math.min(a.y, b.y) - (10 + 0.22 * Math.abs(b.x - a.x)) };
  return [a, apex, b].map((place, step) => ({ ...row, step, ...place }));
}

interface Place {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly named: boolean;
}

/** Lays out each zone as a block, with rows of tiles for each role. Larger clusters get smaller tiles. */
function layout({ nodes }: ClusterStates, widthPx: number): { places: Place[]; zones: Row[] } {
  const zones = [...new Set(nodes.map(({ zone }) => zone))].sort();
  const perRow = Math.max(
    1,
    Math.min(zones.length, Math.floor((widthPx + BLOCK_GAP_PX) / (MIN_BLOCK_PX + BLOCK_GAP_PX))),
  );
  const blockPx = (widthPx - BLOCK_GAP_PX * (perRow - 1)) / perRow;
  const largest = Math.max(...zones.map((name) => nodes.filter(({ zone }) => zone === name).length));
  const named = largest <= 40;
  const tile = largest <= 16 ? 66 : named ? 46 : 14;
  const columns = Math.max(1, Math.floor(blockPx / tile));
  const height = named ? 18 : 10;
  const rowPx = height + (named ? 24 : 9);
  const places: Place[] = [];
  const headings: Row[] = [];
  let top = 0;
  for (let first = 0; first < zones.length; first += perRow) {
    let bottom = top;
    for (const [i, zone] of zones.slice(first, first + perRow).entries()) {
      const left = i * (blockPx + BLOCK_GAP_PX);
      headings.push({ x: left, y: top, label: shorten(zoneName(zone), 24) });
      let y = top + HEADING_PX + (named ? 12 : 0);
      for (const role of ['metadata', 'gateway', 'data']) {
        const here = nodes.flatMap((node, at) => (node.zone === zone && node.role === role ? [at] : []));
        for (const [n, at] of here.entries()) {
          const x = left + (n % columns) * (blockPx / columns);
          places[at] = { x, y: y + Math.floor(n / columns) * rowPx, width: blockPx / columns - 4, height, named };
        }
        y += Math.ceil(here.length / columns) * rowPx;
      }
      bottom = Math.max(bottom, y);
    }
    top = bottom + 6;
  }
  return { places, zones: headings };
}

/** `Epoch 14, metadata-1 leads, 5 moves under way; data-3 down.` */
function describeInstant(states: ClusterStates, at: number): string {
  const epoch = latest(states.epochs, at);
  const leader = states.nodes[latest(states.leaders, at) ?? -1]?.id;
  const moving = movesAt(states, at).length;
  const bin = binAt(states, at);
  const notUp = states.nodes.flatMap(({ id }, i) => {
    const state = stateAt(states, i, bin);
    return state === 'up' || state === 'absent' ? [] : [`${shorten(id, 24)} ${state}`];
  });
  const stored = states.stored.reduce((sum, row) => sum + (row[bin] ?? 0), 0);
  const facts = [
    ...(epoch === null ? [] : [`epoch ${epoch}`]),
    ...(leader === undefined ? [] : [`${shorten(leader, 24)} leads`]),
    `${formatBytes(stored)} stored`,
    states.movesUntil !== null && at > states.movesUntil
      ? 'moves under way unknown, the record lists only the first'
      : `${counted(moving, 'move')} under way`,
    ...notUp.slice(0, 4),
    ...(notUp.length > 4 ? [`${notUp.length - 4} more not up`] : []),
  ].join(', ');
  return `${facts.charAt(0).toUpperCase()}${facts.slice(1)}.`;
}

function binAt(states: ClusterStates, at: number): number {
  return Math.max(0, Math.min((states.busy[0]?.length ?? 1) - 1, Math.floor(at / states.width)));
}

function stateAt(states: ClusterStates, row: number, bin: number): string {
  return states.states.find((span) => span.row === row && bin >= span.from && bin < span.to)?.state ?? 'up';
}

function movesAt(states: ClusterStates, at: number): ClusterStates['moves'] {
  return states.moves.filter(({ start, end }) => start <= at && at < end);
}

function latest(steps: readonly (readonly [number, number])[], at: number): number | null {
  return steps.findLast(([from]) => from <= at)?.[1] ?? null;
}
