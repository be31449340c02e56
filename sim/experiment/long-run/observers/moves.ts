import type { NodeId } from '../../../host.ts';
import { CappedList } from '../../../record/cluster/capped-list.ts';
import { type FaultScript, MoveTimeline, type TimelineTransfer } from '../../../record/moves/timeline.ts';
import { roundTime } from '../../../record/round.ts';
import type { LongRunMove } from '../../../record/schema.ts';
import type { MetadataState } from '../../../store/metadata/state/state.ts';
import type { ModelTransfer } from '../model/model-transfers.ts';

const MAX_MOVES = 20_000;

/** Lists the transfers of a long run, and feeds its timeline. */
export class MoveRecorder {
  readonly timeline: MoveTimeline;
  readonly list = new CappedList<LongRunMove>(MAX_MOVES);
  readonly #state: MetadataState;
  readonly #open = new WeakMap<
    ModelTransfer['order'],
    { readonly transfer: TimelineTransfer; readonly move: LongRunMove }
  >();

  constructor(script: FaultScript, state: MetadataState) {
    this.timeline = new MoveTimeline(script);
    this.#state = state;
  }

  /** @param isOfGrowth - Whether only new data made it move, so that no fault is charged for it. */
  begin(order: ModelTransfer['order'], to: NodeId, isInPlace: boolean, nowMs: number, isOfGrowth: boolean): void {
    const { transferId, cause, partition, sources } = order;
    const from = this.#state.moves.get(transferId)?.from ?? sources[0] ?? '';
    const atMs = roundTime(nowMs);
    const move = { cause, partition, from, to, bytes: 0, startMs: atMs, endMs: atMs, isDone: isInPlace };
    const transfer = this.timeline.begin(move, nowMs);
    this.#open.set(order, { move, transfer: isOfGrowth ? { ...transfer, faultMs: null, dueMs: nowMs } : transfer });
    this.list.add(move);
  }

  carry({ order, leftBytes }: ModelTransfer, bytes: number, nowMs: number): void {
    const open = this.#open.get(order);
    if (open === undefined) return;
    const { move, transfer } = open;
    this.timeline.addBytes(transfer, bytes, nowMs);
    move.bytes = Math.round(transfer.bytes);
    move.endMs = roundTime(nowMs);
    move.isDone = leftBytes <= 0;
    if (move.isDone) this.timeline.end(transfer, true, nowMs);
  }
}
