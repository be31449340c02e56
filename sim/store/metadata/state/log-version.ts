import { FIRST_LOG_VERSION } from '../../raft/replicated-log.ts';
import type { Command, MoveEnd } from './commands.ts';

/**
 * The version of the log that this release understands. A member ignores fields that it does not know, and its state
 * then differs from the others'. So any command that an earlier release would apply differently needs a new version.
 */
export const LOG_VERSION = 3;

/** Since this version, a repair may end without the blocks that no holder can read. */
export const WITH_UNREADABLE_BLOCKS = 2;

/**
 * Since this version, the number of copies may change. New copies and trims need no version of their own, since they
 * follow a `replication.set`, at which an older member has stopped.
 */
export const WITH_CHANGING_COPIES = 3;

/** The lowest version whose members apply the command correctly. */
export function versionOfCommand(command: Command): number {
  if (command.kind === 'replication.set') return WITH_CHANGING_COPIES;
  return command.kind === 'moves.change'
    ? Math.max(FIRST_LOG_VERSION, ...command.end.map(versionOfMoveEnd))
    : FIRST_LOG_VERSION;
}

export function versionOfMoveEnd({ unreadable = [] }: Pick<MoveEnd, 'unreadable'>): number {
  return unreadable.length > 0 ? WITH_UNREADABLE_BLOCKS : FIRST_LOG_VERSION;
}

export function describeTooNew(version: number): string {
  return (
    `metadata log: version: found ${version}, accepted: up to ${LOG_VERSION}; ` +
    'a newer release has written to this log, so upgrade this member and keep its folder'
  );
}
