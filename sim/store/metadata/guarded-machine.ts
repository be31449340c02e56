import type { StateMachine } from '../raft/replicated-log.ts';
import type { MetadataMachine } from './state/apply.ts';
import { type Command, type CommandResult, refused } from './state/commands.ts';

/** Gets the text of a stored configuration. @returns why the member must not go on with its settings, if so. */
export type ConfigCheck = (text: string) => string | undefined;

/**
 * Stops a member whose settings are not those with which its log was written. It would refuse the first map and every
 * commit, come up empty, and as a leader delete all data.
 */
export class GuardedMachine implements StateMachine<Command, CommandResult> {
  readonly logVersion: number;
  readonly #machine: MetadataMachine;
  readonly #stop: (why: string) => void;
  #checkConfig: ConfigCheck | undefined;
  #whyStopped: string | undefined;

  /**
   * @param stop - Called at most once. No later command is applied.
   * @param checkConfig - Called with the first configuration in the log or a snapshot, which precedes the first map.
   */
  constructor(machine: MetadataMachine, stop: (why: string) => void, checkConfig?: ConfigCheck) {
    this.logVersion = machine.logVersion;
    this.#machine = machine;
    this.#stop = stop;
    this.#checkConfig = checkConfig;
  }

  apply(revision: number, command: Command): CommandResult {
    if (command.kind === 'map.create' && !this.#machine.state.created) this.#checkFirstMap(command.owners);
    if (this.#whyStopped !== undefined) return refused(this.#whyStopped);
    const result = this.#machine.apply(revision, command);
    this.#checkFirstConfig();
    return result;
  }

  snapshot(): Iterable<string> {
    return this.#machine.snapshot();
  }

  restore(records: Iterable<string>): void {
    this.#machine.restore(this.#untilStopped(records));
    const { created, partitions, map } = this.#machine.state;
    if (!created) return;
    const owners = partitions.map(({ replicas }) => replicas).filter(({ length }) => length > 0);
    // A snapshot from after a change has its own number of copies.
    if (map.quorums === undefined) this.#checkFirstMap(owners);
    else this.#checkPartitions(owners.length);
  }

  onlyAdds(command: Command): boolean {
    return this.#machine.onlyAdds(command);
  }

  *#untilStopped(records: Iterable<string>): Generator<string> {
    for (const record of records) {
      if (this.#whyStopped !== undefined) return;
      yield record;
      this.#checkFirstConfig();
    }
  }

  #checkFirstConfig(): void {
    const check = this.#checkConfig;
    const { version, text } = this.#machine.state.config;
    if (check === undefined || version === 0) return;
    this.#checkConfig = undefined;
    const why = check(text);
    if (why !== undefined) this.#halt(why);
  }

  #checkFirstMap(owners: readonly (readonly string[])[]): void {
    this.#checkPartitions(owners.length);
    const { replication } = this.#machine.state.options;
    if (owners.every(({ length }) => length !== replication))
      this.#halt(describeMisfit('replication', replication, owners[0]?.length ?? 0));
  }

  #checkPartitions(count: number): void {
    const { partitions } = this.#machine.state.options;
    if (count !== partitions) this.#halt(describeMisfit('partitions', partitions, count));
  }

  #halt(why: string): void {
    if (this.#whyStopped !== undefined) return;
    this.#whyStopped = why;
    this.#stop(why);
  }
}

function describeMisfit(setting: string, found: number, accepted: number): string {
  return (
    `metadata: ${setting}: found ${found}, accepted: ${accepted}, with which the log's first map was made; ` +
    'this member would come up empty, so start it with that value and keep its folder'
  );
}
