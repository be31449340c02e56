import { type FindingText, nameTrial, type TrialLabel } from '../../../answer/findings.ts';
import { formatMs } from '../../../answer/format.ts';
import { markVariantList } from '../../../answer/lines.ts';
import type { MoveTimePart } from '../../statistics/move-time.ts';

/** A description of each part of the time that moves take, and the setting that decides that part's length. */
export const MOVE_TIME_LABELS: Readonly<Record<MoveTimePart['by'], readonly [activity: string, setting?: string]>> = {
  downAfterMs: ['detecting the loss', 'downAfterMs'],
  replaceAfterMs: ['waiting in case the node returns', 'replaceAfterMs'],
  settleMs: ['waiting for a stable membership', 'settleMs'],
  holdMs: ['waiting between two moves of a partition', 'holdMs'],
  hysteresisMs: ['waiting until partitions may move back', 'hysteresisMs'],
  backoffMs: ['waiting after failed transfers', 'transfers.backoffMs'],
  dropGraceMs: ['waiting for former copies to be dropped', 'dropGraceMs'],
  clientP99LimitMs: ['waiting for get p99 to fall', 'transfers.clientP99LimitMs'],
  zoneGuard: ['waiting because too many nodes are down', 'zoneGuard'],
  operator: ['waiting because transfers are paused'],
  'no-route': ['waiting because repairs lack a source or a target'],
  refusal: ['waiting because metadata refuses the planned moves'],
  outage: ['waiting for a node that is out of service'],
  leader: ['waiting for a metadata leader that can plan'],
  plan: ['waiting for the next move to be planned'],
  repairs: ['copying at the cluster’s limit', 'transfers.repairs × bytesPerSecond'],
  moves: ['copying at the cluster’s limit', 'transfers.moves × bytesPerSecond'],
  perNode: ['copying at a node’s limit', 'transfers.perNode × bytesPerSecond'],
  bytesPerSecond: ['copying at each transfer’s limit', 'transfers.bytesPerSecond'],
  backfillRate: ['copying at the backfill rate', 'backfillRate'],
  latency: ['copying slowly to protect get p99', 'transfers.clientP99LimitMs'],
  disk: ['copying as fast as the disks allow', 'data.disk'],
  cpu: ['copying as fast as the processors allow', 'data.cpu'],
  link: ['copying as fast as the hosts’ links allow', 'network.bandwidthPerS'],
  uplink: ['copying as fast as the racks’ uplinks allow', 'network.rackUplinkPerS'],
  'round-trips': ['round trips for blocks and hand-overs'],
};

export interface LargestMoveTimePart {
  readonly part: MoveTimePart;
  /** Whether that part includes the time in which a node finds its disk dead. */
  readonly detectsDeadDisk?: boolean;
  /** The variants whose transfers the client latency limit throttles; null if the only variant is throttled. */
  readonly throttled: readonly string[] | null;
}

/** Continues a clause about moves with the largest part of their time, and remarks on the settings behind it. */
export function appendLargestTimePart(
  clause: string,
  largest: LargestMoveTimePart | undefined,
  { hasTotal, trial }: { readonly hasTotal: boolean; readonly trial: TrialLabel },
): FindingText {
  if (largest === undefined) return [clause, nameTrial(trial)];
  const { part, throttled } = largest;
  const [activity, setting = false] = MOVE_TIME_LABELS[part.by];
  const time = formatMs(part.ms);
  const isThrottleUnsaid = part.by !== 'latency' && throttled?.length !== 0;
  return [
    `${clause}; ${hasTotal ? `${time} of that is` : `all moves spend ${time} on`} ${activity}`,
    largest.detectsDeadDisk ? `unreadableMs, then ${setting}` : setting,
    nameTrial(trial),
    isThrottleUnsaid &&
      `transfers.clientP99LimitMs slows the copies${throttled ? ` of ${markVariantList(throttled, 'and', 50)}` : ''}`,
  ];
}
