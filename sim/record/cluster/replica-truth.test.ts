import { describe, expect, it } from 'vitest';
import type { WriteQuorums } from '../../algorithms/cluster-map.ts';
import type { LiveBlocks } from './live-blocks.ts';
import { ActualReplicaState } from './replica-truth.ts';

/** Each partition has one block, which only node a holds. */
const onlyOnA = (writeQuorum: number): LiveBlocks => ({
  writeQuorum,
  idsIn: () => ['block'],
  has: () => true,
  heldBy: (_, isChosen) => () => isChosen('a'),
});

function stage(blocks?: LiveBlocks) {
  const truth = new ActualReplicaState(blocks);
  let epoch = 0;
  const map = (replication: number, owners: readonly string[], quorums?: WriteQuorums) => {
    const partitions = owners.map((ids) => ({ replicas: [...ids], joining: [] }));
    truth.setMap({ epoch: ++epoch, replication, quorums, nodes: [], partitions });
  };
  return { truth, map };
}

describe('replicas while their number changes', () => {
  it('count as whole, and as unfinished, until a node stops', () => {
    const { truth, map } = stage();
    const quorums = { former: 1, ordered: 2 };
    map(1, ['a', 'b']);
    map(3, ['a', 'b'], quorums);
    expect([truth.offWidth, truth.underReplicated]).toEqual([2, 0]);
    map(3, ['abc', 'bc'], quorums);
    expect([truth.offWidth, truth.underReplicated]).toEqual([1, 0]);
    truth.setRunning('c', false);
    expect([truth.underReplicated, truth.unavailable]).toEqual([2, 0]);
    map(2, ['abc', 'bc'], { former: 1, ordered: 2 });
    expect([truth.offWidth, truth.underReplicated]).toEqual([1, 1]);
  });

  it('may lack a block as far as the quorum of their own partition allows', () => {
    const { truth, map } = stage(onlyOnA(3));
    map(3, ['abc', 'abc']);
    truth.setRunning('a', false);
    expect(truth.unavailable).toBe(0);
    map(2, ['ab', 'abc'], { former: 3, ordered: 1 });
    expect(truth.unavailable).toBe(1);
    map(3, ['abc', 'abc'], { former: 1, ordered: 3 });
    expect(truth.unavailable, 'an upload may be older than the rise').toBe(2);
    map(3, ['abc', 'abc'], { former: 2, ordered: 3 });
    expect(truth.unavailable).toBe(0);
  });
});
