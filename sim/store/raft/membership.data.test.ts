import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { needsShared } from '../../testdata/shared-data.ts';
import { changedMembership, type RaftMembership } from './core/entry.ts';
import { type Block, parseTranscript } from './testdata/transcript.ts';

const folder = needsShared('external/etcd-raft/confchange/testdata');

/** `v`: add a voter, `l`: add a learner, `r`: remove. Demotion is not supported, so such a voter is removed first. */
function changed(before: RaftMembership, change: string): RaftMembership {
  const node = change.slice(1);
  if (change.startsWith('v')) return changedMembership(before, { op: 'add', node });
  const without = before.learners.includes(node) ? before : changedMembership(before, { op: 'remove', node });
  if (change.startsWith('l')) return changedMembership(without, { op: 'admit', node });
  return changedMembership(before, { op: 'remove', node });
}

function described({ voters, learners }: RaftMembership): string {
  return `voters=(${voters.join(' ')})${learners.length === 0 ? '' : ` learners=(${learners.join(' ')})`}`;
}

/** An entry holds one change here, so cases that etcd refuses for having several do not apply. */
function isExpressible({ input, expected }: Block): boolean {
  return expected[0]?.startsWith('voters=') === true || input.join(' ').split(' ').length === 1;
}

describe("members change one at a time as in etcd's raft", () => {
  it.each([
    ['simple_idempotency', 11],
    ['simple_promote_demote', 7],
    ['simple_safety', 6],
  ])('%s', (name, sayable) => {
    const blocks = parseTranscript(readFileSync(`${folder}/${name}.txt`, 'utf8')).filter(isExpressible);
    expect(blocks).toHaveLength(sayable);
    let membership: RaftMembership = { voters: [], learners: [] };
    for (const [position, { input, expected }] of blocks.entries()) {
      const before = membership;
      for (const change of input.join(' ').split(' ')) membership = changed(membership, change);
      const after = expected[0] === 'removed all voters' ? described(before) : expected[0];
      expect(described(membership), `block ${position + 1}: ${input.join(' ')}`).toBe(after);
    }
  });
});
