import type { NodeId, TraceEvent } from '../../host.ts';
import type { OperationEndEvent } from '../../record/operations.ts';
import type { CheckResult } from '../../record/schema.ts';

/**
 * The checks of listings and cluster maps. They cannot be judged across a rollback of metadata, since clients and
 * gateways may carry pages and maps from one history into the other.
 */
const NEED_ONE_HISTORY: readonly string[] = ['I3', 'I7', 'I14'];

/**
 * Hides from the checks what metadata does while it runs on rolled-back disks, since that history is discarded when the
 * original disks return. The durability check then demands every object that was acknowledged before or after.
 */
export class MetadataRollbackFilter {
  readonly #members = new Set<NodeId>();
  #isVoid = false;
  #untilMs = Number.NEGATIVE_INFINITY;

  /**
   * Records that a metadata member switched to an older disk or back. The history is discarded only while all members
   * are on older disks.
   */
  onSwapped(member: NodeId, members: number, to: 'older' | 'original', nowMs: number): void {
    if (to === 'older') this.#members.add(member);
    else this.#members.delete(member);
    if (this.#isVoid) this.#untilMs = nowMs;
    this.#isVoid = this.#members.size === members;
    if (this.#isVoid) this.#untilMs = Number.POSITIVE_INFINITY;
  }

  /**
   * Whether an event belongs to the discarded history. Decisions are kept, since they show that metadata has halted.
   */
  hides(node: NodeId, { kind }: TraceEvent): boolean {
    return this.#isVoid && this.#members.has(node) && kind !== 'decision';
  }

  /** Marks an operation's outcome as unknown if it overlaps the rollback, since it may have reached either history. */
  asJudged(event: OperationEndEvent, nowMs: number): OperationEndEvent {
    if (nowMs - event.latencyMs > this.#untilMs) return event;
    return { ...event, status: 'unknown', generation: 0 };
  }

  qualify(result: CheckResult): CheckResult {
    if (this.#untilMs === Number.NEGATIVE_INFINITY || !NEED_ONE_HISTORY.includes(result.id)) return result;
    const { id, statement, kind } = result;
    return { id, statement, kind, evaluated: 0, verdict: 'not-judged', detail: 'metadata ran on older disks' };
  }
}
