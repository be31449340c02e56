import type { StudyChart } from '../../../../reports/answer/study.ts';
import { type EachLoss, type Plan, verdictOf } from '../result.ts';

const ROW_PX = 26;
const MAX_LOSS_ROWS = 40;
const DASHED = { type: 'rule' as const, strokeDash: [4, 4] };

export function planPicture({ curve, goalPercent }: Plan): StudyChart {
  const y = { field: 'percent', type: 'quantitative', title: 'fullest disk, %', scale: { zero: false } } as const;
  return {
    title: 'The fullest disk as the plan proceeds',
    caption: `The moves are made in the order of the plan.${goalPercent === null ? '' : ' The goal is dashed.'}`,
    spec: (widthPx) => ({
      height: 240,
      layer: [
        {
          data: { values: curve.map(({ bytes, percent }) => ({ terabytes: bytes / 1e12, percent })) },
          mark: { type: 'line', interpolate: 'step-after', stroke: 'var(--v0)' },
          encoding: {
            x: { field: 'terabytes', type: 'quantitative', title: 'data moved, TB', axis: { tickCount: widthPx / 80 } },
            y,
          },
        },
        {
          data: { values: goalPercent === null ? [] : [{ percent: goalPercent }] },
          mark: { ...DASHED, stroke: 'var(--muted)' },
          encoding: { y },
        },
      ],
    }),
  };
}

export function lossPicture({ losses, limitPercent }: EachLoss): StudyChart {
  const values = losses.slice(0, MAX_LOSS_ROWS).map((loss) => ({
    name: loss.name,
    percent: loss.fullest.percent,
    outcome: verdictOf(loss) === 'safe' ? 'no harm' : 'harm',
  }));
  const x = { field: 'percent', type: 'quantitative', title: 'fullest disk, %' } as const;
  return {
    title: `The fullest disk after ${losses.length > values.length ? 'the worst losses' : 'each loss'}`,
    caption: 'A loss does harm if PGs are lost or inactive, or if it does not fit. The limit is dashed.',
    spec: (widthPx) => ({
      height: ROW_PX * values.length,
      layer: [
        {
          data: { values },
          mark: 'bar',
          encoding: {
            x: { ...x, axis: { orient: 'top', tickCount: widthPx / 80 } },
            y: { field: 'name', type: 'nominal', title: null, sort: null, axis: { labelLimit: 0.3 * widthPx } },
            color: { field: 'outcome', scale: { domain: ['no harm', 'harm'], range: ['var(--v0)', 'var(--bad)'] } },
          },
        },
        { data: { values: [{ percent: limitPercent }] }, mark: { ...DASHED, stroke: 'var(--ink)' }, encoding: { x } },
      ],
    }),
  };
}
