import type { NodeId } from '../../host.ts';
import type { WaitReason } from '../schema.ts';
import type { TimeInterval } from './spans.ts';

interface WaitSpan {
  readonly by: WaitReason;
  readonly startMs: number;
  endMs: number;
}

/** A data node's time out of service, until it returns or its repair begins. */
interface Outage {
  readonly startMs: number;
  downMs: number;
  endMs: number;
  /** What ended the outage. `other` means that the node returned, or that an operator drained it. */
  endedBy?: 'repair' | 'other';
}

/** Records what repair and rebalancing wait for. */
export class MoveWaitTracker {
  readonly #leaderless: WaitSpan[] = [];
  readonly #ofPlanner: WaitSpan[] = [];
  readonly #outages: Outage[] = [];
  readonly #open = new Map<NodeId, Outage>();

  /** What the planner waits for now. An outage counts only if the node still owns data. */
  current(ownsData: (node: NodeId) => boolean): WaitReason | undefined {
    const ofPlanner = openSpan(this.#ofPlanner)?.by;
    const [, outage] = [...this.#open].find(([node]) => ownsData(node)) ?? [];
    if (outage === undefined || holdsRepairs(ofPlanner)) return ofPlanner;
    return openSpan(this.#leaderless)?.by ?? (outage.downMs === Infinity ? 'downAfterMs' : 'replaceAfterMs');
  }

  setPlannerWait(by: WaitReason | undefined, nowMs: number): void {
    switchTo(this.#ofPlanner, by, nowMs);
  }

  setHasLeader(hasLeader: boolean, nowMs: number): void {
    switchTo(this.#leaderless, hasLeader ? undefined : 'leader', nowMs);
  }

  beginOutage(node: NodeId, startMs: number): void {
    const outage: Outage = { startMs, downMs: Infinity, endMs: Infinity };
    this.#outages.push(outage);
    this.#open.set(node, outage);
  }

  markDown(node: NodeId, nowMs: number): void {
    const outage = this.#open.get(node);
    if (outage !== undefined) outage.downMs = Math.min(outage.downMs, nowMs);
  }

  endOutage(node: NodeId, by: 'repair' | 'other', nowMs: number): void {
    const outage = this.#open.get(node);
    if (outage === undefined) return;
    outage.endMs = nowMs;
    outage.endedBy = by;
    this.#open.delete(node);
  }

  /**
   * Attributes idle time to the reasons for waiting. If several apply at once, the one of highest priority counts.
   *
   * @param lossMs - Set for the repair of one loss, which does not wait for the timers of other losses.
   */
  divide(idle: readonly TimeInterval[], lossMs?: number): ReadonlyMap<WaitReason, number> {
    const outages = this.#outages.filter(({ startMs }) => lossMs === undefined || startMs === lossMs);
    const parts = new Map<WaitReason, number>();
    const reasons: readonly WaitSpan[] = [
      ...this.#leaderless,
      ...this.#ofPlanner.filter(({ by }) => holdsRepairs(by)),
      // Repair timers outrank the planner's other waits, which delay only the rebalancer.
      ...outages.filter(({ endedBy }) => endedBy === 'repair').flatMap(timersOf),
      ...this.#ofPlanner,
      ...this.#outages.filter(({ endedBy }) => endedBy === 'other').map((span) => ({ ...span, by: 'outage' as const })),
    ];
    for (const { startMs, endMs } of idle) {
      const during = reasons.filter((reason) => reason.startMs < endMs && reason.endMs > startMs);
      const edges = during.flatMap((reason) => [reason.startMs, reason.endMs]);
      for (let atMs = startMs; atMs < endMs;) {
        const nextMs = Math.min(endMs, ...edges.filter((ms) => ms > atMs));
        const by = during.find((reason) => reason.startMs <= atMs && atMs < reason.endMs)?.by ?? 'plan';
        parts.set(by, (parts.get(by) ?? 0) + nextMs - atMs);
        atMs = nextMs;
      }
    }
    return parts;
  }
}

function holdsRepairs(by: WaitReason | undefined): boolean {
  return by === 'operator' || by === 'zoneGuard' || by === 'no-route';
}

function timersOf({ startMs, downMs, endMs }: Outage): WaitSpan[] {
  return [
    { by: 'downAfterMs', startMs, endMs: Math.min(downMs, endMs) },
    { by: 'replaceAfterMs', startMs: downMs, endMs },
  ];
}

function openSpan(spans: readonly WaitSpan[]): WaitSpan | undefined {
  const last = spans.at(-1);
  return last?.endMs === Infinity ? last : undefined;
}

function switchTo(spans: WaitSpan[], by: WaitReason | undefined, nowMs: number): void {
  const open = openSpan(spans);
  if (open?.by === by) return;
  if (open !== undefined) open.endMs = nowMs;
  if (by !== undefined) spans.push({ by, startMs: nowMs, endMs: Infinity });
}
