import { sumOf } from '../../../base/collections.ts';
import { highest, optional, type Scale, type TraitGroup, type TraitResult } from '../../traits/trait.ts';
import { type Played, reads, readsWork } from './balance.ts';
import { type Course, partitionOf, type RebalancerSubject, USUAL_ROUNDS } from './course.ts';
import { GB } from './scene.ts';
import * as scenes from './scenes.ts';

/** @param what - What the moves that break the rule do. */
export function breaches(what: string): Scale {
  return { meaning: `of the moves ${what}`, unit: 'fraction', allowance: 0.01, good: 0.02, poor: 0.15 };
}

const NEEDLESS: Scale = {
  meaning: 'of the data moves without need',
  unit: 'fraction',
  allowance: 0.008,
  good: 0.02,
  poor: 0.08,
};

const ROUNDS: Scale = {
  meaning: `rounds of planning, counted up to ${USUAL_ROUNDS}`,
  unit: 'count',
  allowance: 3,
  good: 30,
  poor: USUAL_ROUNDS - 5,
};

function allBytes({ first }: Course): number {
  return sumOf(first.nodes, ({ usedBytes }) => usedBytes);
}

/** No plan can reach a layout with fewer bytes than its nodes gain. */
function gainedBytes({ first, last }: Course): number {
  return sumOf([...last.nodes.entries()], ([at, node]) =>
    Math.max(0, node.usedBytes - (first.nodes[at]?.usedBytes ?? 0)),
  );
}

function needlessMoves(course: Course, situation: string, neededBytes: number): TraitResult {
  const moved = course.bytesOf(course.moves);
  const found = `it moved ${Math.round(moved / GB)} GB where ${Math.round(neededBytes / GB)} GB would do`;
  return course.reading(Math.max(0, moved - neededBytes) / allBytes(course), `${situation}, ${found}`, course.moves);
}

function movesLittle(name: string, scene: Played, situation: string, neededBytes = gainedBytes) {
  return readsWork(name, NEEDLESS, scene, (course) => needlessMoves(course, situation, neededBytes(course)));
}

function rests(name: string, scene: Played, situation: string, scale = { ...NEEDLESS, allowance: 0, good: 0 }) {
  return reads(name, scale, scene, (course) => needlessMoves(course, situation, 0));
}

function finishes(name: string, scene: Played) {
  return readsWork(name, ROUNDS, scene, (course) => {
    const { hasEnded, views, moves } = course;
    const outcome = hasEnded ? 'was done' : 'was still planning';
    const found = `it ${outcome} after ${views.length} rounds and ${moves.length} moves`;
    return course.reading(Math.min(USUAL_ROUNDS, views.length), found, moves);
  });
}

function neverReturns(name: string, scene: Played) {
  return reads(name, breaches('return to a node that they left'), scene, (course) =>
    course.breaches(course.moves, 'took a replica back to a node that it had left', ({ partition, to }, at) =>
      course.moves.slice(0, at).some((earlier) => earlier.partition === partition && earlier.from === to),
    ),
  );
}

export const EFFORT: TraitGroup<RebalancerSubject> = {
  title: 'Effort',
  traits: [
    finishes('it finishes', scenes.skewed),
    finishes('it finishes after a join', scenes.joinInZones),
    finishes('it finishes when no layout is even', scenes.indivisible),
    finishes('it finishes with very unequal partitions', scenes.mixedSizes),
    finishes('it finishes when disks are nearly full', scenes.nearlyFull),
    finishes('it finishes when zones and disks conflict', scenes.withFullZone),
    finishes('it finishes with a hot node', scenes.hot),
    rests('it rests when balanced', scenes.balanced, 'in an even cluster'),
    rests('it rests when balanced by weight', scenes.balancedByWeight, 'in a cluster that was even by weight'),
    rests('it rests when zones allow no better', scenes.balancedInZones, 'in three zones of unequal size'),
    rests('it rests when nearly balanced', scenes.nearlyBalanced, 'with nodes a few percent apart', {
      ...NEEDLESS,
      allowance: 0.003,
    }),
    neverReturns('it moves nothing back and forth', scenes.skewed),
    neverReturns('it does not oscillate when no layout is even', scenes.indivisible),
    movesLittle('it moves little more than it must', scenes.skewed, 'for the balance that it reached'),
    movesLittle('it moves little more than it must by weight', scenes.weighted, 'for the balance that it reached'),
    movesLittle(
      'a join moves little more than it must',
      scenes.join,
      'after a join',
      ({ last }) => last.nodes[0]?.usedBytes ?? 0,
    ),
    movesLittle(
      'a drain moves little more than it must',
      scenes.drain,
      'in a drain',
      ({ first }) => first.nodes[0]?.usedBytes ?? 0,
    ),
    readsWork(
      'it does not overshoot while moves are open',
      {
        meaning: 'beyond its share is the most that the node held',
        unit: 'fraction',
        allowance: 0.05,
        good: 0.1,
        poor: 0.3,
      },
      scenes.join,
      (course) => {
        const id = course.idAt(0);
        const all = [...course.views, course.last].map((view) => course.shares(view));
        const fullest = highest(all, (shares) => shares.of(id).got);
        const { got, fair } = fullest.of(id);
        return fullest.reading(Math.max(0, got / fair - 1), 'at one time after it joined', id);
      },
    ),
    reads(
      'it leaves empty partitions alone',
      optional(breaches('are of an empty partition')),
      scenes.mixedSizes,
      (course) => course.breaches(course.moves, 'were of an empty partition', (move) => partitionOf(move).bytes === 0),
    ),
    reads('a partition rests after a move', optional(breaches('follow another at once')), scenes.joinOfMany, (course) =>
      course.breaches(
        course.moves,
        'began right after another of their partition',
        (move) => partitionOf(move).movedMs === move.view.nowMs,
      ),
    ),
  ],
};
