import type { NodeId } from '../../../host.ts';
import { addressOf } from '../../raft/identity.ts';
import { FIRST_LOG_VERSION, type ReplicatedLog } from '../../raft/replicated-log.ts';
import type { Command, MemberVersion } from '../state/commands.ts';
import { versionOfCommand } from '../state/log-version.ts';
import type { MetadataState } from '../state/state.ts';

type Group = Pick<ReplicatedLog<unknown, unknown>, 'statedVersions'>;

/**
 * Which version of the log each member understands. What a member has stated to this leader counts first. For one that
 * is silent, the state has what it stated to earlier leaders.
 */
export class MemberVersions {
  readonly #group: Group;
  readonly #state: Pick<MetadataState, 'memberVersions'>;

  constructor(group: Group, state: Pick<MetadataState, 'memberVersions'>) {
    this.#group = group;
    this.#state = state;
  }

  /** The nodes whose members are not known to understand this version. */
  olderThan(wanted: number): NodeId[] {
    return this.#current().flatMap(([member, version]) => (version < wanted ? addressOf(member) : []));
  }

  get areRecorded(): boolean {
    return this.#current().every(([member, version]) => version === this.#recorded(member));
  }

  /**
   * Adds the version that the command needs, and the members' versions if the state does not have them yet.
   *
   * @throws Error if a member would misread the command: its proposer has to ask {@link olderThan} first.
   */
  stamp(command: Command): Command {
    const stamped = this.areRecorded ? command : { ...command, memberVersions: this.#current() };
    const logVersion = versionOfCommand(command);
    if (logVersion === FIRST_LOG_VERSION) return stamped;
    const [older] = this.olderThan(logVersion);
    if (older !== undefined) throw new Error(`${command.kind}: ${older} does not understand log version ${logVersion}`);
    return { ...stamped, logVersion };
  }

  #current(): MemberVersion[] {
    return this.#group.statedVersions?.().map(([member, stated]) => [member, stated ?? this.#recorded(member)]) ?? [];
  }

  #recorded(member: NodeId): number {
    return this.#state.memberVersions.get(member) ?? FIRST_LOG_VERSION;
  }
}

/** What waits for members of an older release, and the way out. */
export function describeOlderMembers(nodes: readonly NodeId[], what = 'any repair past a bad sector'): string {
  return (
    `${what} waits for the upgrade of ${nodes.join(', ')}; ` +
    "if a member's disk is lost, start the new release on an empty one"
  );
}
