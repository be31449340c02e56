import { LOSS, type Mutant } from './mutant.ts';

/** Defects in metadata's handling of objects and blocks. */
export const METADATA_MUTANTS: readonly Mutant[] = [
  {
    id: 'metadata-forgets-tokens',
    description: 'a repeated write is carried out again',
    edits: [
      {
        file: 'sim/store/metadata/state/token-table.ts',
        find: 'if (answer !== undefined) return answer;',
        replace: '',
      },
    ],
    expects: ['I2', 'I2-linearizable', 'I3'],
    because: 'a late retry undoes later writes',
    focus: 'elections',
  },
  {
    id: 'metadata-founds-anew',
    description: 'a lone metadata node whose disk is empty begins a new cluster, though it was started before',
    edits: [
      {
        file: 'sim/store/raft/log-recovery.ts',
        find: 'if (this.#lengths.size === 0 && this.#host.incarnation > 1) {',
        replace: 'if (this.#lengths.size < 0) {',
      },
    ],
    expects: [...LOSS, 'I4'],
    because: 'the new log lacks all acknowledged writes',
    focus: 'lone-member',
  },
  {
    id: 'metadata-trusts-old-copy',
    description: 'an older copy of metadata admits data nodes that have served a newer one',
    edits: [
      {
        file: 'sim/store/metadata/state/lineage.ts',
        find: 'if (era !== latest.era) return era < latest.era;',
        replace: 'if (era >= 0) return true;',
      },
    ],
    expects: ['I1'],
    because: 'the blocks of newer objects are collected as orphans',
    focus: 'older-metadata',
  },
  {
    id: 'metadata-ignores-conditions',
    description: 'a conditional write is carried out whatever the key holds',
    edits: [
      {
        file: 'sim/store/model.ts',
        find: "(condition.kind === 'if-absent' ? generation === 0 : condition.generation === generation)",
        replace: 'generation >= 0',
      },
    ],
    expects: ['I2', 'I2-linearizable'],
    because: 'no order of the operations explains why the condition held',
  },
  {
    id: 'metadata-copies-without-counting',
    description: 'a copy does not count as a reference to its blocks, which are collected with the original',
    edits: [
      {
        file: 'sim/store/metadata/state/apply-objects.ts',
        find: 'for (const block of blocks) state.partition(block.partition)?.share(block.id);',
        replace: '',
      },
    ],
    expects: ['I1', 'I11', 'exception'],
    because: 'the copy is unreadable once its original was replaced and the grace period is over',
  },
  {
    id: 'metadata-lists-the-newest',
    description: 'each page of a listing shows the newest state under the revision that was asked for',
    edits: [
      {
        file: 'sim/store/metadata/state/listing.ts',
        find: 'state.objects.list({ prefix, delimiter, after, limit, revision })',
        replace: 'state.objects.list({ prefix, delimiter, after, limit, revision: state.revision })',
      },
    ],
    expects: ['I3'],
    because: 'pages of one listing show different revisions',
    focus: 'listings',
  },
  {
    id: 'metadata-skips-keys-between-pages',
    description: 'a page of a listing begins after the first key that had no room on the page before',
    edits: [
      {
        file: 'sim/store/metadata/state/object-table.ts',
        find: 'return { entries, prefixes, next: last };',
        replace: 'return { entries, prefixes, next: group ?? key };',
      },
    ],
    expects: ['I3'],
    because: 'one key is on neither page',
    focus: 'listings',
  },
  {
    id: 'metadata-revives-deleted-keys',
    description: 'tombstones in a snapshot are ignored, so deleted keys return after a restart',
    edits: [
      {
        file: 'sim/store/metadata/state/snapshot.ts',
        find: 'for (const tombstone of record.tombstones) state.objects.delete(tombstone);',
        replace:
          'for (const { key, generation } of record.tombstones)\n        state.objects.set({ key, generation: generation - 1, sizeBytes: 0, blocks: [] }, 0);',
      },
    ],
    expects: ['I16'],
    because: 'clients see what was deleted before',
    focus: 'snapshots',
  },
  {
    id: 'metadata-merges-snapshots',
    description: 'a lagging member merges a snapshot into its state, and drops only keys that have a tombstone in it',
    edits: [
      {
        file: 'sim/store/metadata/state/apply.ts',
        find: 'this.state = new MetadataState(this.state.options);\n    restoreRecords(this.state, records);',
        replace:
          'const before = this.state.objects;\n    this.state = new MetadataState(this.state.options);\n    restoreRecords(this.state, records);\n    const { objects } = this.state;\n    for (const version of before.versions())\n      if (objects.get(version.key) === undefined && !objects.tombstones.has(version.key)) objects.set(version, 0);',
      },
    ],
    expects: ['I16', 'I3', ...LOSS],
    because: 'a key whose tombstone was compacted away stays alive on that member',
    focus: 'forgotten-deletes',
  },
  {
    id: 'metadata-snapshot-lacks-tokens',
    description: 'a snapshot does not hold the answers to writes that may be repeated',
    edits: [
      {
        file: 'sim/store/metadata/state/snapshot.ts',
        find: "for (const tokens of inBatches(state.tokens.entries())) yield { kind: 'tokens', tokens };",
        replace: '',
      },
    ],
    expects: ['I2', 'I2-linearizable', 'I3'],
    because: 'members restored from a snapshot apply a retry that the others reject',
    focus: 'snapshots',
  },
  {
    id: 'metadata-hands-over-too-early',
    description: 'a node that is to take over a replica counts as complete before anything was copied',
    edits: [
      {
        file: 'sim/store/metadata/state/partition.ts',
        find: 'if (!this.former.delete(to)) this.#missAll(to, nowMs);',
        replace: 'this.former.delete(to);',
      },
    ],
    expects: ['I1', 'I2-linearizable', 'I8', 'I8-answers'],
    because: 'the old copy is dropped when the grace is over',
    focus: 'moves',
  },
  {
    id: 'metadata-collects-orphans-at-once',
    description: 'blocks that no object refers to are deleted however young they are: uploads among them',
    edits: [
      {
        file: 'sim/store/metadata/leader/inventories.ts',
        find: 'else if (ageMs > settings.orphans.graceMs) old.push({ id, partition: number });',
        replace: 'else condemned.push({ id, partition: number });',
      },
    ],
    expects: ['I1', 'I2-linearizable', 'I8-answers'],
    because: 'a commit may follow whose blocks are gone',
    focus: 'orphans',
  },
  {
    id: 'metadata-drops-strays-unseen',
    description: 'a drained node leaves while it is down, and the lost blocks that it returns with are dropped unseen',
    edits: [
      {
        file: 'sim/store/metadata/moves/upkeep.ts',
        find: 'return isLastCopy || hasWhatReplicasLack(partition, node) || mayHaveLostBlock();',
        replace: 'return hasWhatReplicasLack(partition, node);',
      },
      {
        file: 'sim/store/metadata/leader/inventories.ts',
        find: 'if (!partition.isHolder(id) && !this.#mayNeedStrays(partition)) strays',
        replace: 'if (!partition.isHolder(id)) strays',
      },
    ],
    expects: ['I1'],
    because: 'a sector that reads again has destroyed nothing, so it excuses no loss',
    focus: 'bad-sectors',
  },
  {
    id: 'misplaced-shards-ignored',
    description: "an old disk's shards are not read if its node has taken another position of their partition",
    edits: [
      {
        file: 'sim/store/metadata/leader/inventories.ts',
        find: 'if (state.code.striped) this.#noteMisplaced(id, partition, inventory.blocks);',
        replace: '',
      },
    ],
    expects: ['I1'],
    because: 'with the disks that are put back, every block has enough shards',
    focus: 'old-shards',
  },
];
