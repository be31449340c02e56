import type { NodeId } from '../../host.ts';

/** The version of a state machine, member or command that states none. */
export const FIRST_LOG_VERSION = 1;

/** A member, and the version that it has stated to the present leader; undefined while it has been silent. */
export type StatedVersion = readonly [member: NodeId, version: number | undefined];

/** Why a proposal or read has no result. Only `unknown` leaves open whether the command will be applied. */
export type LogFailure = 'not-leader' | 'unavailable' | 'unknown';

/** Receives the result of a proposal. Exactly one of the two is called, once, never before `propose` returns. */
export interface ProposalHandler<Result> {
  /** The command is durable and was applied here. */
  onApplied(tag: number, result: Result): void;
  onProposalFailed(tag: number, failure: LogFailure): void;
}

/** Receives the confirmation of a read. Exactly one of the two is called, once, possibly before `read` returns. */
export interface ReadHandler {
  /** The state machine now holds all that was acknowledged before `read` was called. */
  onReadable(tag: number): void;
  onReadFailed(tag: number, failure: LogFailure): void;
}

/**
 * Must be deterministic. The same commands in the same order must give the same state and the same results on every
 * member and after every restart.
 */
export interface StateMachine<Command, Result> {
  /** The newest version of commands that it understands. Members state it in their messages. */
  readonly logVersion?: number;
  apply(revision: number, command: Command): Result;
  /** The whole state as JSON texts, from which `restore` makes an identical state. */
  snapshot(): Iterable<string>;
  restore(records: Iterable<string>): void;
  /** Whether a command only adds to the state, and is no longer than what it adds to a snapshot. */
  onlyAdds?(command: Command): boolean;
}

/** Observes the log, except for entries that are replayed at start. */
export interface LogObserver<Command, Result> {
  /** This member has become leader, or no longer is. Terms only rise. */
  onLeadership(leads: boolean, term: number): void;
  /** Called after each command was applied, before its proposer gets the result. */
  onCommitted(revision: number, command: Command, result: Result): void;
}

/**
 * A log of commands that all members of the metadata service apply in the same order. A command whose result was
 * returned to its proposer is never lost, whatever crashes.
 */
export interface ReplicatedLog<Command, Result> {
  readonly isLeader: boolean;
  readonly term: number;
  /** The leader, as far as this member knows. */
  readonly leader: NodeId | undefined;
  /** The last revision applied here; 0 before the first. */
  readonly revision: number;
  /** Commands must be plain data that survives JSON unchanged, and must not be changed afterwards. */
  propose(command: Command, handler: ProposalHandler<Result>, tag: number): void;
  /** For linearizable reads of the state machine, on any member. */
  read(handler: ReadHandler, tag: number): void;
  /** Whether the state machine is known to be at most `ms` stale. If not, `read` brings it up to date. */
  isFreshWithin(ms: number): boolean;
  /** On the leader of a group: all voters and learners. */
  statedVersions?(): readonly StatedVersion[];
}
