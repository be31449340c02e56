import type { Exchange, Host, Message, NodeId, TimerHandler } from '../../host.ts';
import { Applier } from './applier.ts';
import type { RaftMembership } from './core/entry.ts';
import type { SnapshotSource } from './core/member.ts';
import { isJoinRequest, isRaftMessage, isSnapshotPart, type JoinReply, type JoinRequest } from './core/messages.ts';
import { checkRaftSettings } from './core/settings.ts';
import { addressOf } from './identity.ts';
import { JoiningMember } from './joining-member.ts';
import { MessageCheck } from './message-check.ts';
import { PendingReads } from './pending.ts';
import type { Bootstrap } from './raft-files.ts';
import type { RaftLogConfig } from './raft-log-config.ts';
import { type LogFileAt, RaftRecovery, type Recovered, type RecoveryHandler } from './raft-recovery.ts';
import {
  FIRST_LOG_VERSION,
  type LogObserver,
  type ProposalHandler,
  type ReadHandler,
  type ReplicatedLog,
  type StatedVersion,
  type StateMachine,
} from './replicated-log.ts';
import { RunningMember } from './running-member.ts';

const tagFailures = 1;
/** Reads of two incarnations never share a number, so that a late answer to one is not mistaken for the other's. */
const readsPerIncarnation = 4_294_967_296;

/**
 * A replicated log by Raft, on a host. The core's messages go over the network and its log to the disk with checksums.
 * Every vote and acknowledgement is sent only when it is durable. Revisions are indices of the log, so not every number
 * is a command's. A new leader counts as leading once it has applied everything from before its term.
 *
 * The state machine's `restore` must replace any existing state, since a member that lags too far gets a snapshot. A
 * node that was started before and finds its disk empty or damaged joins again as a new member (see
 * `membership-manager.ts`).
 */
export class RaftLog<Command, Result>
  implements ReplicatedLog<Command, Result>, TimerHandler, SnapshotSource, RecoveryHandler
{
  readonly #host: Host;
  readonly #machine: StateMachine<Command, Result>;
  readonly #observer: LogObserver<Command, Result>;
  readonly #config: RaftLogConfig;
  readonly #applier: Applier<Command, Result>;
  readonly #check: MessageCheck;
  readonly #reads = new PendingReads();
  #running: RunningMember<Command, Result> | undefined;
  #joiningMember: JoiningMember | undefined;
  /** Files of the former member. They are deleted when the group has admitted the new one. */
  #formerFiles: readonly LogFileAt[] = [];
  #lastRead = 0;

  /** @throws RangeError naming the setting, what was found and what is accepted. */
  constructor(
    host: Host,
    machine: StateMachine<Command, Result>,
    observer: LogObserver<Command, Result>,
    config: RaftLogConfig,
  ) {
    checkRaftSettings(config);
    this.#host = host;
    this.#machine = machine;
    this.#observer = observer;
    this.#config = config;
    this.#check = new MessageCheck(host);
    this.#applier = new Applier(host, machine, observer);
    this.#lastRead = host.incarnation * readsPerIncarnation;
  }

  /** Recovers the log, then joins the group. Earlier messages are dropped. */
  start(): void {
    new RaftRecovery(this.#host, this).start();
  }

  get isLeader(): boolean {
    return this.#running?.leads === true;
  }

  get term(): number {
    return this.#running?.core.leadership.term ?? 0;
  }

  get leader(): NodeId | undefined {
    const leader = this.#running?.core.leadership.leader;
    return leader === undefined ? undefined : addressOf(leader);
  }

  get revision(): number {
    return this.#applier.revision;
  }

  /** The members of the group, as of the last entry applied here. */
  get membership(): RaftMembership {
    return this.#running?.core.membership ?? { voters: this.#config.initialMembers, learners: [] };
  }

  statedVersions(): readonly StatedVersion[] {
    return this.#running?.statedVersions() ?? [];
  }

  propose(command: Command, handler: ProposalHandler<Result>, tag: number): void {
    const running = this.#running;
    const { proposals } = this.#applier;
    if (running?.leads !== true) {
      this.#failLater(handler, tag, 'not-leader');
      return;
    }
    const taken = running.core.propose({ kind: 'command', text: JSON.stringify(command) });
    if (typeof taken === 'number') proposals.add(taken, handler, tag);
    else this.#failLater(handler, tag, taken === 'not-leader' ? 'not-leader' : 'unavailable');
    running.pump();
  }

  read(handler: ReadHandler, tag: number): void {
    const running = this.#running;
    this.#lastRead += 1;
    if (running === undefined || running.stalled) {
      handler.onReadFailed(tag, 'unavailable');
    } else if (running.core.read(this.#lastRead)) {
      const untilTick = running.tick + this.#config.electionTicks;
      this.#reads.add(this.#lastRead, handler, tag, untilTick, this.#host.clock.nowMs());
      running.pump();
    } else {
      handler.onReadFailed(tag, 'not-leader');
    }
  }

  isFreshWithin(ms: number): boolean {
    return this.#host.clock.nowMs() - this.#reads.freshMs <= ms;
  }

  /**
   * Adds a node to the group, or removes one. The handler is called when the change is committed. An added node must
   * have asked to join; it votes as soon as it has caught up.
   *
   * @returns Why it is refused; the handler is not called then.
   */
  changeMember(
    change: 'add' | 'remove',
    node: NodeId,
    handler: ProposalHandler<undefined>,
    tag: number,
  ): string | undefined {
    const running = this.#running;
    if (running?.leads !== true) return 'this member does not lead';
    const planned = running.membershipManager.plan(change, node, running.tick);
    if (typeof planned === 'string') return planned;
    const taken = running.core.propose({ kind: 'membership', change: planned });
    if (typeof taken !== 'number')
      return taken === 'transferring' ? 'leadership is being handed over' : 'another change is under way';
    this.#applier.changes.add(taken, handler, tag);
    running.pump();
    return undefined;
  }

  /**
   * Hands leadership to the voter on another node as soon as it has the whole log; given up after an election timeout.
   *
   * @returns Why it is refused.
   */
  handOver(node: NodeId): string | undefined {
    const running = this.#running;
    if (running?.leads !== true) return 'this member does not lead';
    const { voters } = running.core.membership;
    const transferee = voters.find((voter) => addressOf(voter) === node);
    if (transferee === undefined) return `to: found ${node}, accepted: ${voters.map(addressOf).join(', ')}`;
    running.core.transfer(transferee);
    running.pump();
    return undefined;
  }

  /** Handles a one-way message. False if it is not a Raft message. */
  receive(message: Message): boolean {
    if (!isRaftMessage(message)) return false;
    if (!this.#check.isValidMessage(message)) return true;
    if (this.#joiningMember?.isAddressedBy(message) === true) this.#beginAs(this.#joiningMember.member);
    this.#running?.receive(message);
    return true;
  }

  /** Handles a call. False if it is not a Raft call. */
  receiveCall(request: Message, exchange: Exchange): boolean {
    if (isJoinRequest(request)) {
      exchange.reply(this.#answerJoin(request));
      return true;
    }
    if (!isSnapshotPart(request)) return false;
    if (this.#running === undefined || !this.#check.isValidPart(request)) exchange.reply({ kind: 'raft.part-taken' });
    else this.#running.receivePart(request, exchange);
    return true;
  }

  records(): readonly string[] {
    return [...this.#machine.snapshot()];
  }

  onTimer(): void {
    this.#applier.reportFailures();
  }

  onRecovered(found: Recovered): void {
    const { id, incarnation } = this.#host;
    const { initialMembers } = this.#config;
    if (found.bootstrap !== undefined) this.#resume(found.bootstrap, found);
    else if (initialMembers.length > 1)
      this.#ask(initialMembers.includes(id) && incarnation === 1 ? undefined : 'its disk is empty');
    else if (incarnation === 1) this.#beginAs(id);
    else this.#host.abort('raft log: the only member has lost its disk');
  }

  onDamaged(why: string, files: readonly LogFileAt[]): void {
    if (this.#config.initialMembers.length === 1) {
      this.#host.abort(`raft log: ${why}`);
      return;
    }
    this.#formerFiles = files;
    this.#ask(why);
  }

  /** Refuses a disk of another node or group. */
  #resume(bootstrap: Bootstrap, found: Recovered): void {
    const { id } = this.#host;
    const configured = [...this.#config.initialMembers].sort().join(', ');
    const recorded = [...bootstrap.initialMembers].sort().join(', ');
    if (recorded !== configured)
      this.#host.abort(
        `metadata: members: found ${configured}, accepted: ${recorded}, which bootstrapped the group on this disk`,
      );
    else if (addressOf(bootstrap.member) !== id)
      this.#host.abort(`metadata: id: found ${id}, accepted: ${addressOf(bootstrap.member)}, whose disk this is`);
    else this.#run(bootstrap, found);
  }

  #run(bootstrap: Bootstrap, found: Recovered): void {
    const running = new RunningMember(
      {
        host: this.#host,
        config: this.#config,
        observer: this.#observer,
        applier: this.#applier,
        reads: this.#reads,
        snapshots: this,
        logVersion: this.#machine.logVersion ?? FIRST_LOG_VERSION,
      },
      bootstrap,
      found,
    );
    this.#running = running;
    running.start();
  }

  /**
   * @param lost - Why it cannot continue as the former member; undefined if it may never have been one.
   */
  #ask(lost: string | undefined): void {
    const joiningMember = new JoiningMember(this.#host, this.#config, () => this.#beginAs(this.#host.id));
    this.#joiningMember = joiningMember;
    if (lost === undefined) joiningMember.bootstrapOrJoin();
    else joiningMember.join(lost);
  }

  /** Answers a join request. The answer of a member that is still recovering does not count. */
  #answerJoin({ member, applies }: JoinRequest): Message {
    const running = this.#running;
    if (running === undefined && this.#joiningMember === undefined) return { kind: 'raft.unready' };
    if (running !== undefined && applies) running.membershipManager.onJoinRequest(member, running.tick);
    const begun = running === undefined ? this.#formerFiles.length > 0 : running.core.leadership.term > 0;
    const reply: JoinReply = {
      kind: 'raft.join-reply',
      begun,
      before: running?.membershipManager.memberAt(addressOf(member)),
    };
    return reply;
  }

  /** Starts under the new name; no member relies on the lost state any more. */
  #beginAs(member: NodeId): void {
    this.#joiningMember?.stop();
    this.#joiningMember = undefined;
    for (const { name } of this.#formerFiles) this.#host.disk.remove(name, ignoreResult, 0);
    this.#formerFiles = [];
    this.#run({ member, initialMembers: this.#config.initialMembers }, nothing);
  }

  /** A proposer's handler is never called before `propose` returns. */
  #failLater(handler: ProposalHandler<Result>, tag: number, failure: 'not-leader' | 'unavailable'): void {
    const pending = this.#applier.proposals;
    if (!pending.hasFailures) this.#host.timers.after(0, this, tagFailures);
    pending.fail(handler, tag, failure);
  }
}

const ignoreResult = { onDisk: () => {} };

const nothing: Recovered = {
  bootstrap: undefined,
  snapshot: undefined,
  hardState: { term: 0, vote: undefined, commit: 0 },
  entries: [],
  checksums: new Map(),
  fileIndex: 0,
  isPartial: false,
  lengthBytes: 0,
  snapshotBytes: 0,
  files: [],
};
