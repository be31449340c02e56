import type { NodeId } from '../../../host.ts';
import { type RaftMembership, sortedNodes } from './entry.ts';
import { EntryLog, type LogStart } from './entry-log.ts';
import { needsSync, type RaftBody, type RaftMessage, type RaftMessageOf } from './messages.ts';
import type { Draw, RaftSettings } from './settings.ts';

export type RoleName = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The behaviour of a role, with the state that only this role needs. Each change of role makes a new one. */
export interface RaftRole {
  readonly name: RoleName;
  /** Called once, when the member has taken the role. */
  start(): void;
  onTick(): void;
  /** Gets messages of the current term, and those exempt from the term check. */
  onMessage(message: RaftMessage): void;
}

/** The state machine's state as of the last entry that was reported as applied. */
export interface SnapshotSource {
  records(): readonly string[];
}

/** A read that may be answered once `index` is applied. */
export interface ReadableAt {
  readonly read: number;
  readonly index: number;
}

/**
 * A member's initial state, recovered or bootstrapped. The members are those as of the snapshot; the entries after it
 * change them again when they are applied.
 */
export interface MemberStart extends LogStart, RaftMembership {
  readonly currentTerm: number;
  readonly vote: NodeId | undefined;
}

export interface Roles {
  follower(member: Member): RaftRole;
  candidate(member: Member, election: Election): RaftRole;
  leader(member: Member): RaftRole;
}

/** `pre-vote` does not raise the term; `transfer` was requested by the leader. */
export type Election = 'pre-vote' | 'vote' | 'transfer';

/**
 * State shared by all roles: identity, term, vote, log and outbox, and the rules about terms that apply in every role
 * (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, figure 2).
 */
export class Member {
  readonly id: NodeId;
  readonly settings: RaftSettings;
  readonly log: EntryLog;
  readonly snapshots: SnapshotSource;
  readonly #draw: Draw;
  readonly #roles: Roles;
  term: number;
  vote: NodeId | undefined;
  leader: NodeId | undefined;
  voters: readonly NodeId[];
  learners: readonly NodeId[];
  role: RaftRole;
  /** Ticks since the last message of the leader; on a leader, since it last checked for its quorum. */
  elapsedTicks = 0;
  /** Randomized between `electionTicks` and twice that. */
  #electionTimeoutTicks = 0;
  /**
   * Outgoing messages, in order. Votes and acknowledgements, even to itself, queue separately until they are durable.
   */
  outbox: RaftMessage[] = [];
  afterSync: RaftMessage[] = [];
  readable: ReadableAt[] = [];

  constructor(
    id: NodeId,
    settings: RaftSettings,
    draw: Draw,
    snapshots: SnapshotSource,
    start: MemberStart,
    roles: Roles,
  ) {
    this.id = id;
    this.settings = settings;
    this.snapshots = snapshots;
    this.#draw = draw;
    this.#roles = roles;
    this.log = new EntryLog(start);
    this.term = start.currentTerm;
    this.vote = start.vote;
    this.voters = sortedNodes(start.voters);
    this.learners = sortedNodes(start.learners);
    this.role = roles.follower(this);
    this.#randomizeElectionTimeout();
  }

  get isVoter(): boolean {
    return this.voters.includes(this.id);
  }

  /** Whether this member is in the group, as of the last applied entry. */
  get belongs(): boolean {
    return this.isVoter || this.learners.includes(this.id);
  }

  takeMembership({ voters, learners }: RaftMembership): void {
    this.voters = voters;
    this.learners = learners;
  }

  get electionTimedOut(): boolean {
    return this.elapsedTicks >= this.#electionTimeoutTicks;
  }

  send(to: NodeId, body: RaftBody, term = this.term): void {
    // The body is spread last: adding fields after a spread is ten times slower.
    const message: RaftMessage = { from: this.id, to, term, ...body };
    (needsSync(body) ? this.afterSync : this.outbox).push(message);
  }

  receive(message: RaftMessage): void {
    if (message.term > this.term && !this.#onNewerTerm(message)) return;
    if (message.term < this.term) this.#onOlderTerm(message);
    else if (message.kind === 'raft.vote') this.#answerCandidate(message);
    else this.role.onMessage(message);
  }

  becomeFollower(term: number, leader: NodeId | undefined): void {
    this.#enterTerm(term);
    this.leader = leader;
    this.#take(this.#roles.follower(this));
  }

  becomeLeader(): void {
    this.#enterTerm(this.term);
    this.leader = this.id;
    this.#take(this.#roles.leader(this));
  }

  /** One tick without a leader: when the election times out, a voter stands for election. */
  waitForLeader(): void {
    this.elapsedTicks += 1;
    if (!this.isVoter || !this.electionTimedOut) return;
    this.elapsedTicks = 0;
    this.campaign(this.settings.preVote ? 'pre-vote' : 'vote');
  }

  /** Starts an election, if this member may win one. */
  campaign(election: Election): void {
    if (!this.isVoter || this.log.pendingSnapshot !== undefined || this.#membershipChanges()) return;
    if (election === 'pre-vote') {
      this.leader = undefined;
    } else {
      this.#enterTerm(this.term + 1);
      this.vote = this.id;
    }
    this.#take(this.#roles.candidate(this, election));
  }

  #take(role: RaftRole): void {
    this.role = role;
    role.start();
  }

  /** Handles a message of a later term. False if it must be ignored. */
  #onNewerTerm(message: RaftMessage): boolean {
    switch (message.kind) {
      case 'raft.vote':
        if (!message.transfer && this.#hasActiveLeader()) return false;
        if (!message.pre) this.becomeFollower(message.term, undefined);
        return true;
      case 'raft.vote-reply':
        // A pre-vote is granted for a term that no member has entered yet.
        if (!message.pre || !message.granted) this.becomeFollower(message.term, undefined);
        return true;
      case 'raft.append':
      case 'raft.heartbeat':
      case 'raft.snapshot':
        this.becomeFollower(message.term, message.from);
        return true;
      default:
        this.becomeFollower(message.term, undefined);
        return true;
    }
  }

  /** Handles a message of an earlier term: replies with the current term if the sender would otherwise be stuck. */
  #onOlderTerm(message: RaftMessage): void {
    const { preVote, checkQuorum } = this.settings;
    if (message.kind === 'raft.heartbeat' || message.kind === 'raft.append') {
      // This member may have raised its term without winning, and now ignores the others' leader.
      if (preVote || checkQuorum) this.send(message.from, { kind: 'raft.append-accepted', index: 0 });
    } else if (message.kind === 'raft.vote' && message.pre) {
      this.send(message.from, { kind: 'raft.vote-reply', pre: true, granted: false });
    }
  }

  #answerCandidate(message: RaftMessageOf<'raft.vote'>): void {
    const { from, pre, term } = message;
    const free =
      this.vote === from || (this.vote === undefined && this.leader === undefined) || (pre && term > this.term);
    if (free && this.log.isUpToDate(message.lastIndex, message.lastTerm)) {
      if (!pre) {
        this.elapsedTicks = 0;
        this.vote = from;
      }
      this.send(from, { kind: 'raft.vote-reply', pre, granted: true }, term);
    } else {
      this.send(from, { kind: 'raft.vote-reply', pre, granted: false });
    }
  }

  #hasActiveLeader(): boolean {
    const { checkQuorum, electionTicks } = this.settings;
    return checkQuorum && this.leader !== undefined && this.elapsedTicks < electionTicks;
  }

  /** Until a committed change of membership is applied here, it is not known whose votes count. */
  #membershipChanges(): boolean {
    return this.log.applicable().some((entry) => entry.payload.kind === 'membership');
  }

  #enterTerm(term: number): void {
    if (term !== this.term) {
      this.term = term;
      this.vote = undefined;
    }
    this.leader = undefined;
    this.elapsedTicks = 0;
    this.#randomizeElectionTimeout();
  }

  #randomizeElectionTimeout(): void {
    const { electionTicks } = this.settings;
    this.#electionTimeoutTicks = electionTicks + this.#draw.below(electionTicks);
  }
}
