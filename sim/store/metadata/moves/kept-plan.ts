import type { PlannedMove } from '../../../algorithms/rebalancers/rebalancer.ts';
import type { Leader } from '../leader/leader.ts';
import type { Move } from '../state/commands.ts';
import type { TransferTable } from './transfer-table.ts';

/** Planning walks all partitions. With more than these, that is too costly to do after each transfer. */
const MAX_PARTITIONS_PLANNED_EACH_ROUND = 512;
/** A plan is then kept for a time in proportion to its cost. */
const KEPT_MS_PER_PARTITION = 0.25;

/** A plan that serves several rounds (`replanEveryMs`), because planning a large cluster takes seconds. */
export class KeptPlan {
  /** Moves that wait for their turn. */
  waiting: readonly PlannedMove[];
  /** Moves that were refused at their turn. The next plan may name them again. */
  readonly refused: PlannedMove[] = [];
  readonly #leader: Leader;
  readonly #open: (planned: PlannedMove) => Move;
  readonly #madeMs: number;
  readonly #revision: number;
  readonly #rebalancer: object;
  readonly #nodes: object;
  #hasBegun = false;

  constructor(leader: Leader, moves: readonly PlannedMove[], open: (planned: PlannedMove) => Move) {
    this.waiting = moves;
    this.#leader = leader;
    this.#open = open;
    this.#madeMs = leader.clock.nowMs();
    this.#nodes = leader.state.nodes.all();
    this.#revision = leader.state.revision;
    this.#rebalancer = leader.settings.rebalancer;
  }

  begin(planned: PlannedMove): Move {
    this.#hasBegun = true;
    return this.#open(planned);
  }

  isOutdated(open: TransferTable): boolean {
    const { state, settings, clock } = this.#leader;
    const { replanEveryMs = this.#defaultLifeMs(open), hysteresisMs, rebalancer } = settings;
    const ageMs = clock.nowMs() - this.#madeMs;
    if (ageMs >= replanEveryMs || state.membershipChangedMs > this.#madeMs) return true;
    if (rebalancer !== this.#rebalancer) return true;
    if (this.waiting.length > 0 || open.moves >= settings.transfers.moves) return false;
    if (this.#hasBegun) return true;
    // A plan that started nothing is made again only at rest, and only if the next one may differ.
    return open.moves + open.repairs === 0 && (state.revision !== this.#revision || ageMs >= hysteresisMs);
  }

  /** A plan is kept only while it, repair or new copies keep the transfers busy, so that none idles. */
  #defaultLifeMs(open: TransferTable): number {
    const { state, settings, clock } = this.#leader;
    if (settings.partitions <= MAX_PARTITIONS_PLANNED_EACH_ROUND || state.nodes.all() !== this.#nodes) return 0;
    const hasWork = this.#hasBegun
      ? this.waiting.some(({ notBeforeMs = 0 }) => notBeforeMs <= clock.nowMs())
      : open.repairs > 0 || (state.offWidthCount > 0 && open.moves > 0);
    return hasWork ? KEPT_MS_PER_PARTITION * settings.partitions : 0;
  }
}
