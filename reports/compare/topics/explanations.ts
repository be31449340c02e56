import { distinctNotices, type Notice, notice } from '../../../sim/notices/notice.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { noticesOfRuns } from '../../answer/notices.ts';

/** Whether the variants of a comparison differ in their rebalancer, so that the answer should say why one is idle. */
export function comparesRebalancers(records: readonly RunRecord[]): boolean {
  return records.some(({ variant }) => Object.keys(variant.settings).some((path) => path.includes('rebalancer')));
}

/** Notices for policies that the user chose, but that switched themselves off by their own rules. */
export function selfDisabledPolicyNotices(records: readonly RunRecord[]): Notice[] {
  return distinctNotices(
    records.flatMap(({ variant, switchedOff: found = [] }) =>
      found.map(({ policy, why }) => notice('switched-off', 'decisive', { variant: variant.name, policy, why })),
    ),
  );
}

/** The warning that latencies of a closed loop are too low, if a record has it. */
export function closedLoopWarning(records: readonly RunRecord[]): string | undefined {
  return noticesOfRuns(records).find(({ kind }) => kind === 'closed-loop')?.text;
}
