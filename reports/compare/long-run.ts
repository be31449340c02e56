import type { RunRecord } from '../../sim/record/schema.ts';
import { answerOf } from './answer.ts';
import { formatBytes, formatSome, shorten } from './format.ts';
import type { Compared, Lead } from './lead.ts';
import { describedRun, type LongRecord, longRecords } from './long-run-case.ts';
import { longRunHeadline } from './long-run-headline.ts';
import {
  assumptions,
  availability,
  fill,
  latency,
  outcome,
  saturation,
  speed,
  warnings,
  whyStuck,
} from './long-run-sentences.ts';
import type { Scorecard } from './scorecard.ts';
import { sweepLeaders } from './sweep.ts';

export function leadingRun(records: readonly RunRecord[], card: Scorecard): LongRecord | undefined {
  return describedRun(longRecords(records), [
    ...sweepLeaders(card),
    card.baseline,
    ...answerOf(card).best,
    ...card.variants,
  ]);
}

/** The answer of a comparison on a cluster's real bytes. */
export function longRunLead({ records, card }: Compared): Lead | undefined {
  const record = leadingRun(records, card);
  if (record === undefined) return undefined;
  const { longRun, variant, seed } = record;
  const { obstacle } = longRun;
  const { course, disks, moves, ...facts } = longRun;
  const hasFailed = obstacle !== undefined || (record.figures['lostPartitions']?.value ?? 0) > 0;
  const which = [
    ...(card.variants.length > 1 ? [`variant ${shorten(variant.name)}`] : []),
    ...(card.seeds.length > 1 ? [`the ${hasFailed ? 'worst' : 'slowest'} of ${card.seeds.length} seeds`] : []),
  ];
  const stuck = longRecords(records).filter((other) => other.longRun.obstacle?.kind === 'space');
  const others = [...new Set(stuck.map((other) => shorten(other.variant.name)))];
  return {
    kind: 'long-run',
    headline: longRunHeadline(record, longRecords(records)),
    sentences: [
      `${outcome(record)}${which.length === 0 ? '' : ` (${which.join(', ')})`}`,
      ...(obstacle === undefined ? speed(longRun) : [whyStuck(obstacle, longRun)]),
      ...fill(longRun),
      ...(obstacle === undefined && others.length > 0 ? [`It does not fit with ${formatSome(others)}`] : []),
      ...availability(record),
      latency(record),
      ...saturation(record),
      ...warnings(record),
      assumptions(longRun),
    ],
    facts: { variant: variant.name, seed, ...facts },
  };
}

/** Says that an answer about moves is not about the imported cluster's bytes. */
export function standInLead({ records }: Compared): Lead | undefined {
  const standIn = records.find((record) => record.standIn !== undefined)?.standIn;
  if (standIn === undefined) return undefined;
  const { simulatedBytes, realBytes, why, isAside = false } = standIn;
  const sentence =
    `${formatBytes(simulatedBytes)} stood in for your ${formatBytes(realBytes)}, because ${why}: ` +
    'data moved and times to repair or balance are not those of your cluster';
  const headline = `These are not your cluster’s times: ${formatBytes(simulatedBytes)} stood in for its data`;
  return { kind: 'stand-in', headline, sentences: [sentence], isAside, facts: standIn };
}
