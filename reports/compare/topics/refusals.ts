import { sum } from 'simple-statistics';
import { formatCallTime } from '../../../sim/base/units.ts';
import { type Notice, notice, type Severity } from '../../../sim/notices/notice.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { viewOf } from '../../run/view.ts';

/** The refused moves of a variant, on the seed with the most. */
export interface VariantRefusals {
  readonly record: RunRecord;
  readonly total: number;
  readonly commonest: NonNullable<RunRecord['refusals']>[number];
}

/** The refused moves of each variant that has any, the variant with the most refusals first. */
export function findRefusedMoves(records: readonly RunRecord[]): VariantRefusals[] {
  const found = records
    .flatMap((record) => {
      const { refusals = [] } = record;
      const [commonest] = refusals;
      return commonest ? { record, commonest, total: sum(refusals.map(({ count }) => count)) } : [];
    })
    .sort((a, b) => b.total - a.total);
  return [...Map.groupBy(found, ({ record }) => record.variant.name).values()].flatMap((seeds) => seeds.slice(0, 1));
}

export function refusalNotice(
  { record, total, commonest: { count, rule } }: VariantRefusals,
  severity: Severity,
): Notice {
  const { variant, seed } = record;
  const isLongRun = viewOf(record).model !== undefined;
  return notice('moves-refused', severity, { variant: variant.name, seed, total, count, rule, isLongRun });
}

/** The command that shows the first plan which broke the commonest rule. */
export function commandToShowRefusedPlan({ record, commonest }: VariantRefusals): string {
  return `${record.command} --at ${formatCallTime(commonest.firstAtMs)} --algorithm rebalancer`;
}
