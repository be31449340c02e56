import type { BottleneckDuration } from '../../../../sim/record/schema.ts';
import { type FindingText, nameTrial, type TrialLabel } from '../../../answer/findings.ts';
import { formatMs, shorten } from '../../../answer/format.ts';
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
  /** The disk or link behind that part. It is not named if the user's store would load another. */
  readonly device?: BottleneckDuration & { readonly isNamed: boolean };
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
  const { part, throttled, device } = largest;
  const [activity, setting = false] = MOVE_TIME_LABELS[part.by];
  const time = formatMs(part.ms);
  const isThrottleUnsaid = part.by !== 'latency' && throttled?.length !== 0;
  return [
    device
      ? `${clause}; ${describeHoldUp(device, time)}`
      : `${clause}; ${hasTotal ? `${time} of that is` : `all moves spend ${time} on`} ${activity}`,
    largest.detectsDeadDisk ? `unreadableMs, then ${setting}` : device?.why !== 'slow' && setting,
    nameTrial(trial),
    isThrottleUnsaid &&
      `transfers.clientP99LimitMs slows the copies${throttled ? ` of ${markVariantList(throttled, 'and', 50)}` : ''}`,
  ];
}

/** One device stands for a bottleneck if it has this share of its time. */
const MIN_SOLE_SHARE = 0.8;

function describeHoldUp(
  { by, where, why = 'receives', ms, whereMs = 0, isNamed }: NonNullable<LargestMoveTimePart['device']>,
  time: string,
): string {
  const reason = {
    slow: 'is slow',
    clients: 'is busy with clients',
    receives: 'has the most to take in',
    sends: 'has the most to send',
  }[why];
  const device = isNamed ? `the ${by} of ${by === 'uplink' ? 'rack ' : ''}${shorten(where, 24)}` : `one ${by}`;
  if (whereMs >= MIN_SOLE_SHARE * ms) return `${device} holds them up for ${time}, because it ${reason}`;
  return `${by}s hold them up for ${time}, above all ${device}, which ${reason}`;
}
