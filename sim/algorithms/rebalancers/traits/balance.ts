import { sumOf } from '../../../base/collections.ts';
import { Shares } from '../../traits/shares.ts';
import { highest, optional, type Scale, type TraitGroup, type TraitResult, trait } from '../../traits/trait.ts';
import type { Course, RebalancerSubject } from './course.ts';
import * as scenes from './scenes.ts';
import { AT_REST } from './starts.ts';

export type Played = (subject: RebalancerSubject, seed: number) => Course;
type Read = (course: Course) => TraitResult | undefined;

/** A trait that reads one scene. */
export function reads(name: string, scale: Scale, scene: Played, read: Read) {
  return trait<RebalancerSubject>(name, scale, (subject, seed) => read(scene(subject, seed)));
}

/** A trait that doing nothing would satisfy. It does not apply to a rebalancer that plans nothing in the scene. */
export function readsWork(name: string, scale: Scale, scene: Played, read: Read) {
  return reads(name, scale, scene, (course) => (course.isIdle ? undefined : read(course)));
}

/** The uneven scenes start with about 20 % misplaced. */
const MISPLACED: Scale = {
  meaning: 'of the data is misplaced at the end',
  unit: 'fraction',
  allowance: 0.012,
  good: 0.07,
  poor: 0.14,
};

const OFF_SHARE: Scale = {
  meaning: 'is how far the node ends from its share',
  unit: 'fraction',
  allowance: 0.05,
  good: 0.22,
  poor: 0.45,
};

function offShare(course: Course, situation: string, ids = [course.idAt(0)]): TraitResult {
  const shares = course.shares();
  const error = (id: string) => Math.abs(shares.of(id).got / shares.of(id).fair - 1);
  const worst = highest(ids, error);
  return shares.reading(error(worst), situation, worst);
}

function evens(name: string, scene: Played, situation: string, scale = MISPLACED) {
  return reads(name, scale, scene, (course) => course.shares().misplaced(situation));
}

/** The nodes but the first, with what they hold shared among them. */
function amongOthers(course: Course, state: string): TraitResult {
  const others = course.shares().nodes.slice(1);
  const fair = sumOf(others, ({ got }) => got) / others.length;
  const nodes = others.map((node) => ({ ...node, fair }));
  return new Shares('GB', nodes).misplaced(`while ${course.idAt(0)} ${state}`);
}

function requestShares({ last }: Course): Shares {
  const served = last.partitions.flatMap(({ replicas, readers = [], traffic = [] }) =>
    [...replicas, ...readers].map((id, at) => ({ id, perS: traffic[at]?.requestsPerS ?? 0 })),
  );
  const fair = sumOf(served, ({ perS }) => perS) / last.nodes.length;
  const gotBy = (id: string) => Math.round(sumOf(served, (each) => (each.id === id ? each.perS : 0)));
  const nodes = last.nodes.map(({ id }) => ({ id, got: gotBy(id), fair }));
  return new Shares('requests a second', nodes);
}

export const BALANCE: TraitGroup<RebalancerSubject> = {
  title: 'Balance',
  isAttempted: (create) =>
    [scenes.skewed, scenes.join, scenes.hot].some((scene) => !scene({ create, start: AT_REST }, 1).isIdle),
  traits: [
    evens('it evens out the data', scenes.skewed, 'at the end'),
    reads('it relieves a single full node', OFF_SHARE, scenes.oneFull, (course) => offShare(course, 'at the end')),
    reads('it fills a single low node', OFF_SHARE, scenes.oneLow, (course) => offShare(course, 'at the end')),
    evens('it evens out bytes, not partitions', scenes.mixedSizes, 'with partitions of very unequal size'),
    evens('weights are honoured', scenes.weighted, 'with weights from 0.5 to 3', optional(MISPLACED, 0.22)),
    evens('it evens out the data across zones', scenes.skewedInZones, 'in four zones'),
    reads('a low node that is down stops nothing', MISPLACED, scenes.withNodeDown, (course) =>
      amongOthers(course, 'was down'),
    ),
    reads('a full node that is down stops nothing', MISPLACED, scenes.withFullNodeDown, (course) =>
      amongOthers(course, 'was down'),
    ),
    reads('a full disk stops nothing', MISPLACED, scenes.withSmallDisk, (course) => amongOthers(course, 'had no room')),
    evens('it evens out a large cluster', scenes.large, 'among 40 nodes'),
    evens('it evens out nearly full disks', scenes.nearlyFull, 'with disks 80 % full', {
      ...MISPLACED,
      good: 0.045,
      poor: 0.06,
    }),
    reads('a new node gets its share', OFF_SHARE, scenes.join, (course) => offShare(course, 'after it joined')),
    reads('a new node gets its share of its zone', OFF_SHARE, scenes.joinInZones, (course) =>
      offShare(course, 'after it joined one of three zones'),
    ),
    reads('a new node gets its share of a small zone', OFF_SHARE, scenes.joinOfSmallZone, (course) =>
      offShare(course, 'after it joined a zone of one node'),
    ),
    reads('each of many new nodes gets its share', OFF_SHARE, scenes.joinOfMany, (course) => {
      const added = course.first.nodes.slice(0, 4).map(({ id }) => id);
      return offShare(course, 'after four nodes joined', added);
    }),
    evens('the data is even after a drain', scenes.drain, 'after a drain', { ...MISPLACED, good: 0.04, poor: 0.08 }),
    reads(
      'it relieves a hot node',
      {
        ...OFF_SHARE,
        meaning: 'beyond its share of the requests go to the hottest node',
        allowance: 0.1,
        good: 0.4,
        poor: 1.1,
        isOptional: true,
      },
      scenes.hot,
      (course) => {
        const shares = requestShares(course);
        const { id, got, fair } = highest(shares.nodes, (node) => node.got);
        return shares.reading(got / fair - 1, 'at the end', id);
      },
    ),
  ],
};
