import { counted, formatBytes, formatMs, formatPercent, shorten } from './format.ts';
import { firstThatFits } from './headline-length.ts';
import type { LongRecord } from './long-run-case.ts';

/** The described run in one line. The fill is the highest on any seed of its variant. */
export function longRunHeadline(record: LongRecord, all: readonly LongRecord[]): string {
  const own = all.filter(({ variant }) => variant.name === record.variant.name);
  const which = own.length < all.length ? ` (${shorten(record.variant.name, 28)})` : '';
  return firstThatFits(...wordings(record, own).map((text) => text + which));
}

function wordings({ longRun, figures, scenario }: LongRecord, seeds: readonly LongRecord[]): string[] {
  const { obstacle, leftBytes, events } = longRun;
  const lost = figures['lostPartitions']?.value ?? 0;
  if (lost > 0) return [`Data is lost: ${lost} of ${counted(scenario.partitions, 'partition')}`];
  if (obstacle?.kind === 'latency') return ['No move begins while clients’ p99 is over its limit'];
  if (obstacle !== undefined) {
    const left = leftBytes > 0 ? `: ${formatBytes(leftBytes)} are left to move` : '';
    return [`It does not ${obstacle.kind === 'space' ? 'fit' : 'finish'}${left}`];
  }
  const [repair, balance] = [figures['timeToFullRedundancyMs'], figures['timeToBalanceMs']];
  if (repair?.value && repair.atLeast) return ['Some data stays out of reach on nodes that are down'];
  const bytes =
    (figures['bytesMoved']?.value ?? 0) - ((events.length > 0 && figures['bytesMovedWithoutFault']?.value) || 0);
  const moves =
    bytes > 0 ? `${formatBytes(bytes)} move in ${formatMs(balance?.value ?? 0)}` : 'No fault makes data move';
  const back = `Redundancy is back ${events.length > 1 ? 'within' : 'after'} ${formatMs(repair?.value ?? 0)}`;
  const fullest = Math.max(...seeds.map((each) => Math.max(...each.longRun.disks.map(({ after }) => after ?? 0))));
  const time = repair?.value ? back : moves;
  return [`${time}; disks end up to ${formatPercent(fullest, 3)} full`, time];
}
