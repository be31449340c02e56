import { notice } from '../../../sim/notices/notice.ts';
import type { DecidedComparison, TopicFindings } from './topic.ts';

/**
 * Warns that the cluster or the faults are a shipped scenario's, not the user's, when that scenario replays a user's
 * log.
 */
export function warnOfDemoSettings({ comparison, records }: DecidedComparison): TopicFindings | undefined {
  const parts = comparison.replay?.borrowed ?? [];
  if (parts.length === 0) return undefined;
  const isOfBalancers = records.every(({ variant }) => 'cluster.balancer' in variant.settings);
  const borrowed = notice('borrowed', 'decisive', { parts, isOfBalancers });
  return { kind: 'demo', findings: [], notices: [borrowed] };
}
