import { itemAt, sumOf } from '../../../base/collections.ts';
import { distinctDomains } from '../../placements/shared/replica-sets.ts';
import { type Bar, highest, optional, type Scale, type TraitGroup } from '../../traits/trait.ts';
import { zonesOf } from '../shared/test-cluster.ts';
import { type Played, reads, readsWork } from './balance.ts';
import { type MoveWithView, partitionOf, type RebalancerSubject } from './course.ts';
import { breaches } from './effort.ts';
import { GB } from './scene.ts';
import * as scenes from './scenes.ts';
import { AT_REST } from './starts.ts';

function never(what: string): Scale {
  return { ...breaches(what), allowance: 0, good: 0 };
}

function empties(name: string, scene: Played) {
  const scale: Scale = { meaning: 'of the replicas stay behind', unit: 'fraction', allowance: 0, good: 0, poor: 0.05 };
  return reads(name, scale, scene, ({ first, last }) => {
    const leaving = first.nodes.filter(({ membership }) => membership === 'draining').map(({ id }) => id);
    const heldBy = (id: string, view = last) => view.partitions.filter(({ replicas }) => replicas.includes(id)).length;
    const before = sumOf(leaving, (id) => heldBy(id, first));
    const left = sumOf(leaving, heldBy);
    return {
      value: left / before,
      example: `${left} of ${before} replicas stayed on the draining ${leaving.join(', ')}`,
      picture: { of: 'replicas at the end', bars: last.nodes.map(({ id }): Bar => [id, heldBy(id)]) },
    };
  });
}

function narrows(move: MoveWithView): boolean {
  const { replicas } = partitionOf(move);
  const domainsOf = (ids: readonly string[]) => distinctDomains(move.view.nodes.filter(({ id }) => ids.includes(id)));
  const before = domainsOf(replicas);
  const after = domainsOf(replicas.map((id) => (id === move.from ? move.to : id)));
  return !move.asReader && after.some((count, level) => count < itemAt(before, level));
}

function keepsApart(name: string, scene: Played, domains: string) {
  return reads(name, optional(never(`put replicas into fewer ${domains}`)), scene, (course) =>
    course.breaches(course.moves, `put replicas into fewer ${domains}`, narrows),
  );
}

function leavesRoom(name: string, scene: Played, position: number) {
  const scale: Scale = {
    meaning: 'of the small disk is used, at most',
    unit: 'fraction',
    allowance: 0.04,
    good: 1,
    poor: 1.2,
    isOptional: true,
  };
  return readsWork(name, scale, scene, ({ views, last }) => {
    const fullest = highest([...views, last], ({ nodes }) => itemAt(nodes, position).usedBytes);
    const { id, usedBytes, capacityBytes } = itemAt(fullest.nodes, position);
    const bars = fullest.nodes.map((node): Bar => [node.id, node.usedBytes / GB, node.capacityBytes / GB]);
    return {
      // Below this it is a matter of taste how much room is left.
      value: Math.max(0.8, usedBytes / capacityBytes),
      example: `${id} got ${Math.round(usedBytes / GB)} GB for a disk of ${Math.round(capacityBytes / GB)} GB`,
      picture: { of: 'GB', mark: 'the size of the disk', bars },
    };
  });
}

export const DRAINS: TraitGroup<RebalancerSubject> = {
  title: 'Drains',
  isAttempted(create) {
    const course = scenes.drain({ create, start: AT_REST }, 1);
    return course.planned.some(({ from }) => from === course.idAt(0));
  },
  traits: [
    empties('it empties a leaving node', scenes.drain),
    empties('it empties several leaving nodes', scenes.drainOfMany),
    empties('it empties a leaving node within its zone', scenes.drainInZones),
    empties('it empties the last node of a zone', scenes.drainOfZone),
    empties('it moves empty partitions off a leaving node', scenes.drainOfEmpty),
    empties('it empties a leaving node while one is down', scenes.drainWhileSkewed),
    reads(
      'a drain comes before balance',
      { ...breaches('are for balance during a drain'), allowance: 0.05, good: 0.1, poor: 0.4 },
      scenes.drainWhileSkewed,
      (course) => {
        const isDrain = ({ from }: MoveWithView) => from === course.idAt(0);
        const untilEmpty = course.moves.slice(0, course.moves.findLastIndex(isDrain) + 1);
        return course.breaches(untilEmpty, 'before the end of the drain were for balance', (move) => !isDrain(move));
      },
    ),
  ],
};

export const SAFETY: TraitGroup<RebalancerSubject> = {
  title: 'Safety',
  traits: [
    keepsApart('zones are honoured', scenes.skewedInZones, 'zones'),
    keepsApart('zones are honoured in a join', scenes.joinInZones, 'zones'),
    keepsApart('zones are honoured in a drain', scenes.drainInZones, 'zones'),
    keepsApart('racks are honoured', scenes.skewedInRacks, 'racks'),
    keepsApart('hosts are honoured', scenes.skewedOnHosts, 'hosts'),
    reads(
      'it spreads replicas that share a zone',
      {
        meaning: 'of the partitions stay crowded',
        unit: 'fraction',
        allowance: 0.02,
        good: 0.02,
        poor: 0.4,
        isOptional: true,
      },
      scenes.crowded,
      ({ last }) => {
        const crowded = last.partitions.filter(({ replicas }) => zonesOf(last, replicas) < replicas.length);
        const bars = last.nodes.map(
          ({ id }): Bar => [id, crowded.filter(({ replicas }) => replicas.includes(id)).length],
        );
        return {
          value: crowded.length / last.partitions.length,
          example: `${crowded.length} of ${last.partitions.length} partitions still had two replicas in one zone`,
          picture: { of: 'crowded partitions', bars },
        };
      },
    ),
    leavesRoom('capacities are honoured', scenes.joinOfSmallDisk, 0),
    leavesRoom('capacities are honoured in a drain', scenes.drainToSmallDisk, 1),
    reads('it plans no move of a moving partition', never('are of a moving partition'), scenes.joinOfMany, (course) =>
      course.breaches(
        course.planned,
        'were planned for a moving partition',
        (move) => partitionOf(move).joining.length > 0,
      ),
    ),
    reads(
      'it makes the fullest node no fuller',
      { ...breaches('make the fullest node fuller'), allowance: 0.03 },
      scenes.mixedSizes,
      (course) => course.breaches(course.planned, 'were refused for that', (move) => course.refused.includes(move)),
    ),
  ],
};
