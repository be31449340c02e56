import type { NodeId } from '../../host.ts';
import { changedMembership, type RaftMembership } from './core/entry.ts';
import { majority } from './core/quorum.ts';
import { addressOf } from './identity.ts';
import { raftFiles } from './log-files.ts';
import { FrameWriter } from './log-frame.ts';
import { type Bootstrap, encodeSnapshot, writeBootstrap, writeState } from './raft-files.ts';
import type { Recovered } from './raft-recovery.ts';
import type { StateMachine } from './replicated-log.ts';

/** The lost members may have been ahead. Beyond these gaps nothing is used twice, and one that turns up must follow. */
const INDEX_GAP = 1_000_000_000;
const TERM_GAP = 1_000;

/** The log of one member, from which a group that has lost its majority goes on. */
export class Survivor<Command> {
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly #bootstrap: Bootstrap;
  readonly #machine: StateMachine<Command, unknown>;
  readonly #term: number;
  #members: RaftMembership;
  /** The voters at the survivor's commit index, which it would ask for votes. */
  #voters: readonly NodeId[];

  /** Applies every entry: those that this member does not know as committed may have been acknowledged too. */
  constructor(
    bootstrap: Bootstrap,
    { snapshot, entries, hardState }: Recovered,
    machine: StateMachine<Command, unknown>,
  ) {
    const last = entries.at(-1) ?? snapshot;
    this.lastIndex = last?.index ?? 0;
    this.lastTerm = last?.term ?? 0;
    this.#bootstrap = bootstrap;
    this.#machine = machine;
    this.#term = hardState.term;
    this.#members = snapshot ?? { voters: bootstrap.initialMembers, learners: [] };
    this.#voters = this.#members.voters;
    if (snapshot !== undefined) machine.restore(snapshot.records);
    for (const { index, payload } of entries) {
      if (payload.kind === 'command') machine.apply(index, JSON.parse(payload.text));
      else if (payload.kind === 'membership') this.#members = changedMembership(this.#members, payload.change);
      if (index <= hardState.commit) this.#voters = this.#members.voters;
    }
  }

  get node(): NodeId {
    return addressOf(this.#bootstrap.member);
  }

  /** Negative if its log is newer. */
  compare(other: Survivor<Command>): number {
    return other.lastTerm - this.lastTerm || other.lastIndex - this.lastIndex;
  }

  /** Whether these members, itself among them, can elect it as they are. */
  canLead(all: readonly Survivor<Command>[]): boolean {
    const votes = all.filter((each) => this.#voters.includes(each.#bootstrap.member) && this.compare(each) <= 0);
    return votes.includes(this) && votes.length >= majority(this.#voters.length);
  }

  /**
   * The files that make it the only voter, after one more command. The others are learners, so they join as after any
   * lost disk.
   */
  filesAfter(command: Command): ReadonlyMap<string, Uint8Array> {
    const index = this.lastIndex + INDEX_GAP;
    const term = this.#term + TERM_GAP;
    const { voters, learners } = this.#members;
    const others = [...voters, ...learners].filter((member) => addressOf(member) !== this.node).sort();
    this.#machine.apply(index, command);
    const records = [...this.#machine.snapshot()];
    const frames = new FrameWriter();
    writeBootstrap(frames, this.#bootstrap);
    writeState(frames, { term, vote: undefined, commit: index });
    return new Map([
      [
        raftFiles.snapshot(index),
        encodeSnapshot({ index, term, voters: [this.#bootstrap.member], learners: others, records }),
      ],
      [raftFiles.log(index), frames.take()],
    ]);
  }
}
