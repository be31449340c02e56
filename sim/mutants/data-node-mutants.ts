import { LOSS, type Mutant } from './mutant.ts';

/** Neither the node that reads a copy verifies it, nor the one that gets it. */
export const UNVERIFIED_COPIES: Mutant['edits'] = [
  {
    file: 'sim/store/datanode/serving/read-operation.ts',
    find: 'const body = result.bytes === undefined ? undefined : verifiedBody(result.bytes, entry);',
    replace:
      'const copy = this.#key === undefined ? result.bytes?.subarray(-entry.lengthBytes) : undefined;\n    const body = copy ?? (result.bytes === undefined ? undefined : verifiedBody(result.bytes, entry));',
  },
  {
    file: 'sim/store/datanode/block-fetch.ts',
    find: 'body.sizeBytes !== block.sizeBytes || crc32c(body.bytes) !== block.checksum',
    replace: 'body.sizeBytes !== block.sizeBytes',
  },
];

export const DATA_NODE_MUTANTS: readonly Mutant[] = [
  {
    id: 'data-acknowledges-before-sync',
    description: 'a block is acknowledged when it is written, not when it is durable',
    edits: [
      {
        file: 'sim/store/datanode/disk/log-write.ts',
        find: 'if (!this.#syncs) this.onStored();',
        replace: 'this.onStored();',
      },
    ],
    expects: ['I1', 'exception'],
    because: 'a power cut loses the block',
    focus: 'failing-syncs',
  },
  {
    id: 'data-goes-on-after-failed-sync',
    description: 'a failed sync is treated as successful',
    edits: [
      {
        file: 'sim/store/datanode/disk/commit-queue.ts',
        find: "if (!result.ok && result.error !== 'not-found') {",
        replace: "if (!result.ok && result.error === 'out-of-range') {",
      },
      {
        file: 'sim/store/datanode/disk/served-mark.ts',
        find: "if (!result.ok && result.error === 'io-error')",
        replace: "if (!result.ok && result.error === 'out-of-range')",
      },
    ],
    expects: ['I1'],
    because: 'data that never reached the disk is acknowledged',
    focus: 'failing-syncs',
  },
  {
    id: 'data-accepts-old-epochs',
    description: 'writers with an old map are not fenced off',
    edits: [
      {
        file: 'sim/store/datanode/serving/epoch-fence.ts',
        find: 'if (epoch < this.oldest(inventory)) return false;',
        replace: '',
      },
    ],
    expects: ['I1', 'I6', 'I6-fencing'],
    because: 'a replica that was moved away goes on taking writes',
    focus: 'cut-off',
  },
  {
    id: 'data-serves-without-a-lease',
    description: 'a node goes on acknowledging writes when its lease has run out',
    edits: [
      {
        file: 'sim/store/datanode/serving/lease.ts',
        find: 'return this.#clock.nowMs() < this.#untilMs;',
        replace: 'return this.#untilMs > Number.NEGATIVE_INFINITY;',
      },
    ],
    expects: ['I13'],
    because: 'metadata may have marked it down meanwhile',
    focus: 'cut-off',
  },
  {
    id: 'data-registers-once',
    description: 'a node does not register again after metadata reports that its lease has expired',
    edits: [
      {
        file: 'sim/store/datanode/metadata-agent.ts',
        find: "if (this.departure.state !== 'released') this.#registration.start();",
        replace: '',
      },
    ],
    expects: ['I8', 'I8-answers'],
    because: 'it runs, but counts as down until it is restarted',
    focus: 'cut-off',
  },
  {
    id: 'data-keeps-a-torn-tail',
    description: 'a torn record stays in the file, while the log goes on as if it had been truncated',
    edits: [
      {
        file: 'sim/store/datanode/disk/start-up.ts',
        find: 'this.#host.disk.truncate(segment.file, readableBytes, this, TRIMMED);',
        replace: 'this.#nextSegment();',
      },
    ],
    expects: ['I1', 'I2-linearizable', 'I8', 'I8-answers', 'I18'],
    because:
      'the disk holds bytes that the log does not count, and what is written next is looked for in the wrong place',
    focus: 'failing-syncs',
  },
  {
    id: 'data-compaction-loses-blocks',
    description: 'every other live block of a segment is not copied before the segment is removed',
    edits: [
      {
        file: 'sim/store/datanode/disk/compaction.ts',
        find: 'this.#moved.push(entry);',
        replace: 'this.#moved.push(entry);\n    if (this.#moved.length % 2 === 0) return;',
      },
      {
        file: 'sim/store/datanode/disk/compaction.ts',
        find: 'else if (this.#segment.liveBytes > this.#tombstoneBytes) this.#reportUnmet();',
        replace: '',
      },
    ],
    expects: [...LOSS, 'I8-answers', 'exception'],
    because: 'acknowledged blocks are lost',
    focus: 'compaction',
  },
  {
    id: 'data-compaction-removes-early',
    description: 'a segment is removed before the copies of its live blocks are durable',
    edits: [
      {
        file: 'sim/store/datanode/disk/compaction.ts',
        find: "this.#state = 'syncing';\n    this.#log.settle(this);\n  }\n\n  onReadFailed",
        replace: "this.#state = 'syncing';\n    this.onDurable();\n  }\n\n  onReadFailed",
      },
    ],
    expects: [...LOSS, 'I8-answers', 'exception'],
    because: 'a machine crash loses the copies, and the originals are gone',
    focus: 'compaction',
  },
  {
    id: 'data-drops-tombstones-early',
    description:
      'compaction drops tombstones while records of the deleted blocks are still there: they are back after a restart',
    edits: [
      {
        file: 'sim/store/datanode/disk/tombstone-ledger.ts',
        find: 'return segment !== undefined && segment.number <= lastCovered;',
        replace: 'return false;',
      },
    ],
    expects: ['I8-leftovers', 'I16-blocks', 'I16', 'I18'],
    because: 'deleted blocks return, and are reported as orphans or not at all',
    focus: 'tombstones',
  },
  {
    id: 'data-repairs-from-unverified',
    description: 'a copy for another node is neither verified where it is read nor where it arrives',
    edits: UNVERIFIED_COPIES,
    expects: ['I1', 'I8-answers', 'exception'],
    because: 'corrupt copies replace good ones, until no good one is left',
    focus: 'rot-and-moves',
  },
  {
    id: 'data-never-scrubs',
    description: 'the scrubber never runs',
    edits: [
      {
        file: 'sim/store/datanode/scrub/scrubber.ts',
        find: "this.#state = 'waiting';\n    this.#pace.awaitTurn(this);",
        replace: "this.#state = 'waiting';",
      },
    ],
    expects: ['I11-found'],
    because: 'corruption of unread blocks is never found',
    focus: 'rot',
  },
  {
    id: 'data-gives-up-unreadable-blocks',
    description: 'a block that stays unreadable is treated as corrupt, even if it is the last copy',
    edits: [
      {
        file: 'sim/store/datanode/disk/disk-health.ts',
        find: 'if (isLasting) this.#reportUnreadable(entry);',
        replace: 'if (isLasting) this.#withdraw(log, entry, found);',
      },
    ],
    expects: ['I1'],
    because: 'read errors that pass lose data',
    focus: 'long-read-errors',
  },
  {
    id: 'data-keeps-a-dead-disk',
    description: 'a node whose disk reads nothing keeps running, so its copies are never rebuilt',
    edits: [{ file: 'sim/store/datanode/disk/disk-probe.ts', find: 'if (isDead) host', replace: 'if (false) host' }],
    expects: ['I8'],
    because: 'its partitions lack a replica for good',
    focus: 'long-read-errors',
  },
  {
    id: 'data-deletes-nothing',
    description: 'an order to delete blocks is reported as carried out, and was not',
    edits: [
      {
        file: 'sim/store/datanode/command-executor.ts',
        find: "this.#remove(command.commandId, command.blocks, command.why ?? 'deleted', command.hasNext);",
        replace: 'this.#finish(command.commandId);',
      },
    ],
    expects: ['I8-leftovers'],
    because: 'blocks remain that metadata no longer tracks',
    focus: 'leftovers',
  },
];
