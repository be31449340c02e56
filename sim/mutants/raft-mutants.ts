import { LOSS, type Mutant } from './mutant.ts';

/** Defects of the replicated log. */
export const RAFT_MUTANTS: readonly Mutant[] = [
  {
    id: 'raft-minority-commits',
    description: 'an entry counts as committed as soon as one member has it',
    edits: [
      {
        file: 'sim/store/raft/core/quorum.ts',
        find: 'return ascending[voters.length - majority(voters.length)] ?? 0;',
        replace: 'return ascending[voters.length - 1] ?? 0;',
      },
    ],
    expects: [...LOSS, 'I4', 'I5', 'I7', 'exception'],
    because: 'the next leader may lack an acknowledged entry and overwrite it',
    focus: 'elections',
  },
  {
    id: 'raft-recovery-cuts-log',
    description: 'recovery ends the log at an entry that it reads a second time',
    edits: [
      {
        file: 'sim/store/raft/raft-recovery.ts',
        find: 'if (this.#entries[place]?.term === entry.term) return true;',
        replace: '',
      },
    ],
    expects: [...LOSS, 'I4', 'I5', 'I7', 'exception'],
    because: 'a new log file that was written in part hides acknowledged entries of the file before it',
    focus: 'torn-snapshots',
  },
  {
    id: 'single-log-ignores-failed-sync',
    description: 'the log of a single member ignores a failed sync while its disk is full',
    edits: [
      {
        file: 'sim/store/raft/single-node-log.ts',
        find: "this.#appendFailed && error === 'not-found'",
        replace: 'this.#appendFailed',
      },
    ],
    expects: [...LOSS, 'I4', 'I6', 'I7'],
    because: 'later entries of that file are acknowledged and never become durable',
    focus: 'full-and-failing',
  },
  {
    id: 'raft-leads-alone',
    description:
      'a leader needs no quorum: it commits, answers and stays leader while it is cut off, like a primary with asynchronous replicas',
    edits: [
      { file: 'sim/store/raft/core/settings.ts', find: 'checkQuorum: true,', replace: 'checkQuorum: false,' },
      {
        file: 'sim/store/raft/core/quorum.ts',
        find: 'return ascending[voters.length - majority(voters.length)] ?? 0;',
        replace: 'return ascending[voters.length - 1] ?? 0;',
      },
      {
        file: 'sim/store/raft/core/read-rounds.ts',
        find: "if (confirmed !== 'won') break;",
        replace: "if (confirmed === 'lost') break;",
      },
      {
        file: 'sim/store/raft/core/entry-log.ts',
        find: 'if (first.index <= this.#committed) throw',
        replace: 'this.#committed = Math.min(this.#committed, first.index - 1);\n      if (first.index < 1) throw',
      },
      {
        file: 'sim/store/raft/core/follower.ts',
        find: 'prevIndex < log.committed ? log.committed : log.merge(',
        replace: 'log.merge(',
      },
    ],
    expects: [...LOSS, 'I4', 'I5', 'I6', 'I7', 'exception'],
    because: 'the next leader gives the same generations to other writes, and the old leader’s writes are lost',
    focus: 'elections',
  },
  {
    id: 'raft-acknowledges-before-sync',
    description: 'a member acknowledges entries and votes that are not on its disk yet',
    edits: [
      {
        file: 'sim/store/raft/running-member.ts',
        find: 'if (hardState === undefined) for (const message of messages) if (mayPrecedeSync(message)) this.#send(message);',
        replace: 'for (const message of messages) this.#send(message);',
      },
    ],
    expects: [...LOSS, 'I4', 'I5', 'I7', 'exception'],
    because: 'a power cut loses entries and votes that others count on',
    focus: 'power-cuts',
  },
  {
    id: 'raft-unconfirmed-reads',
    description: 'a leader answers reads without asking whether it still leads',
    edits: [
      {
        file: 'sim/store/raft/core/read-rounds.ts',
        find: "if (confirmed !== 'won') break;",
        replace: "if (confirmed === 'lost') break;",
      },
    ],
    expects: ['I2', 'I2-linearizable', 'I3'],
    because: 'a deposed leader that has not noticed serves stale reads',
    focus: 'elections',
  },
  {
    id: 'raft-follower-reads-at-once',
    description: 'members answer reads from their own state, without asking the leader how far it must be (ReadIndex)',
    edits: [
      {
        file: 'sim/store/metadata/lookup-handler.ts',
        find: 'if (withinMs !== undefined && this.#log.isFreshWithin(withinMs))',
        replace: 'if (withinMs === undefined || this.#log.isFreshWithin(withinMs))',
      },
    ],
    expects: ['I2', 'I2-linearizable', 'I3', 'I14', 'I16'],
    because: 'a follower is a moment behind, or far behind when it was cut off',
    focus: 'elections',
  },
  {
    id: 'raft-votes-twice',
    description: 'a member votes for every candidate, even twice in a term',
    edits: [
      {
        file: 'sim/store/raft/core/member.ts',
        find: 'this.vote === from || (this.vote === undefined && this.leader === undefined) || (pre && term > this.term);',
        replace: 'this.vote !== undefined || pre || term > 0;',
      },
    ],
    expects: [...LOSS, 'I4', 'I5', 'exception'],
    because: 'two members lead one term',
    focus: 'elections',
  },
  {
    id: 'raft-elects-the-stale',
    description: 'a candidate whose log lacks committed entries is voted for',
    edits: [
      {
        file: 'sim/store/raft/core/member.ts',
        find: 'if (free && this.log.isUpToDate(message.lastIndex, message.lastTerm)) {',
        replace: 'if (free) {',
      },
    ],
    expects: [...LOSS, 'I4', 'I5', 'exception'],
    because: 'it leads without what was committed',
    focus: 'elections',
  },
  {
    id: 'raft-drops-pre-vote',
    description: 'a member that was cut off keeps raising its term, and deposes the leader when it returns',
    edits: [
      {
        file: 'sim/store/raft/core/member.ts',
        find: "this.campaign(this.settings.preVote ? 'pre-vote' : 'vote');",
        replace: "this.campaign('vote');",
      },
    ],
    expects: ['I5-disruption'],
    because: 'answers stay correct, but leadership is disrupted, which PreVote prevents',
    focus: 'elections',
  },
  {
    id: 'raft-founds-without-asking',
    description:
      'an initial member with an empty disk bootstraps the group at its first start, even if the group exists',
    edits: [
      {
        file: 'sim/store/raft/joining-member.ts',
        find: "this.#state = 'discovering';\n    this.onTimer();",
        replace: 'this.#onNoGroup();',
      },
    ],
    expects: [...LOSS, 'I4', 'I5', 'exception'],
    because: 'the machine before it may have voted and acknowledged under the same name',
    focus: 'new-machines',
  },
  {
    id: 'raft-founds-at-every-start',
    description: 'an initial member discards its disk at every start, and bootstraps the group again',
    edits: [
      {
        file: 'sim/store/raft/raft-log.ts',
        find: 'if (found.bootstrap !== undefined) this.#resume(found.bootstrap, found);',
        replace:
          'if (found.bootstrap !== undefined) {\n      this.#formerFiles = found.files;\n      this.#beginAs(id);\n    }',
      },
    ],
    expects: [...LOSS, 'I4', 'I5', 'exception'],
    because: 'it forgets its votes and acknowledged entries',
    focus: 'snapshots',
  },
  {
    id: 'raft-heeds-every-candidate',
    description:
      'a member that misses the leader starts an election at once, and members with a healthy leader follow it: Raft as first published',
    edits: [
      { file: 'sim/store/raft/core/settings.ts', find: 'preVote: true,', replace: 'preVote: false,' },
      {
        file: 'sim/store/raft/core/member.ts',
        find: 'return checkQuorum && this.leader !== undefined && this.elapsedTicks < electionTicks;',
        replace: 'return checkQuorum && this.elapsedTicks < 0 * electionTicks;',
      },
    ],
    expects: ['I5-disruption'],
    because: 'one broken link is enough to depose leaders over and over, though a majority is connected',
    focus: 'elections',
  },
  {
    id: 'raft-two-changes-at-a-time',
    description: 'the members of the group are changed once more before the last change is committed',
    edits: [
      {
        file: 'sim/store/raft/core/leader.ts',
        find: "if (this.#lastMembership > log.applied) return 'membership-changing';",
        replace: '',
      },
    ],
    expects: [...LOSS, 'I4', 'I5', 'exception'],
    because: 'majorities of the old and of the new group need not share a member',
    focus: 'lost-members',
  },
];
