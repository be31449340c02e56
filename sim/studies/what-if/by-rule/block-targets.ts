import { sumOf } from '../../../base/collections.ts';
import { mostInRack } from '../../../topology/replica-sets/bounds.ts';
import { racksOf } from '../../../topology/replica-sets/holders.ts';
import { branchesOf, type Polynomial } from '../../../topology/replica-sets/set-tree.ts';
import { type ListedCluster, type ListedMember, partitionsOf } from './cluster.ts';
import type { DiskShares } from './water-fill.ts';

interface Rack {
  readonly staying: readonly ListedMember[];
  readonly leaving: readonly ListedMember[];
  readonly held: number;
  /** How likely a block is to have one or two copies here, relative to the other racks. */
  readonly weights: Polynomial;
}

/** Some replicas, which nodes take in proportion to their chance of being eligible. */
interface Flow {
  readonly replicas: number;
  readonly racks: readonly Rack[];
  readonly chanceOf?: (member: ListedMember, rack: Rack) => number;
}

/**
 * How many replicas of the leaving nodes HDFS offers each other node, on average. Source: `chooseTargetInOrder` of
 * `BlockPlacementPolicyDefault`.
 */
export function blockTargets(cluster: ListedCluster): DiskShares<ListedMember> {
  const { members, code } = cluster;
  const sets = cluster.sets();
  const branches = sets.kind === 'scatter' ? branchesOf(sets.root).filter(({ level }) => level === 'rack') : [];
  const weights = new Map(branches.map(({ holders: [first], weights }) => [members[first?.node ?? 0], weights.all]));
  const racks = racksOf(members).map((own) => ({
    staying: own.filter(({ targetState }) => targetState === 'stays'),
    leaving: own.filter(({ targetState }) => targetState !== 'stays'),
    held: heldBy(own),
    weights: own.flatMap((member) => weights.get(member) ?? []),
  }));
  const hasPairs = code.width === 3 && sets.kind === 'scatter' && sets.hasPair;
  const isOnTwoRacks = branches.length > 1 && (code.width === 2 || hasPairs);
  const targets = new Map<ListedMember, number>();
  const offer = ({ replicas, racks, chanceOf = () => 1 }: Flow) => {
    const chances = racks.flatMap((rack) => rack.staying.map((member) => [member, chanceOf(member, rack)] as const));
    const each = replicas / (sumOf(chances, ([, chance]) => chance) || 1);
    for (const [member, chance] of chances) targets.set(member, (targets.get(member) ?? 0) + each * chance);
  };
  for (const home of racks.filter(({ leaving }) => heldBy(leaving) > 0))
    for (const flow of isOnTwoRacks ? betweenTwoRacks(home, racks, code.width) : [toAnyRack(home, racks, cluster)])
      offer(flow);
  return targets;
}

/**
 * If a block's remaining copies share a rack, the new one goes to any other. Otherwise it stays in the rack of its
 * sender, which is any node that has the block, a draining one included.
 */
function betweenTwoRacks(home: Rack, racks: readonly Rack[], width: number): readonly Flow[] {
  const { staying, leaving } = home;
  const others = racks.filter((rack) => rack !== home && rack.held > 0);
  const weightOf = (own: number, other: Rack) => own * (home.weights[own] ?? 0) * (other.weights[width - own] ?? 0);
  const perWeight = heldBy(leaving) / sumOf(others, (other) => weightOf(1, other) + weightOf(2, other));
  const sentFromHome =
    sumOf(leaving, ({ held, targetState }) => held * (targetState === 'lost' ? 1 / 2 : 2 / 3)) / heldBy(leaving);
  const heldByNeighbours = Math.max(1, home.held - heldBy(leaving) / leaving.length);
  const lacksBlock = ({ held }: ListedMember) => 1 - held / heldByNeighbours;
  const atHome = sentFromHome * Math.min(1, sumOf(staying, lacksBlock));
  // Of two copies in a rack that leaves as a whole, one joins the third copy, and the other must not.
  const away = staying.length === 0 ? 1 / 2 : 0;
  return others.flatMap((other) => {
    const single = perWeight * weightOf(1, other);
    const paired = perWeight * weightOf(2, other);
    return [
      { replicas: single + away * paired, racks: racks.filter((rack) => rack !== other) },
      { replicas: atHome * paired, racks: [home], chanceOf: lacksBlock },
      { replicas: (1 - atHome - away) * paired, racks: [other] },
    ];
  });
}

/** Any other copy or shard goes to a node that lacks the block, in a rack that may take one more. */
function toAnyRack(home: Rack, racks: readonly Rack[], cluster: ListedCluster): Flow {
  const { members, code, replicas } = cluster;
  const most = mostInRack(members, code.width, code.striped);
  const copiesIn = ({ held }: Rack) => ((code.width - most) * held) / Math.max(1, replicas - home.held);
  const hasRoom = (rack: Rack) => (rack === home ? 1 : Math.min(1, Math.max(0, most - copiesIn(rack))));
  const lacksBlock = ({ held }: ListedMember) => (most === 1 ? 1 : Math.max(0, 1 - held / partitionsOf(cluster)));
  return { replicas: heldBy(home.leaving), racks, chanceOf: (member, rack) => hasRoom(rack) * lacksBlock(member) };
}

function heldBy(members: readonly ListedMember[]): number {
  return sumOf(members, ({ held }) => held);
}
