import { sumOf } from '../../../base/collections.ts';
import { type Domain, domainTree } from '../../../topology/domains.ts';
import type { Rates } from '../question.ts';
import type { Duration, MoveBottleneck } from '../result.ts';
import { type ListedCluster, type ListedMember, partitionsOf } from './cluster.ts';
import type { EndState } from './end-state.ts';

/** The time that the busiest disk or link needs for its bytes. A disk's rate counts both directions together. */
export function durationOf(cluster: ListedCluster, end: EndState, rates: Rates): Duration {
  const sent = bytesSentBy(cluster, end);
  const flowsOf = (members: readonly ListedMember[]) => ({
    in: sumOf(members, (member) => Math.max(0, gainedBytes(member, end))),
    out: sumOf(members, (member) => sent.get(member) ?? 0),
  });
  const loadOn = (name: string, kind: MoveBottleneck['kind'], members: readonly ListedMember[]) => {
    const flows = flowsOf(members);
    const msFor = (bytes: number) => (1000 * bytes) / (kind === 'disk' ? rates.diskBytesPerS : rates.hostBytesPerS);
    const direction = flows.in > flows.out ? 'in' : 'out';
    const work = { direction, bytes: Math.round(flows[direction]), ms: msFor(flows[direction]) } as const;
    return { ms: kind === 'disk' ? msFor(flows.in + flows.out) : work.ms, bottleneck: { name, kind, work } };
  };
  const loads = [
    ...cluster.members.map((member) => loadOn(member.name, 'disk', [member])),
    ...Array.from(
      Map.groupBy(cluster.members, ({ host }) => host),
      ([host, members]) => loadOn(host, 'link', members),
    ),
  ];
  return { ...rates, ...loads.reduce((a, b) => (b.ms > a.ms ? b : a)) };
}

function gainedBytes(member: ListedMember, { ends, shardBytes }: EndState): number {
  return ((ends.get(member)?.held ?? 0) - member.held) * shardBytes;
}

/** A replica is sent by the member that gives it up, or by the holders of its partition in other failure domains. */
function bytesSentBy(cluster: ListedCluster, end: EndState): ReadonlyMap<ListedMember, number> {
  const { members, levels, code } = cluster;
  const readableOn = (some: readonly ListedMember[]) =>
    sumOf(some, ({ held, targetState }) => (targetState === 'lost' ? 0 : held));
  const readable = readableOn(members);
  const groups = withOneCopy(domainTree(members, levels, code.width), partitionsOf(cluster)).map(({ disks }) => {
    const elsewhere = readable - readableOn(disks);
    const given = disks.map((member) => {
      const bytes = Math.max(0, -gainedBytes(member, end));
      const own = bytes * ownShare(cluster, member, elsewhere);
      // A coded shard is rebuilt from k others.
      return { member, own, asked: (bytes - own) * code.dataShards };
    });
    return { given, askedPerReplica: elsewhere > 0 ? sumOf(given, ({ asked }) => asked) / elsewhere : 0 };
  });
  const askedPerReplica = sumOf(groups, (group) => group.askedPerReplica);
  return new Map(
    groups.flatMap((group) =>
      group.given.map(({ member, own }) => [
        member,
        own + readableOn([member]) * (askedPerReplica - group.askedPerReplica),
      ]),
    ),
  );
}

/** The widest domains that hold at most one copy of a partition. */
function withOneCopy(domain: Domain<ListedMember>, partitions: number): readonly Domain<ListedMember>[] {
  const isSo = domain.disk !== undefined || sumOf(domain.disks, ({ held }) => held) <= Math.ceil(partitions);
  return isSo ? [domain] : domain.children.flatMap((child) => withOneCopy(child, partitions));
}

/** The share of the replicas that a member gives up which it sends itself. */
function ownShare(
  { sender, code }: ListedCluster,
  { targetState, held }: ListedMember,
  replicasElsewhere: number,
): number {
  if (targetState === 'lost' || held === 0) return 0;
  if (sender === 'former-owner' || code.striped || replicasElsewhere === 0) return 1;
  return sender === 'primary' ? 1 / code.width : held / (held + replicasElsewhere);
}
