/**
 * What keeps the planner from starting a transfer: the setting of that name, or else
 *
 * - `operator`: moves or repairs are paused, or none may be open.
 * - `no-route`: a repair has no source, or no node that can take it.
 * - `refusal`: the planned moves break a rule that no timer lifts.
 */
export type PlannerWait =
  | 'settleMs'
  | 'holdMs'
  | 'hysteresisMs'
  | 'backoffMs'
  | 'dropGraceMs'
  | 'clientP99LimitMs'
  | 'zoneGuard'
  | 'operator'
  | 'no-route'
  | 'refusal';

/** Reported whenever it changes. */
export interface PlannerState {
  readonly kind: 'planner-state';
  /** Undefined while transfers are open, and if there is nothing to do. */
  readonly waitsFor: PlannerWait | undefined;
  /** The limit of each transfer, as the clients' p99 allows. */
  readonly bytesPerSecond: number;
}

/** One step of a data node's compaction. */
export interface Compacted {
  readonly kind: 'compacted';
  readonly readBytes: number;
  readonly writtenBytes: number;
}

/** A data node has scanned its disk, and serves from now on. */
export interface DiskOpened {
  readonly kind: 'disk-opened';
}

/** Events that explain the time of work beside the clients' requests. Only the recorder reads them. */
export type BackgroundEvent = PlannerState | Compacted | DiskOpened;
