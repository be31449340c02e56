import { InputError } from '../../input/input-error.ts';
import type { Notice } from '../../notices/notice.ts';

export interface LoggedFailure {
  /** The machine's name in the log. */
  readonly node: string;
  /** The one disk of that machine that failed, if the log has a column for it. */
  readonly disk?: string;
  /** The start of the failure on the log's own clock. */
  readonly startMs: number;
  /** The end of the failure; null if the log does not say that the machine came back. */
  readonly endMs: number | null;
  /** The cause in the log's words; empty if the log gives none. */
  readonly cause: string;
  /**
   * The start times of the machine's earlier outages whose ends the log omits. They count towards failure rates, but
   * cannot be replayed.
   */
  readonly earlierMs?: readonly number[];
}

/** Downtime of a machine in the simulated cluster. */
export interface SimulatedOutage {
  /** A node's id, or a whole host such as `host:ceph-07`. */
  readonly target: string;
  readonly startMs: number;
  /** The end of the outage; Infinity if the machine never returns. */
  readonly endMs: number;
  readonly cause: string;
}

/** Receives notices about parts of a file that were ignored or whose meaning was guessed. */
export type NoticeHandler = (notices: readonly Notice[]) => void;

/**
 * Parses a whole log of one format.
 *
 * @throws InputError naming the line, what was found and what is accepted.
 */
export type FailureLogParser = (text: string, warn?: NoticeHandler) => readonly LoggedFailure[];

export function requireEndAfterStart(failure: LoggedFailure): LoggedFailure {
  if (failure.endMs === null || failure.endMs >= failure.startMs) return failure;
  throw new InputError('found an end before the start; accepted: one after it');
}

/** The crashes that a `failure-log` fault expanded into: the scenario's faults from `from` to `to`, exclusive. */
export interface FailureLogFaultRange {
  readonly file: string;
  readonly from: number;
  readonly to: number;
}

/** The position at which a fault is written. All crashes of a failure log have that of the log. */
export function writtenPositionOf(position: number, logs: readonly FailureLogFaultRange[] = []): number {
  const own = logs.find(({ from, to }) => position >= from && position < to);
  const expanded = logs.filter(({ to }) => to <= position).reduce((sum, { from, to }) => sum + to - from - 1, 0);
  return (own?.from ?? position) - expanded;
}
