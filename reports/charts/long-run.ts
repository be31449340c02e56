import type { TopLevelSpec } from 'vega-lite';
import type { LongRunRecord } from '../../sim/record/schema.ts';
import { formatBytes } from '../answer/format.ts';
import { legendColumns, variantColour } from './parts/layers.ts';

export interface DrawnRun {
  readonly variant: string;
  readonly colour: number;
  readonly run: LongRunRecord;
}

const MS_PER_UNIT = { days: 86_400_000, hours: 3_600_000, minutes: 60_000 };

/** One line for each variant over the whole long run, and a rule at each fault. */
export function longRunSpec(
  runs: readonly DrawnRun[],
  measure: 'leftBytes' | 'underReplicated',
  widthPx: number,
): TopLevelSpec {
  const endMs = Math.max(...runs.map(({ run }) => run.endMs));
  const [timeUnit, unitMs] = Object.entries(MS_PER_UNIT).find(([, ms]) => endMs >= 2 * ms) ?? ['seconds', 1_000];
  const peak = Math.max(1, ...runs.flatMap(({ run }) => run.course.map((point) => point[measure])));
  const size = measure === 'leftBytes' ? 1_000 ** Math.floor(Math.log10(peak) / 3) : 1;
  const title = measure === 'leftBytes' ? formatBytes(size).replace(/^1\s/, '') : 'partitions';
  const values = runs.flatMap(({ variant, run }) =>
    run.course.map((point, order) => ({ variant, order, time: point.atMs / unitMs, value: point[measure] / size })),
  );
  const interpolate = measure === 'leftBytes' ? 'linear' : 'step-after';
  const faults = runs[0]?.run.events.map(({ atMs }) => ({ time: atMs / unitMs })) ?? [];
  const x = { field: 'time', type: 'quantitative', title: timeUnit, axis: { tickCount: 6 } } as const;
  const y = { field: 'value', type: 'quantitative', title, axis: { tickCount: 5 } } as const;
  const names = runs.map(({ variant }) => variant);
  const color = {
    field: 'variant',
    scale: { domain: names, range: runs.map(({ colour }) => variantColour(colour)) },
    legend: runs.length === 1 ? null : { columns: legendColumns(names, widthPx), title: null },
  };
  return {
    height: 170,
    layer: [
      { data: { values: faults }, mark: { type: 'rule', stroke: 'var(--muted)', strokeDash: [4, 4] }, encoding: { x } },
      {
        data: { values },
        mark: { type: 'line', interpolate },
        encoding: { x, y, color, order: { field: 'order', type: 'quantitative' } },
      },
    ],
  };
}

export function disksFullestFirst({ disks }: LongRunRecord): LongRunRecord['disks'] {
  return disks.toSorted((a, b) => (b.after ?? -1) - (a.after ?? -1));
}
