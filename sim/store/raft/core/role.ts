import type { RaftMessage } from './messages.ts';

export type RoleName = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The behaviour of a role, with the state that only this role needs. Each change of role makes a new one. */
export interface Role {
  readonly name: RoleName;
  /** Called once, when the member has taken the role. */
  start(): void;
  onTick(): void;
  /** Gets messages of the current term, and those exempt from the term check. */
  onMessage(message: RaftMessage): void;
}
