import type { NodeId } from '../../host.ts';
import { defaultRaftSettings, type RaftSettings } from './core/settings.ts';

export interface RaftLogConfig extends RaftSettings {
  /** The bootstrap membership. It is identical on all members and never changes; the log holds later changes. */
  readonly initialMembers: readonly NodeId[];
  readonly tickMs: number;
  /** Minimum size of the log before a snapshot compacts it. */
  readonly snapshotBytes: number;
  /** Entries that are kept in memory behind a snapshot, for members that lag a little. */
  readonly trailingEntries: number;
  /** Maximum size of a snapshot chunk, in characters. */
  readonly partBytes: number;
}

/** Defaults: elections after 1 to 2 s without a leader, heartbeats each 100 ms. */
export const defaultRaftLogConfig: Omit<RaftLogConfig, 'initialMembers'> = {
  ...defaultRaftSettings,
  tickMs: 100,
  snapshotBytes: 8 * 1024 * 1024,
  trailingEntries: 256,
  partBytes: 256 * 1024,
};
