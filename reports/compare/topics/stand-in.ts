import type { ComparisonFacts } from '../../../sim/notices/comparison.ts';
import { notice } from '../../../sim/notices/notice.ts';
import { defineFindings } from '../../answer/findings.ts';
import { formatBytes } from '../../answer/format.ts';
import type { DecidedComparison, TopicFindings } from './topic.ts';

const finding = defineFindings({
  'other-times': { label: 'alarm', format: (_: null) => 'these are not your cluster’s times' },
  'stand-in-data': {
    label: 'alarm',
    section: 'moved',
    format: ({ simulatedBytes, realBytes, why, hasOutages }: ComparisonFacts['stand-in-data']) => [
      `${formatBytes(simulatedBytes)} stood in for your ${formatBytes(realBytes)}, because ${why}`,
      hasOutages && 'for your own times, give the same files to compare outages',
    ],
  },
});

/** Warns that the moves were simulated with a small stand-in for the imported cluster's data. */
export function summariseStandInData({ records }: DecidedComparison): TopicFindings | undefined {
  const standIn = records.find((record) => record.standIn !== undefined)?.standIn;
  if (standIn === undefined) return undefined;
  const { simulatedBytes, realBytes, why, isAside = false, hasOutages = false } = standIn;
  const warning = notice('stand-in-data', 'decisive', { simulatedBytes, realBytes, why, hasOutages });
  const topic = { kind: 'stand-in', findings: [], notices: [warning], facts: standIn };
  if (isAside) return topic;
  return {
    ...topic,
    role: 'alarm',
    verdict: finding('other-times', null),
    findings: [finding('stand-in-data', warning.facts)],
  };
}
