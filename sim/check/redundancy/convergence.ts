import { formatMs, HOUR_MS, seconds } from '../../base/units.ts';
import type { ActualReplicaState } from '../../record/cluster/replica-truth.ts';
import type { FaultRecord } from '../../record/schema.ts';
import { Check } from '../check.ts';
import type { EndOfRunReachability } from '../reachability.ts';
import type { ConvergenceDeadline } from './deadline.ts';

type Redundancy = Pick<ActualReplicaState, 'replication' | 'underReplicated' | 'offWidth' | 'lost' | 'degradedPartitions'>;

/** Checks invariant I8: after the faults, the store restores full redundancy and ends a change of N in time. */
export class ConvergenceCheck extends Check {
  readonly id = 'I8';
  readonly statement =
    'Within the stated time after the last fault and the end of traffic every partition has N complete replicas on running nodes, if there are nodes enough.';
  override readonly kind = 'liveness';
  readonly #truth: Redundancy;
  readonly #deadline: ConvergenceDeadline;
  #whole = true;
  #wholeSinceMs = Number.NEGATIVE_INFINITY;
  /** Whether every partition has N owners. */
  #resized = true;
  #resizedSinceMs = Number.NEGATIVE_INFINITY;
  #detail = '';
  #notJudged = 'the run has not ended';
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(truth: Redundancy, deadline: ConvergenceDeadline) {
    super();
    this.#truth = truth;
    this.#deadline = deadline;
  }

  /** Deadline for full redundancy; known when the run has ended. */
  get dueMs(): number {
    return this.#dueMs;
  }

  /** Notes whether the cluster is fully replicated now. Call it whenever replicas may have changed. */
  note(nowMs: number): void {
    const whole = this.#truth.underReplicated === 0;
    if (whole && !this.#whole) this.#wholeSinceMs = nowMs;
    this.#whole = whole;
    const resized = this.#truth.offWidth === 0;
    if (resized && !this.#resized) this.#resizedSinceMs = nowMs;
    this.#resized = resized;
  }

  /**
   * Judges convergence at the end of the run. The allowed time starts at the last fault, or at `trafficEndedMs` if that
   * is later, since some replica always lags during writes.
   *
   * @param dataNodes - The number of reachable data nodes.
   * @param excuse - Why metadata may leave replicas missing, if it may.
   * @param whyNotResized - Why metadata may leave a change of N unfinished, if it may. It excuses no repair.
   */
  close(
    faults: readonly FaultRecord[],
    trafficEndedMs: number,
    dataNodes: number,
    reach: Pick<EndOfRunReachability, 'decides' | 'divided'>,
    nowMs: number,
    excuse?: string,
    whyNotResized?: string,
  ): void {
    const lastMs = faults.reduce((last, { startMs, endMs }) => Math.max(last, endMs ?? startMs), trafficEndedMs);
    const dueMs = this.#deadline.dueMs(lastMs, nowMs);
    const allowed = formatSpan(dueMs - lastMs);
    this.#dueMs = dueMs;
    const n = this.#truth.replication;
    const isRepaired = this.#whole && this.#wholeSinceMs <= dueMs;
    if (n === 0) {
      this.#notJudged = 'there was no cluster map';
    } else if (dataNodes < n) {
      this.#notJudged = `${dataNodes} data nodes are left running and in reach, too few for ${n} replicas`;
    } else if (isRepaired && this.#resized && this.#resizedSinceMs <= dueMs) {
      this.tally.pass();
      const healedMs = Math.max(lastMs, this.#wholeSinceMs, this.#resizedSinceMs) - lastMs;
      this.#detail = faults.length === 0 ? 'whole at the end; there were no faults' : `whole ${afterCalm(healedMs)}`;
    } else if (!reach.decides) {
      this.#notJudged = 'no majority of metadata can be reached to order repairs';
    } else if (reach.divided) {
      this.#notJudged = 'a partition without an end may block repairs';
    } else if (excuse !== undefined) {
      this.#notJudged = excuse;
    } else if (isRepaired && whyNotResized !== undefined) {
      this.#notJudged = whyNotResized;
    } else if (this.#truth.lost > 0 && this.#truth.lost === this.#truth.underReplicated) {
      this.#notJudged = `all partitions that lack replicas, ${this.#truth.lost}, have blocks that are stated lost`;
    } else if (this.#deadline.isExtendedByProgress(lastMs, nowMs)) {
      this.#notJudged = 'data was still being copied when the run ended; raise convergeWithin to see the end';
    } else if (nowMs < dueMs) {
      this.#notJudged = `the run ended ${afterCalm(nowMs - lastMs)}; it has ${allowed}`;
    } else if (isRepaired) {
      const found = this.#resized
        ? `all partitions had ${n} owners only ${afterCalm(this.#resizedSinceMs - lastMs)}`
        : `${this.#truth.offWidth} partitions do not have the ${n} owners that were ordered ${afterCalm(nowMs - lastMs)}`;
      this.tally.fail(`${found}; ${allowed} are accepted (convergeWithin)`, { timeMs: dueMs, event: 'epoch' });
    } else if (this.#whole) {
      this.tally.fail(
        `whole only ${afterCalm(this.#wholeSinceMs - lastMs)}; ${allowed} are accepted (convergeWithin)`,
        { timeMs: this.#wholeSinceMs, event: 'replica' },
      );
    } else {
      const some = this.#truth.degradedPartitions(5).join(', ');
      this.tally.fail(
        `${this.#truth.underReplicated} partitions lack replicas ${afterCalm(nowMs - lastMs)} (${some} …); ` +
          `${allowed} are accepted (convergeWithin)`,
        { timeMs: dueMs, key: `partition ${this.#truth.degradedPartitions(1).join()}`, event: 'replica' },
      );
    }
  }

  protected details(): [string, string] {
    return [this.#detail, this.#notJudged];
  }
}

function afterCalm(ms: number): string {
  return `${formatSpan(ms)} after the last fault and the end of traffic`;
}

/** An ordinary run may miss its deadline by milliseconds. */
function formatSpan(ms: number): string {
  return ms < HOUR_MS ? seconds(ms) : formatMs(ms);
}
