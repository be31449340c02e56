import type { NodeId } from '../../host.ts';
import type { Copied } from './needless-copies.ts';

export interface DeadlineInput {
  /** Within this time after the last fault, redundancy must be restored. */
  readonly convergeWithinMs: number;
  /** How long metadata may hold a healthy node suspect, as after flapping; 0 by default. */
  readonly mostSuspectMs?: number;
  /**
   * How long a working store may copy nothing after a block of this size. If given, the deadline binds only a store
   * that has stalled.
   */
  readonly stallMs?: (blockBytes: number) => number;
}

/** A time for which metadata held a running node suspect. */
interface Hold {
  readonly startMs: number;
  endMs: number;
}

/**
 * The deadline by which repairs and moves must be done. It is extended while metadata holds a running node suspect,
 * since it sends that node no data. A deadline that the user did not write knows neither the data's size nor the
 * throttle, so it is also extended while the store makes progress.
 */
export class ConvergenceDeadline {
  readonly withinMs: number;
  readonly #mostSuspectMs: number;
  readonly #stallMs: DeadlineInput['stallMs'];
  readonly #suspects = new Set<NodeId>();
  readonly #stopped = new Set<NodeId>();
  /** In order. Holds of several nodes at once are merged. */
  readonly #holds: Hold[] = [];
  #lastFaultMs = 0;
  /** By node: the blocks that were copied to it since the last fault. To copy one of them again is no progress. */
  readonly #copied = new Map<NodeId, Set<string>>();
  /** By node and block: how long the store may stall after that copy, which is not stored yet. */
  readonly #arriving = new Map<NodeId, Map<string, number>>();
  #progressMs = Number.NEGATIVE_INFINITY;
  #stalledMs = Number.NEGATIVE_INFINITY;

  constructor(input: DeadlineInput) {
    this.withinMs = input.convergeWithinMs;
    this.#mostSuspectMs = input.mostSuspectMs ?? 0;
    this.#stallMs = input.stallMs;
  }

  /** Until then a fault may undo a copy, which must then be made again. */
  expectLastFault(atMs: number): void {
    this.#lastFaultMs = atMs;
  }

  onLiveness(node: NodeId, isSuspect: boolean, nowMs: number): void {
    if (isSuspect) this.#suspects.add(node);
    else this.#suspects.delete(node);
    this.#noteHold(nowMs);
  }

  onProcess(node: NodeId, isRunning: boolean, nowMs: number): void {
    if (isRunning) this.#stopped.delete(node);
    else this.#stopped.add(node);
    this.#noteHold(nowMs);
  }

  onCopied(node: NodeId, { id, sizeBytes }: Pick<Copied, 'id' | 'sizeBytes'>): void {
    if (this.#stallMs === undefined || this.#copied.get(node)?.has(id)) return;
    this.#arriving.set(node, (this.#arriving.get(node) ?? new Map<string, number>()).set(id, this.#stallMs(sizeBytes)));
  }

  /** A copy is progress only once it is stored. */
  onStored(node: NodeId, id: string, nowMs: number): void {
    const arriving = this.#arriving.get(node);
    const stallMs = arriving?.get(id);
    if (stallMs === undefined) return;
    arriving?.delete(id);
    if (nowMs >= this.#lastFaultMs) this.#copied.set(node, (this.#copied.get(node) ?? new Set<string>()).add(id));
    this.#progressMs = nowMs;
    this.#stalledMs = Math.max(this.#stalledMs, nowMs + stallMs);
  }

  /** The deadline as of `nowMs`, if faults and traffic have ended at `calmMs`. */
  dueMs(calmMs: number, nowMs: number): number {
    return Math.max(this.#dueWithoutProgressMs(calmMs, nowMs), this.#stalledMs);
  }

  /** Whether the deadline would have passed by now, were it not for the store's progress. */
  isExtendedByProgress(calmMs: number, nowMs: number): boolean {
    return this.#dueWithoutProgressMs(calmMs, nowMs) <= nowMs && nowMs < this.#stalledMs;
  }

  /**
   * Whether a run that has waited for `withinMs` since `waitedFromMs` must go on: to make up for a hold, or until the
   * next copy shows that the store is slow and not stuck.
   */
  needsOvertime(waitedFromMs: number, calmMs: number, nowMs: number): boolean {
    if (nowMs < waitedFromMs + this.withinMs + this.#heldMs(calmMs, nowMs)) return true;
    return this.isExtendedByProgress(calmMs, nowMs) && this.#progressMs < this.#dueWithoutProgressMs(calmMs, nowMs);
  }

  #dueWithoutProgressMs(calmMs: number, nowMs: number): number {
    return calmMs + this.withinMs + this.#heldMs(calmMs, nowMs);
  }

  /** A node that stays suspect for longer than metadata's longest hold-down is not held on purpose. */
  #heldMs(fromMs: number, toMs: number): number {
    const overlapMs = ({ startMs, endMs }: Hold) => Math.max(0, Math.min(endMs, toMs) - Math.max(startMs, fromMs));
    const heldMs = this.#holds.reduce((sum, hold) => sum + overlapMs(hold), 0);
    return Math.min(heldMs, this.#mostSuspectMs);
  }

  #noteHold(nowMs: number): void {
    const isHeld = [...this.#suspects].some((node) => !this.#stopped.has(node));
    const last = this.#holds.at(-1);
    if (last?.endMs === Number.POSITIVE_INFINITY) {
      if (!isHeld) last.endMs = nowMs;
    } else if (isHeld) this.#holds.push({ startMs: nowMs, endMs: Number.POSITIVE_INFINITY });
  }
}
