import { itemAt, sumOf } from '../../../base/collections.ts';
import { compareIds } from '../../placements/shared/hash-ring.ts';
import { Shares } from '../../traits/shares.ts';
import { type Bar, type Started, sharedRun, type TraitResult } from '../../traits/trait.ts';
import type { PlannedMove, RebalancePartition, Rebalancer, RebalanceView } from '../rebalancer.ts';
import { fairShares } from '../shared/fair-shares.ts';
import { risingMoves } from '../shared/rising-moves.ts';
import { carryOut, serve } from '../shared/test-cluster.ts';
import { GB, REPLICATION, type RebalancerStart, type Scene, viewOf } from './scene.ts';

export type RebalancerSubject = Started<() => Rebalancer, RebalancerStart>;

/** A move, and the view in which it was planned. */
export interface MoveWithView extends PlannedMove {
  readonly view: RebalanceView;
}

export const USUAL_ROUNDS = 40;
const MAX_ROUNDS = 1_000;
const ROUND_MS = 15_000;
const MAX_MOVES_A_ROUND = 12;
const MAX_PAUSE_MS = 10 * ROUND_MS;
const HYSTERESIS_MS = 60_000;

/**
 * What a rebalancer makes of a scene. A move stays open through the next plan. Like the store's leader, the run
 * refuses moves that make the fullest node fuller; all others happen as planned.
 */
export class Course {
  readonly first: RebalanceView;
  readonly views: RebalanceView[] = [];
  readonly moves: MoveWithView[] = [];
  readonly planned: MoveWithView[] = [];
  readonly refused: MoveWithView[] = [];
  last: RebalanceView;
  hasEnded = false;

  constructor(rebalancer: Rebalancer, first: RebalanceView) {
    this.first = first;
    this.last = first;
    for (let open: readonly MoveWithView[] = []; !this.hasEnded && this.#mayGoOn();)
      open = this.#playRound(rebalancer, open);
  }

  /** Whether its first plan was empty. */
  get isIdle(): boolean {
    return this.hasEnded && this.views.length === 1;
  }

  idAt(position: number): string {
    return itemAt(this.first.nodes, position).id;
  }

  shares(view = this.last): Shares {
    const members = view.nodes.filter(({ membership }) => membership !== 'draining');
    const fair = fairShares(members, REPLICATION);
    const bytes = sumOf(view.nodes, ({ usedBytes }) => usedBytes);
    return new Shares(
      'GB',
      view.nodes.map(({ id, usedBytes }) => ({
        id,
        got: Math.round(usedBytes / GB),
        fair: ((fair.get(id) ?? 0) * bytes) / GB,
      })),
    );
  }

  bytesOf(moves: readonly MoveWithView[]): number {
    return sumOf(moves, (move) => partitionOf(move).bytes);
  }

  /** A value of the caller's, with the nodes to which these moves go as its picture. */
  reading(value: number, example: string, moves: readonly MoveWithView[]): TraitResult {
    const bars = this.first.nodes.map(({ id }): Bar => [id, moves.filter(({ to }) => to === id).length]);
    return { value, example, picture: { of: 'such moves to each node', bars } };
  }

  /** The part of `all` moves that break a rule; undefined if there are no moves. */
  breaches(
    all: readonly MoveWithView[],
    what: string,
    breaks: (move: MoveWithView, at: number) => boolean,
  ): TraitResult | undefined {
    if (all.length === 0) return undefined;
    const wrong = all.filter(breaks);
    const [one] = wrong;
    const such = one === undefined ? '' : `, such as partition ${one.partition} from ${one.from} to ${one.to}`;
    const value = wrong.length / all.length;
    return this.reading(value, `${wrong.length} of ${all.length} moves ${what}${such}`, wrong);
  }

  /** A rebalancer that sets itself a slow pace gets more rounds, while it moves replicas for the first time. */
  #mayGoOn(): boolean {
    const { views, moves, last } = this;
    if (views.length < USUAL_ROUNDS) return true;
    const recent = moves.filter(({ view }) => last.nowMs - view.nowMs <= MAX_PAUSE_MS);
    const isFirstMove = (move: MoveWithView) =>
      !moves.some(({ partition, to }) => partition === move.partition && to === move.from);
    return views.length < MAX_ROUNDS && recent.some(isFirstMove);
  }

  /** Returns the moves that it began. */
  #playRound(rebalancer: Rebalancer, open: readonly MoveWithView[]): readonly MoveWithView[] {
    const view = this.last;
    const inOrder = { ...view, nodes: view.nodes.toSorted(compareIds) };
    const plan = rebalancer.plan(inOrder).map((move) => ({ ...move, view }));
    const rising = risingMoves(view, plan);
    const wanted = plan.filter((move) => !rising.has(move));
    const busy = new Set(open.map(({ partition }) => partition));
    const begun: MoveWithView[] = [];
    for (const move of wanted) {
      if (begun.length === MAX_MOVES_A_ROUND || busy.has(move.partition) || (move.notBeforeMs ?? 0) > view.nowMs)
        continue;
      busy.add(move.partition);
      begun.push(move);
    }
    const serving = (rebalancer.serve?.(inOrder) ?? []).filter(({ partition }) => !busy.has(partition));
    this.views.push(view);
    this.planned.push(...plan);
    this.refused.push(...plan.filter((move) => rising.has(move)));
    this.moves.push(...begun);
    this.hasEnded = wanted.length + open.length + serving.length === 0;
    this.last = nextView(serve(carryOut(view, open), serving), begun);
    return begun;
  }
}

/** The moves that were open have ended, and those that were begun are open. */
function nextView(view: RebalanceView, begun: readonly MoveWithView[]): RebalanceView {
  const nowMs = view.nowMs + ROUND_MS;
  const begunOf = new Map(begun.map((move) => [move.partition, move]));
  const partitions = view.partitions.map((partition): RebalancePartition => {
    const move = begunOf.get(partition.number);
    const isStill = move === undefined && partition.joining.length === 0;
    const movedMs = partition.joining.length > 0 ? nowMs : partition.movedMs;
    const barredFrom = nowMs - movedMs < HYSTERESIS_MS ? partition.barredFrom : undefined;
    // Most partitions stay as they are, and copying them in each round would take most of a run.
    if (isStill && barredFrom === partition.barredFrom) return partition;
    return {
      ...partition,
      joining: move === undefined ? [] : [move.to],
      leaving: move?.asReader ? undefined : move?.from,
      movedMs,
      barredFrom,
    };
  });
  return { ...view, nowMs, partitions };
}

export function partitionOf({ view, partition }: MoveWithView): RebalancePartition {
  return itemAt(view.partitions, partition);
}

export function courseOf(scene: Scene) {
  return sharedRun(
    (subject: RebalancerSubject, seed) => new Course(subject.create(), viewOf(scene, subject.start, seed)),
  );
}
