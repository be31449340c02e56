import type { ModelTransfer } from '../model/model-transfers.ts';
import type { Moment } from '../moment.ts';

/** The cluster during a period in which it does not change. */
export interface ClusterCondition
  extends Pick<Moment, 'sinceMs' | 'copying' | 'utilisation' | 'slowdown' | 'replicaBytes' | 'snapshot'> {
  readonly running: readonly ModelTransfer[];
  /** The mean request rate, at which `utilisation` and `copying` hold. */
  readonly perS: number;
  readonly fullest: { readonly disk: string; readonly fill: number };
  readonly copiedBytesPerS: number;
  readonly underReplicated: number;
  /** Whether replicas are missing, or data moves for another reason than heat and growth. */
  readonly isRecovering: boolean;
  /** The same, or a disk is slow. */
  readonly isUnderFault: boolean;
  /** The share of each load's requests that need a partition which cannot serve them. */
  readonly failing: readonly number[];
}

/** A time in which the cluster does not change. It may reach past the run's end, which is known only afterwards. */
export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
  /** The time up to which the clients' requests are known to count. */
  readonly servedMs: number;
  /** The time up to which the period is known to belong to the run. */
  readonly reachedMs: number;
}

export interface PeriodObserver {
  /** Called for each period in turn, before anything changes at its end. */
  onPeriod(period: Period, condition: ClusterCondition): void;
}
