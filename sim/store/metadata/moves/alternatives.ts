import type { PlannedMove, RebalanceNode, RebalanceView } from '../../../algorithms/rebalancers/rebalancer.ts';
import { BytesPerNode, type Distribution, Heat } from '../../../algorithms/rebalancers/shared/balance.ts';
import type { NodeId } from '../../../host.ts';
import type { StoreEvent } from '../../events.ts';

/** A rejected alternative, with the reason. */
export type Rejection = Extract<StoreEvent, { kind: 'decision' }>['rejected'][number];

/** Longer lists of alternatives would be hard to read. */
const MAX_LISTED = 3;

/** Why a planned move is refused; undefined if it is allowed. */
type FaultOf = (move: PlannedMove) => string | undefined;

/** Each node's fill relative to its share after the plan, and the members from the emptiest up. */
interface Outcome {
  readonly held: Distribution;
  readonly members: readonly RebalanceNode[];
}

/**
 * Answers what an engineer would ask about a plan: why does this partition not go to a node that has less? If nothing
 * moves: why not from the fullest node to the emptiest ones? The answers follow from the view alone, so they work with
 * any rebalancer.
 */
export class Alternatives {
  readonly #view: RebalanceView;
  readonly #plan: readonly PlannedMove[];
  readonly #faultOf: FaultOf;
  #bytes: Outcome | undefined;
  #heat: Outcome | undefined;

  constructor(view: RebalanceView, plan: readonly PlannedMove[], faultOf: FaultOf) {
    this.#view = view;
    this.#plan = plan;
    this.#faultOf = faultOf;
  }

  /** Nodes that end with less than the one chosen, the emptiest first; if there are none, the one that comes next. */
  to(move: PlannedMove): Rejection[] {
    const { held, members } = move.cause === 'heat' ? this.#served() : this.#stored();
    const { replicas = [] } = this.#view.partitions[move.partition] ?? {};
    const others = members.filter(({ id }) => id !== move.to && !replicas.includes(id));
    const chosen = held.relative(move.to);
    const emptier = others.slice(0, MAX_LISTED).filter(({ id }) => held.relative(id) < chosen);
    return (emptier.length > 0 ? emptier : others.slice(0, 1)).map(({ id }) => {
      const compared = `${share(held, id)} × its share, ${move.to} at ${share(held, move.to)}`;
      return { option: id, why: this.#faultOf({ ...move, to: id }) ?? `allowed; it ends at ${compared}` };
    });
  }

  /**
   * Why a plan without moves may be right: how uneven it is, and whether the fullest node could give the emptiest
   * anything.
   */
  none(): { readonly why: string; readonly rejected: Rejection[] } {
    const stored = this.#stored();
    const served = this.#served();
    const fullest = stored.members.at(-1)?.id;
    const hottest = served.members.at(-1)?.id;
    if (fullest === undefined || hottest === undefined) return { why: 'there are no nodes', rejected: [] };
    const emptiest = stored.members.filter(({ id, accepts }) => accepts && id !== fullest).slice(0, MAX_LISTED);
    return {
      why: `the fullest node, ${fullest}, holds ${share(stored.held, fullest)} × its share; the hottest, ${hottest}, serves ${share(served.held, hottest)} × its share`,
      rejected: emptiest.map(({ id }) => ({ option: `${fullest} → ${id}`, why: this.#between(fullest, id) })),
    };
  }

  #between(from: NodeId, to: NodeId): string {
    const owned = this.#view.partitions.filter(({ replicas }) => replicas.includes(from));
    const faults = owned.map(({ number }) => this.#faultOf({ partition: number, from, to, cause: 'load', why: '' }));
    const possible = faults.filter((fault) => fault === undefined).length;
    if (possible > 0) return `${possible} of ${owned.length} partitions may move, but the rebalancer chose none`;
    return `none of ${owned.length} partitions may move; the first is refused: ${faults[0] ?? 'nothing'}`;
  }

  #stored(): Outcome {
    this.#bytes ??= this.#carryOut(new BytesPerNode(this.#view));
    return this.#bytes;
  }

  #served(): Outcome {
    this.#heat ??= this.#carryOut(new Heat(this.#view));
    return this.#heat;
  }

  #carryOut(held: Distribution): Outcome {
    for (const move of this.#plan) held.carryOut(move);
    const members = this.#view.nodes.filter(({ membership }) => membership !== 'draining');
    return { held, members: members.sort((a, b) => held.relative(a.id) - held.relative(b.id)) };
  }
}

function share(held: Distribution, node: NodeId): string {
  return held.relative(node).toFixed(2);
}
