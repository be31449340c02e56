import type { Mutant } from './mutant.ts';

/** Defects in a change of the number of copies. */
export const COPIES_MUTANTS: readonly Mutant[] = [
  {
    id: 'metadata-trims-to-a-stale-copy',
    description: 'a partition that gives up owners may keep one that lacks blocks',
    edits: [
      {
        file: 'sim/store/metadata/state/apply-copies.ts',
        find: 'return state.nodes.isUp(node) && partition.incompleteSince(node, nowMs) === undefined;',
        replace: 'return state.nodes.isUp(node);',
      },
    ],
    expects: ['I7-copies'],
    because: 'only owners serve reads, and some blocks are left on fewer of them than were ordered',
    focus: 'fewer-copies',
  },
  {
    id: 'metadata-raises-the-quorum-early',
    description: 'the new write quorum holds from the order on, before a partition has the new number of owners',
    edits: [
      {
        file: 'sim/store/metadata/state/apply-copies.ts',
        find: 'quorums: { ordered: writeQuorum, former }',
        replace: 'quorums: { ordered: writeQuorum, former: writeQuorum }',
      },
    ],
    expects: ['I7-copies'],
    because: 'a partition with two of three owners then needs both for a write',
    focus: 'more-copies',
  },
];
