import type { NodeId } from '../../host.ts';
import type { CopiedEvent } from './needless-copies.ts';

export interface ConvergenceDeadlineConfig {
  /** Within this time after the last fault, redundancy must be restored. */
  readonly convergeWithinMs: number;
  /** How long metadata may hold a healthy node suspect, as after flapping; 0 by default. */
  readonly mostSuspectMs?: number;
  /**
   * Returns how long a healthy store may pause after copying a block of this size. If this is given, the deadline
   * applies only to a store that has stalled.
   */
  readonly stallMs?: (blockBytes: number) => number;
}

/** A period during which metadata considered a running node suspect. */
interface Hold {
  readonly startMs: number;
  endMs: number;
}

/**
 * The deadline by which repairs and moves must be done. It is extended while metadata holds a running node suspect,
 * since it sends that node no data. The default deadline accounts for neither the data size nor the throttle, so it is
 * also extended while the store makes progress.
 */
export class ConvergenceDeadline {
  readonly withinMs: number;
  readonly #mostSuspectMs: number;
  readonly #stallMs: ConvergenceDeadlineConfig['stallMs'];
  readonly #suspects = new Set<NodeId>();
  readonly #stopped = new Set<NodeId>();
  /** The periods in which some running node was suspect, in time order. Overlapping periods are merged. */
  readonly #holds: Hold[] = [];
  #lastFaultMs = 0;
  /** The blocks that were copied to each node since the last fault. Copying one of them again is not progress. */
  readonly #copied = new Map<NodeId, Set<string>>();
  /** For each node and each block that it is about to store, how long the store may pause after that copy. */
  readonly #arriving = new Map<NodeId, Map<string, number>>();
  #progressMs = Number.NEGATIVE_INFINITY;
  #stalledMs = Number.NEGATIVE_INFINITY;

  constructor(input: ConvergenceDeadlineConfig) {
    this.withinMs = input.convergeWithinMs;
    this.#mostSuspectMs = input.mostSuspectMs ?? 0;
    this.#stallMs = input.stallMs;
  }

  /** Announces the time of the last fault. Before it, a fault may undo a copy, so repeating one counts as progress. */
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

  onCopied(node: NodeId, { id, sizeBytes }: Pick<CopiedEvent, 'id' | 'sizeBytes'>): void {
    if (this.#stallMs === undefined || this.#copied.get(node)?.has(id)) return;
    this.#arriving.set(node, (this.#arriving.get(node) ?? new Map<string, number>()).set(id, this.#stallMs(sizeBytes)));
  }

  /** Counts a copied block as progress, now that its target has stored it. */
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
   * Whether a run that has waited for `withinMs` since `waitedFromMs` must continue: to make up for time in which a
   * node was suspect, or until the next copy shows that the store is slow rather than stuck.
   */
  needsOvertime(waitedFromMs: number, calmMs: number, nowMs: number): boolean {
    if (nowMs < waitedFromMs + this.withinMs + this.#heldMs(calmMs, nowMs)) return true;
    return this.isExtendedByProgress(calmMs, nowMs) && this.#progressMs < this.#dueWithoutProgressMs(calmMs, nowMs);
  }

  #dueWithoutProgressMs(calmMs: number, nowMs: number): number {
    return calmMs + this.withinMs + this.#heldMs(calmMs, nowMs);
  }

  /**
   * Returns how long running nodes were suspect in a period. The result is capped at metadata's longest hold-down,
   * since any longer suspicion is not deliberate.
   */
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
