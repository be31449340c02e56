import { CappedList } from '../../../record/cluster/capped-list.ts';
import { type FaultScript, MoveTimeline, type TimelineTransfer } from '../../../record/moves/timeline.ts';
import { roundTime } from '../../../record/round.ts';
import type { LongRunMove } from '../../../record/schema.ts';
import type { MetadataState } from '../../../store/metadata/state/state.ts';
import type { ModelTransfer } from '../model/model-transfers.ts';
import { RestlessnessWatch } from './restlessness.ts';

const MAX_MOVES = 20_000;

/** What made a replica move: a fault or an operation, the traffic's heat, or only new data. */
export type MoveReason = 'fault' | 'heat' | 'growth';

/** Lists the transfers of a long run, and feeds its timeline. */
export class MoveRecorder {
  readonly timeline: MoveTimeline;
  readonly list = new CappedList<LongRunMove>(MAX_MOVES);
  readonly restlessness: RestlessnessWatch;
  readonly #state: MetadataState;
  readonly #open = new WeakMap<
    ModelTransfer['order'],
    { readonly transfer: TimelineTransfer; readonly move: LongRunMove }
  >();

  constructor(script: FaultScript, state: MetadataState, durationMs: number) {
    this.restlessness = new RestlessnessWatch(durationMs);
    this.timeline = new MoveTimeline(script);
    this.#state = state;
  }

  begin({ order, to: receiver, sizeBytes }: ModelTransfer, reason: MoveReason, nowMs: number): void {
    const to = receiver.disk.id;
    const { transferId, cause, partition, sources } = order;
    const from = this.#state.moves.get(transferId)?.from ?? sources[0] ?? '';
    const atMs = roundTime(nowMs);
    const move = { cause, partition, from, to, bytes: 0, startMs: atMs, endMs: atMs, isDone: sizeBytes === 0 };
    const idleMs = nowMs - (this.timeline.lastByteMs ?? 0);
    if (reason === 'heat') this.restlessness.onMove({ ...move, bytes: sizeBytes }, nowMs, idleMs);
    const transfer = this.timeline.begin(move, nowMs);
    this.#open.set(order, {
      move,
      transfer: reason === 'growth' ? { ...transfer, faultMs: null, dueMs: nowMs } : transfer,
    });
    this.list.add(move);
  }

  /** The time of the event whose step an open transfer is part of; null if no fault caused it. */
  eventMsOf({ order }: ModelTransfer): number | null {
    const open = this.#open.get(order);
    return open === undefined ? null : this.timeline.eventMsOf(open.transfer);
  }

  carry({ order, leftBytes, sources }: ModelTransfer, bytes: number, nowMs: number): void {
    const open = this.#open.get(order);
    if (open === undefined) return;
    const { move, transfer } = open;
    const read = sources.map(({ disk }) => disk.id);
    this.timeline.addBytes(transfer, bytes, read, nowMs);
    move.bytes = Math.round(transfer.bytes);
    move.endMs = roundTime(nowMs);
    move.isDone = leftBytes <= 0;
    if (move.isDone) this.timeline.end(transfer, true, nowMs);
  }
}
