import assert from 'node:assert/strict';
import { describe, expect, it } from 'vitest';
import { type CrashSubject, type Steps, searchCrashPoints } from '../datanode/testdata/crash-points.ts';
import { Applier } from './applier.ts';
import { isRaftMessage, type RaftBody } from './core/messages.ts';
import { decodeFrame } from './log-frame.ts';
import { PendingReads } from './pending.ts';
import { defaultRaftLogConfig } from './raft-log-config.ts';
import { RaftRecovery, type Recovered } from './raft-recovery.ts';
import { RunningMember } from './running-member.ts';
import { SingleNodeLog } from './single-node-log.ts';

function recordEnds(bytes: Uint8Array): number[] {
  const ends = [];
  for (let read = decodeFrame(bytes, 0); read.kind === 'frame'; read = decodeFrame(bytes, read.endBytes))
    ends.push(read.endBytes);
  return ends;
}

/** The state is the list of all commands. */
class Machine {
  applied: number[] = [];
  apply = (_revision: number, command: number) => void this.applied.push(command);
  snapshot = () => [JSON.stringify(this.applied)];
  restore([text]: Iterable<string>) {
    this.applied = JSON.parse(text ?? '');
  }
}

const observer = { onLeadership() {}, onCommitted() {} };
const membership = { voters: ['m-1', 'm-2', 'm-3'], learners: [] };

/** The leaders' side of the protocol. The command of an entry is its term. */
const leaders = {
  term: 0,
  log: [] as number[],
  /** For each committed entry, the term in which it was committed. */
  committedIn: [] as number[],
  /** What the follower has answered. */
  accepted: 0,
  answeredTerm: 0,
  votedTerm: 0,
  answers: 0,
};

const follower: CrashSubject<RunningMember<number, void>, typeof leaders> = {
  promised: leaders,
  recordEnds,

  *recover(host, promised) {
    let found = undefined as Recovered | undefined;
    new RaftRecovery(host, { onRecovered: (each) => (found = each), onDamaged: (why) => assert.fail(why) }).start();
    yield () => found !== undefined;
    assert(found);
    const { log, accepted, answeredTerm, votedTerm, committedIn } = promised;
    const { snapshot, entries, hardState } = found;
    const held = [...JSON.parse(snapshot?.records[0] ?? '[]'), ...entries.map(({ term }) => term)];
    const commit = Math.max(hardState.commit, snapshot?.index ?? 0);
    assert.deepEqual(held.slice(0, accepted), log.slice(0, accepted), 'an acknowledged entry is lost');
    assert.deepEqual(held.slice(0, commit), log.slice(0, commit), 'an overwritten entry counts as committed');
    assert(hardState.term >= answeredTerm, 'a term is lost');
    assert(hardState.term >= (committedIn[commit - 1] ?? 0), 'a deposed leader would get acknowledgements');
    if (votedTerm > 0 && hardState.term === votedTerm) assert.equal(hardState.vote, 'm-2', 'a vote is lost');

    host.onSend = (message) => {
      assert(isRaftMessage(message));
      if (message.kind === 'raft.append-accepted') promised.accepted = message.index;
      else if (message.kind === 'raft.vote-reply' && message.granted) promised.votedTerm = message.term;
      else assert.fail(`the follower sent ${JSON.stringify(message)}`);
      promised.answeredTerm = message.term;
      promised.answers++;
    };
    const machine = new Machine();
    const initialMembers = membership.voters;
    const config = { ...defaultRaftLogConfig, initialMembers, snapshotBytes: 300 };
    const applier = new Applier<number, void>(host, machine, observer);
    const snapshots = { records: machine.snapshot };
    const parts = { host, config, observer, applier, reads: new PendingReads(), snapshots, logVersion: 1 };
    const member = new RunningMember(parts, { member: 'm-1', initialMembers }, found);
    member.start();
    return member;
  },

  *work(member, leader) {
    const { log, committedIn } = leader;
    function* ask(body: RaftBody): Steps {
      const { answers, term } = leader;
      member.receive({ ...body, from: 'm-2', to: 'm-1', term });
      yield () => leader.answers > answers;
    }
    function grow(count: number, uncommitted: number): void {
      log.push(...Array(count).fill(leader.term));
      while (committedIn.length < log.length - uncommitted) committedIn.push(leader.term);
    }
    function* append(count: number, uncommitted: number): Steps {
      grow(count, uncommitted);
      while (leader.accepted < log.length) {
        const prevIndex = leader.accepted;
        const entries = log
          .map((term, i) => ({ index: i + 1, term, payload: { kind: 'command', text: `${term}` } as const }))
          .slice(prevIndex);
        const prevTerm = log[prevIndex - 1] ?? 0;
        yield* ask({ kind: 'raft.append', prevIndex, prevTerm, entries, commit: committedIn.length });
      }
    }
    function electWithoutUncommitted(): void {
      leader.term++;
      log.length = committedIn.length;
      leader.accepted = Math.min(leader.accepted, log.length);
    }

    // After a crash the same leader goes on, so the follower has no reason to write its term and vote again.
    if (leader.term > 0) yield* append(1, log.length + 1);
    leader.term++;
    yield* ask({ kind: 'raft.vote', pre: false, transfer: true, lastIndex: 1_000, lastTerm: leader.term });
    yield* append(3, 3);
    yield* append(3, 3);
    yield* append(2, 3);
    yield* append(1, 3);
    electWithoutUncommitted();
    yield* append(3, 1);
    yield* append(1, 2);
    electWithoutUncommitted();
    grow(1, 0);
    const snapshot = { index: log.length, term: leader.term, ...membership, records: [JSON.stringify(log)] };
    yield* ask({ kind: 'raft.snapshot', snapshot });
    yield* append(2, 1);
  },
};

const single: CrashSubject<SingleNodeLog<number, void>, { acknowledged: number }> = {
  promised: { acknowledged: 0 },
  recordEnds,

  *recover(host, promised) {
    const machine = new Machine();
    // Only the first start accepts an empty disk.
    const incarnation = promised.acknowledged === 0 ? 1 : host.incarnation;
    const log = new SingleNodeLog<number, void>({ ...host, incarnation }, machine, observer, 60);
    log.start();
    yield () => log.isLeader;
    assert(log.revision >= promised.acknowledged, 'an acknowledged entry is lost');
    assert.deepEqual(machine.applied, [...Array(log.revision).keys()]);
    // Reads show everything that was recovered.
    promised.acknowledged = log.revision;
    return log;
  },

  *work(log, promised) {
    const handler = { onApplied: () => promised.acknowledged++, onProposalFailed: () => assert.fail('refused') };
    for (const count of [1, 3, 2, 1, 4, 1, 3]) {
      const end = log.revision + count;
      for (let command = log.revision; command < end; command++) log.propose(command, handler, 0);
      yield () => promised.acknowledged === end;
    }
  },
};

describe('a crash at any disk operation, and a second one after it,', () => {
  it('leaves a Raft member its entries, term and vote', () => {
    const states = searchCrashPoints(follower);
    // Two snapshots of its own, and the leader's.
    expect(new Set(states.join().match(/snapshot\.\d+/g)).size).toBeGreaterThanOrEqual(3);
  });

  it('leaves the log of a single node its entries', () => {
    const states = searchCrashPoints(single);
    expect(new Set(states.join().match(/snapshot\.\d+/g)).size).toBeGreaterThanOrEqual(3);
  });
});
