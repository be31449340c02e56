import type { TopLevelSpec } from 'vega-lite';
import {
  allWithNoun,
  capitalised,
  countWithNoun,
  formatList,
  formatNumber,
  formatObjectiveLimits,
  formatPercent,
  labelInSentence,
  uncapitalised,
} from '../../../reports/answer/format.ts';
import { firstFittingHeadline } from '../../../reports/answer/headline.ts';
import { type Line, line, markVariant, markVariantList } from '../../../reports/answer/lines.ts';
import { nameResourcePool, resourcesAsSubjectAndVerb } from '../../../reports/answer/messages/resources.ts';
import { setupLine } from '../../../reports/answer/setup.ts';
import type { StudyRankingChart, StudyReport } from '../../../reports/answer/study.ts';
import { legendColumnCount, quantitativeField, variantColour } from '../../../reports/charts/parts/layers.ts';
import { notice } from '../../notices/notice.ts';
import { disksOn } from '../host-count.ts';
import { isCloseToLeader, monthsUntilFull, type ObjectiveResult, type TrafficGrowth } from './estimate.ts';
import type { CapacityResult, CapacityRow } from './result.ts';

const BOUND_SIGNS = { rate: '≥ ', nodes: '≤ ' };

/** Traffic has a real peak, not just random variation, if its busiest second exceeds this multiple of the mean rate. */
const MAX_STEADY_PEAK_TO_MEAN = 1.25;

/** The chart draws at most one line for each colour of the palette. */
const MAX_LINES = 8;

/** What the levels of a search count. */
export function unitOf({ sought, hostsOf }: Pick<CapacityResult, 'sought' | 'hostsOf'>): string {
  if (sought === 'rate') return 'requests/s';
  return hostsOf ? 'hosts' : 'data nodes';
}

function describeSize(size: number, variant: string, { hostsOf }: CapacityResult): string {
  const disks = hostsOf ? disksOn(size, hostsOf(variant)) : size;
  return `${size} ${hostsOf ? 'hosts' : 'nodes'}${disks === size ? '' : ` (${disks} disks)`}`;
}

export function capacityStudy(result: CapacityResult, command: string): StudyReport {
  const { scenario, sought, fixedQuantity, capacities, growth, curves, current } = result;
  const [leader] = capacities;
  const drawn = curves[0]?.results[0];
  const rows = capacities.map((capacity) => tableRowOf(capacity, result));
  const hasPeak = leader?.peakRate != null && hasPronouncedPeak(leader, result);
  return {
    question:
      sought === 'rate'
        ? `How much load does ${scenario} carry?`
        : `How many ${unitOf(result)} does ${scenario} need for ` +
          `${formatNumber(fixedQuantity(leader?.variant ?? ''))} requests/s?`,
    subject: `Capacity of ${scenario} · ${countWithNoun(capacities.length, 'variant')}, ${result.condition}`,
    headline: headlineOf(result),
    lines: [
      ...explainHeadline(result),
      ...describeBusiest(result),
      setupLine(result.setups, sought, result.busiest && [result.busiest]),
    ],
    ranking: rankingOf(result),
    table: {
      head: [
        'variant',
        sought === 'rate' ? 'carries' : 'needs',
        ...(sought === 'rate' ? ['at the peak'] : []),
        ...(growth ? ['months left'] : []),
        'mean limit (95 %)',
        'seeds',
        'limited by',
      ],
      rows,
    },
    briefRows: rows.filter(([variant], place) => place < MAX_LINES || variant === current),
    picture: {
      title: `${drawn?.label} over ${sought === 'rate' ? 'load' : `the number of ${unitOf(result)}`}`,
      caption:
        'Each dot is a run on the first seed' +
        `${capacities.length > MAX_LINES ? `, of the best ${MAX_LINES} variants` : ''}. ` +
        'A line that leaves the picture has passed its knee.',
      spec: (widthPx) => curvesChart(result, drawn, hasPeak, widthPx),
    },
    notices: [
      ...result.notices,
      ...(hasPeak ? [notice('capacity-peak-queues', 'detail', { peakRate: leader.peakRate ?? 0 })] : []),
    ],
    more: describeMethod(result, hasPeak),
    command,
  };
}

/** Ranks the variants that the chart shows, in the chart's colours. */
function rankingOf(result: CapacityResult): StudyRankingChart {
  const { sought, capacities } = result;
  return {
    title: sought === 'rate' ? 'Requests/s carried' : `${capitalised(unitOf(result))} needed`,
    note: 'by the worst seed',
    unit: 'count',
    rows: capacities.slice(0, MAX_LINES).map(({ variant, held, bySeed, isOpen }, place) => ({
      name: variant,
      bySeed,
      value: held === null ? 'none' : `${isOpen ? BOUND_SIGNS[sought] : ''}${formatNumber(held)}`,
      colour: place,
      isBest: place === 0 && held !== null,
    })),
  };
}

function hasPronouncedPeak(
  { variant, held, peakRate }: CapacityRow,
  { sought, fixedQuantity }: CapacityResult,
): boolean {
  return (peakRate ?? 0) > MAX_STEADY_PEAK_TO_MEAN * (sought === 'rate' ? (held ?? 0) : fixedQuantity(variant));
}

function headlineOf(result: CapacityResult): string {
  const { sought, fixedQuantity, condition, capacities, easiest } = result;
  const [leader] = capacities;
  // A condition that names faults can be too long for the headline, so there is a short fallback.
  const conditions = [condition, 'under these faults'];
  if (leader?.held === null && leader.isUnjudgedBeyond)
    return firstFittingHeadline(
      ...conditions.map((each) => `No answer: a long run cannot judge the objectives ${each}`),
    );
  if (leader?.held == null) {
    const even = `even at ${formatNumber(easiest)} ${unitOf(result)}`;
    return firstFittingHeadline(
      ...conditions.map((each) => `No variant keeps the objectives on every seed ${each}, ${even}`),
    );
  }
  const { variant, held, isOpen } = leader;
  const mean = hasPronouncedPeak(leader, result) ? 'a mean of ' : '';
  const nodes = `${isOpen ? 'at most ' : ''}${describeSize(held, variant, result)}`;
  const answer =
    sought === 'rate'
      ? `${describeSize(fixedQuantity(variant), variant, result)} carry ` +
        `${isOpen ? 'at least ' : ''}${mean}${formatNumber(held)} requests/s`
      : `${mean}${formatNumber(fixedQuantity(variant))} requests/s ${mean ? 'takes' : 'take'} ${nodes}`;
  if (capacities.length === 1)
    return firstFittingHeadline(...conditions.map((each) => capitalised(`${answer} ${each}`)));
  return firstFittingHeadline(
    `With ${variant}, ${answer} ${condition}`,
    ...conditions.map((each) => `Best variant: ${answer} ${each}`),
  );
}

function explainHeadline(result: CapacityResult): readonly Line[] {
  const { capacities, curves, growth, loadMargin } = result;
  const [leader] = capacities;
  const objectives = formatList((curves[0]?.results ?? []).map(describeObjective));
  if (leader?.held == null) {
    const missed = formatList((leader?.limitedBy ?? []).map(labelInSentence));
    const verb = leader?.isUnjudgedBeyond ? 'runs do not judge' : 'runs miss';
    return [line('result', `the objectives are ${objectives}${missed === '' ? '' : `; ${verb} ${missed}`}`)];
  }
  const peak = hasPronouncedPeak(leader, result)
    ? `, with ${formatNumber(leader.peakRate ?? 0)} in the busiest second,`
    : '';
  const margin = loadMargin > 0 ? `, even with ${formatPercent(loadMargin)} more to make up for the short runs` : '';
  const kept = `at that load${peak} ${allWithNoun(leader.bySeed.length, 'seed')} kept ${objectives}${margin}`;
  const others = growth ? [uncapitalised(describeGrowth(leader.held, growth))] : describeOtherVariants(result);
  const beyond = result.sought === 'rate' ? 'a higher load' : 'a smaller cluster';
  return [
    ...[...describeGroupSize(leader.held, leader.variant, result), kept, ...others].map((text) => line('result', text)),
    ...(leader.isUnjudgedBeyond ? [line('doubt', `${beyond} missed no objective, but could not be judged`)] : []),
  ];
}

/** Says how many of the needed hosts belong to the group that the search varied. */
function describeGroupSize(held: number, variant: string, { sought, hostsOf }: CapacityResult): string[] {
  const counted = sought === 'nodes' ? hostsOf?.(variant) : undefined;
  if (counted?.group === undefined) return [];
  const { group, others, hosts } = counted;
  const beside = others.hosts === 0 ? '' : `, beside ${countWithNoun(others.hosts, 'other host')}`;
  return [
    `group ${group} needs ${countWithNoun(held - others.hosts, 'host')}${beside}; the scenario gives it ${hosts}`,
  ];
}

function describeBusiest({ busiest }: CapacityResult): Line[] {
  if (busiest === undefined) return [];
  return [
    line(
      'where',
      `${resourcesAsSubjectAndVerb(busiest)} the busiest resource: ${formatPercent(busiest.busyShare)} busy on average`,
    ),
  ];
}

/** Names the variants that are about as good as the best, and gives the capacity of the variant in use today. */
function describeOtherVariants({
  sought,
  capacities: [leader, ...others],
  current,
}: CapacityResult): readonly string[] {
  const close = others.filter((other) => isCloseToLeader(other, leader, sought));
  const today = others.find((other) => other.variant === current && !close.includes(other));
  const names = close.map(({ variant }) => variant);
  return [
    ...(names.length === 0 ? [] : [`${markVariantList(names)} ${names.length === 1 ? 'is' : 'are'} about as good`]),
    ...(today?.held == null
      ? []
      : [`${markVariant(current)} ${sought === 'rate' ? 'carries' : 'needs'} ${formatNumber(today.held)}`]),
  ];
}

function describeMethod(result: CapacityResult, hasPeak: boolean): readonly string[] {
  const { sought, capacities, saturation, cacheGain, method } = result;
  const level = (value: number) => `${formatNumber(Number(value.toPrecision(3)))} ${unitOf(result)}`;
  const seeds = capacities.map(({ bySeed }) => bySeed.length);
  return [
    `The answer goes by the worst seed${sought === 'rate' ? ', rounded down to a step of 5 %' : ''}. ` +
      'About half of all runs miss the objectives at the mean limit',
    ...(new Set(seeds).size > 1
      ? ['Variants that could no longer lead got fewer seeds; more may lower their figures']
      : []),
    'Rates are means over the run, and the peak is its busiest second. The objectives hold over the whole run',
    `By the utilization law, ${nameResourcePool(result.saturated)} saturate at ${level(saturation.mean)}, ` +
      'if evenly loaded and without caches',
    ...(hasPeak
      ? [`The peak saturates them at ${sought === 'rate' ? 'a mean of ' : ''}${level(saturation.peak)}`]
      : []),
    ...(cacheGain === undefined
      ? []
      : [
          `Under the leader, read caches let the scenario's nodes carry at most ${formatNumber(cacheGain, 2)} times as much`,
        ]),
    ...method,
  ];
}

function describeObjective({ label, bound, limit, unit }: ObjectiveResult): string {
  const limits = formatObjectiveLimits(bound === 'max' ? limit : null, bound === 'min' ? limit : null, unit);
  return `${labelInSentence(label)} ${limits}`;
}

function describeGrowth(capacity: number, growth: TrafficGrowth): string {
  const months = monthsUntilFull(capacity, growth);
  const today = `today's mean of ${formatNumber(growth.fromRate)} requests/s`;
  return months === 0
    ? `The cluster has no room for more requests at ${today}`
    : `Growing by ${formatPercent(growth.perMonth)} a month from ${today}, ` +
        `the requests reach that load in ${formatNumber(months, 2)} months`;
}

function tableRowOf(
  { variant, held, estimate, bySeed, isOpen, limitedBy, peakRate }: CapacityRow,
  { sought, growth, capacities, hostsOf }: CapacityResult,
): string[] {
  const bound = isOpen ? BOUND_SIGNS[sought] : '';
  // A variant that got fewer seeds than the leader has an interval too wide to be useful.
  const hasInterval = bySeed.length >= (capacities[0]?.bySeed.length ?? 0) && estimate?.low !== estimate?.high;
  const interval = estimate && hasInterval ? ` (${formatNumber(estimate.low)} to ${formatNumber(estimate.high)})` : '';
  return [
    variant,
    held === null ? 'none' : `${bound}${formatNumber(held)}${sought === 'rate' ? '/s' : hostsOf ? ' hosts' : ' nodes'}`,
    ...(sought === 'rate' ? [peakRate === null ? '' : `${formatNumber(peakRate)}/s`] : []),
    ...(growth ? [held === null ? '' : formatNumber(monthsUntilFull(held, growth), 2)] : []),
    estimate === null ? '' : `${formatNumber(estimate.value)}${interval}`,
    String(bySeed.length),
    limitedBy.map(labelInSentence).join(', ') || 'the range searched',
  ];
}

function curvesChart(
  result: CapacityResult,
  drawn: ObjectiveResult | undefined,
  hasPeak: boolean,
  widthPx: number,
): TopLevelSpec {
  const { sought, capacities, curves, saturation, cacheGain } = result;
  const variants = capacities.slice(0, MAX_LINES).map(({ variant }) => variant);
  const values = curves
    .filter(({ variant }) => variants.includes(variant))
    .map(({ variant, level, results }) => ({ variant, level, value: results[0]?.value }));
  const limit = drawn?.limit ?? 0;
  const scale = drawn?.bound === 'max' && limit > 0 ? { domain: [0, 2 * limit] } : { zero: false };
  const x = {
    ...quantitativeField('level'),
    title: sought === 'rate' ? 'mean requests/s' : unitOf(result),
    scale: { zero: true },
    axis: { tickCount: 6 },
  };
  const y = { field: 'value', type: 'quantitative', title: `${drawn?.label} (${drawn?.unit})`, scale } as const;
  const color = {
    field: 'variant',
    scale: { domain: variants, range: variants.map((_, i) => variantColour(i)) },
    legend: { columns: legendColumnCount(variants, widthPx), title: null },
  };
  const objective = { values: [{ value: limit }] };
  const theory = {
    values: [
      { level: saturation.mean, text: `theory: saturated${cacheGain === undefined ? '' : ' without caches'}` },
      ...(hasPeak ? [{ level: saturation.peak, text: 'saturated at the peak' }] : []),
    ],
  };
  return {
    height: 320,
    layer: [
      { data: { values }, mark: { type: 'line', clip: true }, encoding: { x, y, color } },
      { data: { values }, mark: { type: 'circle', opacity: 1, clip: true }, encoding: { x, y, color } },
      { data: objective, mark: { type: 'rule', stroke: 'var(--bad)', strokeDash: [4, 4] }, encoding: { y } },
      { data: objective, mark: { type: 'text', text: 'objective', x: 4, dy: -8, align: 'left' }, encoding: { y } },
      { data: theory, mark: { type: 'rule', stroke: 'var(--muted)' }, encoding: { x } },
      {
        data: theory,
        mark: { type: 'text', angle: 270, y: 316, dy: 10, align: 'left' },
        encoding: { x, text: { field: 'text' } },
      },
    ],
  };
}
