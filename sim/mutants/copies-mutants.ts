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
        find: 'if (partition.replicas.length !== state.replication) return;\n  state.onWidthReached(partition);',
        replace: 'if (partition.replicas.length === state.replication) state.onWidthReached(partition);',
      },
    ],
    expects: ['I7-copies'],
    because: 'a partition with one owner then takes no writes, and one with two needs both',
    focus: 'more-copies',
  },
];
