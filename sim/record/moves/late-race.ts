import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import { type FaultRecord, GRAY_FAULTS } from '../schema.ts';
import type { Span } from './spans.ts';
import type { MoveTimeline, Transfer } from './timeline.ts';

/** The reason of a figure that leaves the race out. */
export const BEFORE_A_RACE =
  'it counts only until the traffic ended, since clients would have changed the later repairs';

export type MovedBytes = Pick<MoveTimeline, 'chargedBytes' | 'unchargedBytes' | 'relocatedBytes'>;

export interface Race {
  readonly why: string;
  /** What had moved when the traffic ended. A longer run moves that too, but may move none of the rest. */
  readonly bytesInTraffic: MovedBytes;
  /** If a fault's end could have made the late transfers needless: the steps without them. */
  readonly stepsInTraffic: readonly Span[] | undefined;
}

/**
 * Watches the transfers after the traffic. A repair or rebalancing alone moves the same bytes with or without clients.
 * If it competes with something, the clients' load decides what comes first, and so how much moves.
 */
export class LateRace {
  readonly #untilMs: number;
  /** Of late transfers: the fault behind each repair, and undefined for other moves. */
  readonly #causes = new Set<Transfer['faultMs']>();
  #down: readonly NodeId[] = [];
  #stepsInTraffic: readonly Span[] = [];
  #bytesInTraffic: MovedBytes = { chargedBytes: 0, unchargedBytes: 0, relocatedBytes: 0 };
  #hasNodeReturned = false;
  #hasCancelled = false;
  /** Whether a move did the work of a repair. Clients can pause the first, but not the second. */
  #hasMoveRepaired = false;

  /** @param untilMs - The end of the traffic. */
  constructor(untilMs: number) {
    this.#untilMs = untilMs;
  }

  setMap({ nodes }: ClusterMap, nowMs: number): void {
    const down = nodes.filter(({ liveness }) => liveness === 'down').map(({ id }) => id);
    this.#hasNodeReturned ||= nowMs > this.#untilMs && this.#down.some((id) => !down.includes(id));
    this.#down = down;
  }

  /** A transfer has carried bytes, or ended. One without bytes counts too: later its copy may no longer be in place. */
  onTransfer({ faultMs, cause }: Transfer, isCancelled: boolean, nowMs: number): void {
    if (nowMs <= this.#untilMs) return;
    this.#causes.add(faultMs);
    this.#hasMoveRepaired ||= cause !== 'repair' && faultMs !== undefined;
    this.#hasCancelled ||= isCancelled;
  }

  endTraffic({ steps, chargedBytes, unchargedBytes, relocatedBytes }: MoveTimeline): void {
    this.#stepsInTraffic = [...steps.all];
    this.#bytesInTraffic = { chargedBytes, unchargedBytes, relocatedBytes };
  }

  finish(faults: readonly FaultRecord[]): Race | undefined {
    const rival = this.#causes.size === 0 ? undefined : this.#describeRival(faults);
    if (rival === undefined) return undefined;
    const mayUndo =
      this.#hasNodeReturned ||
      faults.some(({ kind, endMs }) => endMs !== null && endMs > this.#untilMs && !GRAY_FAULTS.has(kind));
    return {
      why: `it counts only until the traffic ended, since later transfers raced with ${rival}`,
      bytesInTraffic: this.#bytesInTraffic,
      stepsInTraffic: mayUndo ? this.#stepsInTraffic : undefined,
    };
  }

  #describeRival(faults: readonly FaultRecord[]): string | undefined {
    const late = faults.find(({ kind, endMs }) => (endMs === null ? GRAY_FAULTS.has(kind) : endMs > this.#untilMs));
    if (late !== undefined) return `"${late.line}"`;
    if (this.#hasNodeReturned) return "a node's return";
    if (this.#hasCancelled) return 'their cancellation';
    if (this.#hasMoveRepaired) return 'the wait before a repair';
    return this.#causes.size > 1 ? 'each other' : undefined;
  }
}
