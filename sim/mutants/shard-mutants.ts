import { UNVERIFIED_COPIES } from './data-node-mutants.ts';
import type { Mutant } from './mutant.ts';

/** Defects under an erasure code. */
export const SHARD_MUTANTS: readonly Mutant[] = [
  {
    id: 'gateway-swaps-shards',
    description: 'shards go to the live nodes in their order, so they shift when a node is down',
    edits: [
      {
        file: 'sim/store/gateway/write-fanout.ts',
        find: 'this.#gateway.replicaSelector.positionOf(this.partition, node)',
        replace: 'this.#targets.findIndex(({ id }) => id === node) % this.#shards.length',
      },
    ],
    expects: ['I6-shards'],
    because: 'a node stores the shard of another position',
    focus: 'codes',
  },
  {
    id: 'gateway-counts-a-position-twice',
    description: 'a joining node and the one that it relieves both count for the write quorum',
    edits: [
      {
        file: 'sim/store/gateway/write-fanout.ts',
        find: 'if (position < this.#voters) this.#votes += 1;',
        replace: 'this.#votes += 1;',
      },
      {
        file: 'sim/store/metadata/state/partition.ts',
        find: 'if (this.positions.size === 0) return nodes;',
        replace: 'if (this.positions.size >= 0) return nodes;',
      },
    ],
    expects: ['I6-shards'],
    because: 'a write is acknowledged with fewer than W distinct shards',
    focus: 'codes',
  },
  {
    id: 'data-rebuilds-from-corrupt-shards',
    description: 'a shard is rebuilt from unverified ones, and stored with a fresh checksum',
    edits: [
      ...UNVERIFIED_COPIES,
      { file: 'sim/store/datanode/block-fetch.ts', find: ' && crc32c(bytes) === checksum', replace: '' },
      {
        file: 'sim/store/datanode/block-fetch.ts',
        find: 'this.#handler.onFetched(body, generation);',
        replace: 'this.#handler.block.checksum = crc32c(body.bytes);\n    this.#handler.onFetched(body, generation);',
      },
    ],
    expects: ['I6-shards'],
    because: 'the rebuilt shard differs from the one that was written',
    focus: 'rot-and-rebuilds',
  },
];
