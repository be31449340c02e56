import { sumOf } from '../../../base/collections.ts';
import { hasListedTokens } from '../../../topology/replica-sets/token-ring.ts';
import {
  firstDiskToFill,
  type GrowingDisk,
  type HostLoss,
  pooledGrowthFactor,
  type SettledCluster,
} from '../growth.ts';
import type { DiskFill } from '../result.ts';
import { type ListedCluster, type ListedMember, withSets } from './cluster.ts';
import { type EndState, endStateOf } from './end-state.ts';
import { admittedTo } from './even-counts.ts';
import { newBlockShares } from './random-blocks.ts';

/** Each loss takes time in proportion to the members, so a large cluster tries only the hosts that hold most. */
const MAX_TRIED_MEMBERS = 200_000;
/** A ring whose tokens are not listed is played many times over for each loss. */
const MAX_HOSTS_ON_DRAWN_RINGS = 12;

export function fillsOf({ balancing }: ListedCluster, { ends, shardBytes }: EndState): DiskFill[] {
  const disks = [...ends].filter(([{ isUnlisted }]) => !isUnlisted);
  return disks.map(([member, end]) => {
    const { name, host, capacityBytes, storedBytes, otherBytes, limit, targetState } = member;
    const percentOf = (bytes: number) => (100 * bytes) / capacityBytes;
    const isOver = end.storedBytes + otherBytes > limit * capacityBytes;
    const isAdmitted =
      balancing.kind === 'even-counts' && end.held <= Math.max(member.held, admittedTo(member, balancing, shardBytes));
    return {
      name,
      host,
      group: '',
      capacityBytes,
      isIn: targetState === 'stays',
      percentBefore: percentOf(storedBytes + otherBytes),
      percent: percentOf(end.storedBytes + otherBytes),
      limitPercent: 100 * limit,
      ...(isOver && isAdmitted && { isBystander: true }),
      ...(otherBytes > 0 && { otherPercent: percentOf(otherBytes) }),
    };
  });
}

/** Lets the moves finish, and then finds the host whose loss fits worst. */
export function settleByRule(cluster: ListedCluster, end: EndState): SettledCluster {
  const members = [...end.ends].flatMap(([member, held]) =>
    member.targetState === 'stays' ? { ...member, ...held } : [],
  );
  const hosts = [...Map.groupBy(members, ({ host }) => host)];
  const bytesOn = (own: readonly ListedMember[]) => sumOf(own, ({ storedBytes }) => storedBytes);
  const isDrawn = cluster.balancing.kind === 'token-ring' && !hasListedTokens(members);
  const settled = withSets({ ...cluster, balancing: atRest(cluster.balancing), members, mostMissing: 0 });
  const tried = hosts
    .sort(([, a], [, b]) => bytesOn(b) - bytesOn(a))
    .slice(0, isDrawn ? MAX_HOSTS_ON_DRAWN_RINGS : MAX_TRIED_MEMBERS / members.length);
  const disks = growingDisks(cluster, end);
  if (hosts.length < 2) return { disks, hostLoss: undefined };
  const losses = tried.map(([host]) => (end.refusal ? unplaced(host) : lossOf(host, settled)));
  const worst = losses.reduce((a, b) => (b.factor < a.factor ? b : a));
  const failing = losses.filter(({ factor, isUnplaced }) => (worst.isUnplaced ? isUnplaced : factor <= 1)).length;
  return {
    disks,
    hasBystanders: cluster.balancing.kind === 'even-counts',
    hostLoss: tried.length < hosts.length ? worst : { ...worst, share: { failing, hosts: hosts.length } },
  };
}

/** Ceph's disks have their shares by now, so a further loss is only scattered. */
function atRest(balancing: ListedCluster['balancing']): ListedCluster['balancing'] {
  return 'crush' in balancing ? { ...balancing, crush: { followsWeights: false, out: [], zeroWeight: [] } } : balancing;
}

/** Partitions and shards grow where they are, but HDFS places each new block afresh. */
function growingDisks(cluster: ListedCluster, end: EndState): GrowingDisk[] {
  const fills = fillsOf(cluster, end);
  if (cluster.balancing.kind !== 'random-blocks' || end.refusal) return fills;
  const shares = newBlockShares(cluster);
  const bytes = sumOf([...end.ends.values()], ({ storedBytes }) => storedBytes);
  const gains = Array.from(end.ends.keys(), (member) => bytes * (shares.get(member) ?? 0));
  return fills.map((fill, i) => ({ ...fill, gainBytes: gains[i] ?? 0 }));
}

function unplaced(host: string): HostLoss {
  return { host, factor: 0, isUnplaced: true };
}

function lossOf(host: string, cluster: ListedCluster): HostLoss {
  const members = cluster.members.map(
    (member): ListedMember => (member.host === host ? { ...member, targetState: 'lost' } : member),
  );
  const end = endStateOf({ ...cluster, members });
  if (end.refusal) return unplaced(host);
  if (end.health.lost > 0) return { host, factor: 0 };
  const fills = growingDisks({ ...cluster, members }, end);
  if (cluster.balancing.kind !== 'even-counts') return { host, factor: firstDiskToFill(fills).factor };
  // Such a store fills the nodes that can take the data until they all are at the limit.
  const heirs = fills.filter(({ isIn, percent, percentBefore }) => isIn && percent > percentBefore);
  // The nodes with room also take the growth of the full ones.
  return { host, factor: Math.min(pooledGrowthFactor(heirs), pooledGrowthFactor(fills.filter(({ isIn }) => isIn))) };
}
