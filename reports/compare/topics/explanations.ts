import { itemAt } from '../../../sim/base/collections.ts';
import { type Notice, notice } from '../../../sim/notices/notice.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { noticesOfRuns } from '../../answer/notices.ts';

/** Whether the variants of a comparison differ in their rebalancer, so that the answer should say why one is idle. */
export function comparesRebalancers(records: readonly RunRecord[]): boolean {
  return records.some(({ variant }) => Object.keys(variant.settings).some((path) => path.includes('rebalancer')));
}

/** Notices for policies that the user chose, but that switched themselves off. Variants that fared alike share one. */
export function selfDisabledPolicyNotices(records: readonly RunRecord[]): Notice[] {
  const found = records.flatMap(({ variant, switchedOff = [] }) =>
    switchedOff.map(({ nodes: _, ...facts }) => ({ variant: variant.name, facts })),
  );
  return [...Map.groupBy(found, ({ facts }) => JSON.stringify(facts)).values()].map((alike) => {
    const { variant, facts } = itemAt(alike, 0);
    const others = [...new Set(alike.map((each) => each.variant))].slice(1);
    return notice('switched-off', 'decisive', { variant, ...(others.length > 0 && { others }), ...facts });
  });
}

/** The warning that latencies of a closed loop are too low, if a record has it. */
export function closedLoopWarning(records: readonly RunRecord[]): string | undefined {
  return noticesOfRuns(records).find(({ kind }) => kind === 'closed-loop')?.text;
}
