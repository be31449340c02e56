import { InputError } from '../../input/input-error.ts';
import type { Notice } from '../../notices/notice.ts';

export interface Failure {
  /** The machine's name in the log. */
  readonly node: string;
  /** The one disk of that machine that failed, if the log has a column for it. */
  readonly disk?: string;
  /** On the log's own clock, in ms. */
  readonly startMs: number;
  /** Null: the log does not say that it came back. */
  readonly endMs: number | null;
  /** In the log's words; empty if it gives none. */
  readonly cause: string;
  /**
   * Starts of earlier outages of the machine, whose ends the log omits. They count for rates, but can't be replayed.
   */
  readonly earlierMs?: readonly number[];
}

/** Downtime of a machine in the simulated cluster. */
export interface Outage {
  /** A node, or all of a host: `host:ceph-07`. */
  readonly target: string;
  readonly startMs: number;
  /** Infinity if it never returns. */
  readonly endMs: number;
  readonly cause: string;
}

/** Takes notices on what a file holds that is not used, or is used on a guess. */
export type Warn = (notices: readonly Notice[]) => void;

/**
 * Parses a whole log of one format.
 *
 * @throws InputError naming the line, what was found and what is accepted.
 */
export type FailureReader = (text: string, warn?: Warn) => readonly Failure[];

export function lasting(failure: Failure): Failure {
  if (failure.endMs === null || failure.endMs >= failure.startMs) return failure;
  throw new InputError('found an end before the start; accepted: one after it');
}
