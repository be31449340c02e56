import type { RunRecord } from '../../../sim/record/schema.ts';
import { defineFindings, type Finding } from '../../answer/findings.ts';
import { countWithNoun, formatNumber } from '../../answer/format.ts';
import { markVariantList } from '../../answer/lines.ts';
import { partitionsLeftUnreadable } from '../statistics/requirements.ts';
import type { DecidedComparison, TopicFindings } from './topic.ts';

/** The data that one variant lost, or left unreadable. */
interface Loss {
  readonly variant: string;
  /** The number of seeds on which the variant lost data, out of `allSeeds`. */
  readonly seeds: number;
  readonly allSeeds: number;
  /** The seed with the largest loss. */
  readonly worstSeed: number;
  /** The number of partitions with lost data on the variant's worst seed, out of `allPartitions`. */
  readonly partitions: number;
  readonly allPartitions: number;
}

interface LossFacts {
  readonly losses: readonly Loss[];
  readonly isAlone: boolean;
}

const finding = defineFindings({
  'lost-data': {
    label: 'alarm',
    section: 'happened',
    format: (facts: LossFacts) => describeLosses('lost data', facts),
  },
  'unreadable-data': {
    label: 'alarm',
    section: 'happened',
    format: (facts: LossFacts) =>
      `${describeLosses('left data unreadable', facts)}; that data is intact, ` +
      'but needs nodes that were replaced and had not returned when the run ended',
  },
  'lost-by': {
    label: 'alarm',
    format: ({ variants, isOfAll }: { variants: readonly string[]; isOfAll: boolean }) =>
      `some data is lost with ${isOfAll ? 'every variant' : markVariantList(variants, 'and', 60)}`,
  },
  'kept-data': {
    label: 'remedy',
    format: (kept: readonly string[]) => `only ${markVariantList(kept, 'and', 70)} kept all data`,
  },
});

/** Reports data that any variant lost or left unreadable on any seed. Such a fact needs no significance test. */
export function summariseLostData(compared: DecidedComparison): TopicFindings | undefined {
  const { scorecard, worstRun } = compared;
  const losses = findLosses(compared);
  const isAlone = scorecard.variants.length === 1;
  // The long run that a comparison describes has an alarm of its own.
  const unsaid = losses.filter(({ variant }) => isAlone || variant !== worstRun?.variant.name);
  const unreadable = findLosses(compared, partitionsLeftUnreadable);
  const findings = [
    ...(unsaid.length > 0 ? [finding('lost-data', { losses: unsaid, isAlone })] : []),
    ...(unreadable.length > 0 ? [finding('unreadable-data', { losses: unreadable, isAlone })] : []),
  ];
  if (findings.length === 0) return undefined;
  return { kind: 'lost-data', findings, facts: { losses } };
}

/** The headline where a variant lost data on most seeds, unless the verdict already names variants that kept theirs. */
export function findDataLossVerdict(compared: DecidedComparison, verdict: Finding | undefined): Finding | undefined {
  const { variants, fitness } = compared.scorecard;
  const losses = findLosses(compared);
  const others = [...losses.map(({ variant }) => variant), ...fitness.yardsticks];
  const kept = variants.filter((variant) => !others.includes(variant));
  const isUsual = losses.some(({ seeds, allSeeds }) => 2 * seeds > allSeeds);
  return isUsual && kept.length > 0 && verdict?.label !== 'remedy' ? finding('kept-data', kept) : undefined;
}

/** A headline that names the variants which lost data. */
export function findLossHeadline(compared: DecidedComparison): Finding | undefined {
  const variants = findLosses(compared).map(({ variant }) => variant);
  const isOfAll = variants.length === compared.scorecard.variants.length;
  return variants.length > 0 ? finding('lost-by', { variants, isOfAll }) : undefined;
}

function findLosses(
  { records, scorecard }: DecidedComparison,
  lostIn = ({ figures }: RunRecord) => figures['lostPartitions']?.value ?? 0,
): Loss[] {
  return scorecard.variants.flatMap((variant) => {
    const runs = records.filter((record) => record.variant.name === variant);
    const lossy = runs.filter((record) => lostIn(record) > 0);
    const [worst] = lossy.toSorted((a, b) => lostIn(b) - lostIn(a));
    if (worst === undefined) return [];
    return {
      variant,
      seeds: lossy.length,
      allSeeds: runs.length,
      worstSeed: worst.seed,
      partitions: lostIn(worst),
      allPartitions: worst.scenario.partitions,
    };
  });
}

function describeAmount({ seeds, allSeeds, worstSeed, partitions, allPartitions }: Loss): string {
  const upTo = seeds > 1 && partitions > 1 ? 'up to ' : '';
  const amount = `in ${upTo}${formatNumber(partitions, 9)} of ${countWithNoun(allPartitions, 'partition')}`;
  if (allSeeds === 1) return amount;
  // The shown seed may have kept its data, so the reader needs one that did not.
  const which = seeds < allSeeds ? ` (${seeds > 1 ? 'most on ' : ''}seed ${worstSeed})` : '';
  return `on ${seeds} of ${allSeeds} seeds${which}, ${amount}`;
}

function describeLosses(what: string, { losses, isAlone }: LossFacts): string {
  return Array.from(Map.groupBy(losses, describeAmount), ([amount, same]) => {
    const names = same.map(({ variant }) => variant);
    return `${isAlone ? 'the store' : markVariantList(names, 'and', Infinity)} ${what} ${amount}`;
  }).join('; ');
}
