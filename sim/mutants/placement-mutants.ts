import type { Mutant } from './mutant.ts';

/** Defects of placement, moves and the cluster map. */
export const PLACEMENT_MUTANTS: readonly Mutant[] = [
  {
    id: 'metadata-overfills-disks',
    description: 'neither metadata nor the node reserves space for open transfers',
    edits: [
      {
        file: 'sim/store/metadata/moves/reservations.ts',
        find: 'if (known !== undefined) return known;',
        replace: 'if (known !== -1) return 0;',
      },
      {
        file: 'sim/store/datanode/disk/space-budget.ts',
        find: 'return this.#disk.usedBytes + this.#reservedBytes;',
        replace: 'return this.#disk.usedBytes;',
      },
    ],
    expects: ['I10'],
    because: 'several transfers count on the same space',
    focus: 'small-disks',
  },
  {
    id: 'metadata-moves-back-and-forth',
    description: 'a partition does not know when it last moved, so nothing keeps it from going back',
    edits: [
      {
        file: 'sim/store/metadata/state/partition.ts',
        find: 'this.former.set(from, nowMs);\n    this.movedMs = nowMs;',
        replace: 'this.former.set(from, nowMs);',
      },
    ],
    expects: ['I12'],
    because: 'a replica goes from A to B and back within the hysteresis',
    focus: 'operations',
  },
  {
    id: 'metadata-raises-the-fullest',
    description: 'plans are carried out whatever they do to the fullest node',
    edits: [
      {
        file: 'sim/algorithms/rebalancers/shared/rising-moves.ts',
        find: 'return after.max > before.max * (1 + tolerance);',
        replace: 'return after.max > before.max * 1_000;',
      },
    ],
    expects: ['I12'],
    because: 'moves for balance make it worse',
    focus: 'ignored-weights',
  },
  {
    id: 'metadata-moves-needlessly',
    description: 'with each node that joins or leaves placement gives every partition to others',
    edits: [
      {
        file: 'sim/store/metadata/moves/placement-targets.ts',
        find: 'const set = algorithm.replicas(partition, replication);',
        replace: 'const set = algorithm.replicas((partition + nodes.length) % partitions, replication);',
      },
    ],
    expects: ['I9'],
    because: 'far more bytes move than the change of membership demands',
    focus: 'joins',
  },
  {
    id: 'metadata-ignores-zones',
    description: 'placement ignores zones',
    edits: [
      {
        file: 'sim/store/metadata/moves/placement-targets.ts',
        find: 'return { id, weight, zone, rack, host };',
        replace: 'return { id, weight, zone: id, rack, host: zone };',
      },
    ],
    expects: ['I8-zones'],
    because: 'replicas share a zone, and nothing separates them',
    focus: 'leftovers',
  },
  {
    id: 'metadata-serves-an-old-map',
    description: 'metadata answers that any map a process has is the newest',
    edits: [
      {
        file: 'sim/store/metadata/lookup-handler.ts',
        find: 'if (request.knownEpoch >= state.map.epoch)',
        replace: 'if (request.knownEpoch > 0)',
      },
    ],
    expects: ['I14', 'I15', 'I8-answers', 'I1'],
    because: 'processes keep routing by a stale map',
    focus: 'operations',
  },
];
