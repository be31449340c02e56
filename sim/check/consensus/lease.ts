import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import { Check } from '../check.ts';

export type LeaseRevokedEvent = Extract<StoreEvent, { kind: 'lease-revoked' }>;

/** Tolerance for the rounding error of converting times to and from a drifting clock. */
const ROUNDING_MS = 0.001;

/** A lease, as its holder sees it. */
interface Holding {
  /** The lease's expiry on its holder's clock. The true time of expiry changes with that clock's rate. */
  untilLocalMs: number;
  incarnation: number;
}

/**
 * Checks invariant I13: while a node considers its lease valid, metadata must not consider it expired (Gray and
 * Cheriton, "Leases", 1989). The check uses the simulator's true time, which neither side knows.
 */
export class LeaseCheck extends Check {
  readonly id = 'I13';
  readonly statement =
    'No lease is revoked while its holder may still serve by it, in true time, and none by a leader that was deposed; no node acknowledges a write without one.';
  readonly #trueMsOf: (node: NodeId, localMs: number) => number;
  readonly #held = new Map<NodeId, Holding>();
  #newestTerm = 0;
  /** The most recent case of a member applying a log entry after a later term had already begun. */
  #appliedLate: { readonly member: NodeId; readonly term: number; readonly atMs: number } | undefined;

  /** @param trueMs - Converts a time on a node's clock to true time; by default clocks do not drift. */
  constructor(trueMs: (node: NodeId, localMs: number) => number = (_, localMs) => localMs) {
    super();
    this.#trueMsOf = trueMs;
  }

  onStarted(node: NodeId, incarnation: number): void {
    this.#held.set(node, { untilLocalMs: Number.NEGATIVE_INFINITY, incarnation });
  }

  /** A node's process ended, and its lease with it. */
  onEnded(node: NodeId): void {
    const holding = this.#held.get(node);
    if (holding !== undefined) holding.untilLocalMs = Number.NEGATIVE_INFINITY;
  }

  /** A node considers its lease valid until its clock shows `untilLocalMs`. */
  onLease(node: NodeId, untilLocalMs: number): void {
    const holding = this.#held.get(node);
    if (holding === undefined) this.#held.set(node, { untilLocalMs, incarnation: 0 });
    else holding.untilLocalMs = untilLocalMs;
  }

  /** Records that a member applied a log entry of this term, which proves that all earlier leaders are deposed. */
  onApplied(term: number, member: NodeId, nowMs: number): void {
    if (term < this.#newestTerm) this.#appliedLate = { member, term, atMs: nowMs };
    else this.#newestTerm = term;
  }

  onWritten(node: NodeId, nowMs: number): void {
    const holding = this.#held.get(node);
    if (holding === undefined) return;
    const untilMs = this.#trueMs(node, holding.untilLocalMs);
    if (untilMs + ROUNDING_MS >= nowMs) return;
    this.tally.fail(
      (at) =>
        untilMs === Number.NEGATIVE_INFINITY
          ? `${at(nowMs)}: ${node} acknowledged a write before it was given a lease`
          : `${at(nowMs)}: ${node} acknowledged a write; its lease had run out at ${at(untilMs)}`,
      { timeMs: nowMs, node, event: 'served' },
    );
  }

  onRevoked({ node, incarnation, term }: LeaseRevokedEvent, leader: NodeId, nowMs: number): void {
    // Skips a revocation that a paused leader applies late: it was committed before the next leader took over.
    const late = this.#appliedLate;
    if (late?.member === leader && late.term === term && late.atMs === nowMs) return;
    const witness = { timeMs: nowMs, node, event: 'lease-revoked' };
    if (term < this.#newestTerm) {
      return this.tally.failAt(
        witness,
        `${leader}, leader of term ${term}, revoked the lease of ${node} when term ${this.#newestTerm} had begun`,
      );
    }
    const holding = this.#held.get(node);
    const same = holding === undefined || holding.incarnation === 0 || holding.incarnation === incarnation;
    const untilMs = this.#trueMs(node, holding?.untilLocalMs ?? Number.NEGATIVE_INFINITY);
    if (!same || untilMs <= nowMs) return this.tally.pass();
    this.tally.failAt(witness, (at) => `${leader} revoked the lease of ${node}, which holds it until ${at(untilMs)}`);
  }

  #trueMs(node: NodeId, localMs: number): number {
    return Number.isFinite(localMs) ? this.#trueMsOf(node, localMs) : localMs;
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} leases revoked`, 'no lease was revoked'];
  }
}
