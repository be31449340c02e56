import { formatBytes, formatDays, formatNumber, formatPercent, shorten } from '../../../../reports/answer/format.ts';
import { firstFittingHeadline } from '../../../../reports/answer/headline.ts';
import { line } from '../../../../reports/answer/lines.ts';
import type { StudyChart, StudyReport } from '../../../../reports/answer/study.ts';
import { isUnderWay } from '../../../topology/state.ts';
import { type GrowthRate, PERIOD_DAYS, type WhatIfQuestion } from '../question.ts';
import type { Growth, Stage, WhatIf } from '../result.ts';
import { describeChanges, describeDuration, formatBytesToMove, formatEndFill, formatFill } from './phrases.ts';

export function growthFindings(result: WhatIf, growth: Growth, question: WhatIfQuestion) {
  const { rate, disk, daysToLimit, limitPercent, stages } = growth;
  const when = `reaches ${formatNumber(limitPercent)} % ${formatDaysAhead(daysToLimit)}`;
  const premise = stages.length > 1 ? `, and after ${describeChanges(question)},` : ',';
  const headline = firstFittingHeadline(
    ...(isNamed(stages.at(-1), result)
      ? [`At ${formatGrowthRate(rate)}${premise} the first disk (${disk}) ${when}`]
      : []),
    `At ${formatGrowthRate(rate)}${premise} the first disk ${when}`,
    `At ${formatGrowthRate(rate)}${stages.length > 1 ? ', and after this change,' : ','} the first disk ${when}`,
  );
  const gains = stages.slice(1).map(({ name, daysToLimit: days }, i) => {
    const gained = days - (stages[i]?.daysToLimit ?? 0);
    const subject = name === 'plan' ? 'the plan' : describeChanges({ ...question, balance: undefined });
    const amount = Math.abs(gained) < 1 ? 'no time' : formatDays(Math.abs(gained));
    return `${subject} ${gained <= -1 ? 'costs' : 'buys'} ${i > 0 && gained >= 1 ? 'another ' : ''}${amount}`;
  });
  const moves = result.duration === null ? '' : `${formatBytesToMove(result)} move${describeDuration(result)}`;
  const advice = growth.daysToAllFull > 1.1 * daysToLimit + 1 && !result.listing?.avoidsFullDisks;
  const hint = advice ? `evenly filled disks would last ${formatDays(growth.daysToAllFull)}: try --balance` : '';
  return {
    headline,
    lines: [
      ...(gains.length > 0 ? [line('result', gains.join(', and ')), line('moves', moves)] : [line('remedy', hint)]),
      ...describeHostLoss(growth).map((text) => line('doubt', text)),
    ],
  };
}

/** Whether a stage's disk is the user's own. After moves on a stand-in for the store's placement, it is not. */
export function isNamed(stage: Pick<Stage, 'name'> | undefined, { isEstimate, listedState }: WhatIf): boolean {
  return !isEstimate || (stage?.name === 'now' && !(listedState && isUnderWay(listedState)));
}

function describeHostLoss({ hostLoss }: Growth): readonly string[] {
  if (hostLoss === null) return [];
  const { days, isUnplaced, share } = hostLoss;
  const host = shorten(hostLoss.host);
  if (days > 0) return [`${formatDaysAhead(days)}, the data would no longer fit after the loss of ${host}`];
  const fails = isUnplaced ? 'cannot be repaired at any fill, since too few hosts are left' : 'does not fit even today';
  if (!share?.failing) return [`the loss of the worst host (${host}) ${fails}`];
  const { failing, hosts } = share;
  if (failing === hosts) return [`whichever of the ${hosts} hosts is lost, the data ${fails}`];
  return [`for ${failing} of the ${hosts} hosts (${failing > 1 ? 'worst: ' : ''}${host}), a loss ${fails}`];
}

/** Says how many hosts cannot be lost today, or else names the host whose loss stops fitting first. */
export function describeFailingHosts({ host, share }: NonNullable<Growth['hostLoss']>): string {
  if (share === null || share.failing < 2) return shorten(host, 24);
  return share.failing === share.hosts ? 'any host' : `${share.failing} of ${share.hosts} hosts`;
}

function formatGrowthRate(rate: GrowthRate): string {
  const [period] = Object.entries(PERIOD_DAYS).find(([, days]) => days === rate.days) ?? [];
  return 'share' in rate
    ? `${formatPercent(rate.share, 4)} a ${period}`
    : `${formatBytes(rate.bytes)} a ${period} on the disks`;
}

function formatDaysAhead(days: number): string {
  return days === 0 ? 'already' : `in ${formatDays(days)}`;
}

const STAGE_NAMES = { now: 'as it is', change: 'after the change', plan: 'with the plan' };

export function growthTable({ stages }: Growth, result: WhatIf): StudyReport['table'] {
  return {
    head: ['cluster', 'first full disk', 'its fill at first', 'at the limit', 'a host’s loss stops fitting'],
    rows: stages.map(({ name, disk, percent, daysToLimit, hostLoss }) => [
      STAGE_NAMES[name],
      ...(isNamed({ name }, result)
        ? [shorten(disk), formatFill(percent)]
        : ['unknown', formatEndFill(percent, result)]),
      formatDaysAhead(daysToLimit),
      hostLoss === null ? 'one host only' : `${formatDaysAhead(hostLoss.days)} (${describeFailingHosts(hostLoss)})`,
    ]),
  };
}

export function growthPicture({ stages, limitPercent }: Growth): StudyChart {
  const longest = Math.max(...stages.map(({ daysToLimit }) => daysToLimit));
  const unit = longest < 60 ? 'day' : longest < 730 ? 'month' : 'year';
  const pointsOf = (of: (stage: Stage) => Stage['curve']) =>
    stages.flatMap((stage) =>
      of(stage).map(({ days, percent }) => ({
        stage: STAGE_NAMES[stage.name],
        time: days / PERIOD_DAYS[unit],
        percent,
      })),
    );
  const x = { field: 'time', type: 'quantitative', title: `${unit}s from now` } as const;
  const y = { field: 'percent', type: 'quantitative', title: 'fill, %', scale: { zero: false } } as const;
  const colours = { now: 'var(--base)', change: 'var(--v1)', plan: 'var(--v0)' };
  const colorIn = (widthPx: number) => ({
    field: 'stage',
    scale: { domain: stages.map(({ name }) => STAGE_NAMES[name]), range: stages.map(({ name }) => colours[name]) },
    legend: stages.length > 1 ? { title: null, symbolType: 'stroke', columns: widthPx < 500 ? 2 : 3 } : null,
  });
  return {
    title: 'When are the disks full?',
    caption:
      'The fill of the disk that reaches the limit (dashed) first. From the dot on, the loss of a host does not fit.',
    spec: (widthPx) => ({
      height: 240,
      layer: [
        {
          data: { values: pointsOf(({ curve }) => curve) },
          mark: 'line',
          encoding: { x: { ...x, axis: { tickCount: widthPx / 80 } }, y, color: colorIn(widthPx) },
        },
        {
          data: { values: pointsOf(({ hostLoss }) => (hostLoss ? [hostLoss] : [])) },
          mark: { type: 'point', filled: true, size: 90, opacity: 1 },
          encoding: { x, y, color: colorIn(widthPx) },
        },
        {
          data: { values: [{ percent: limitPercent }] },
          mark: { type: 'rule', strokeDash: [4, 4], stroke: 'var(--bad)' },
          encoding: { y },
        },
      ],
    }),
  };
}
