import type { NodeId } from '../../host.ts';
import type { OperationEndEvent } from '../../record/operations.ts';
import { Check } from '../check.ts';
import type { BlockAcceptedEvent } from './fencing.ts';

/** The number of recent generations, and of recent blocks, that are remembered. It must be a power of two. */
const REMEMBERED = 8_192;

/**
 * Detects split brain (invariant I6): if two leaders both committed, two writes would get the same generation, and one
 * block would have two contents.
 */
export class UniqueGenerationCheck extends Check {
  readonly id = 'I6';
  readonly statement = 'No generation is given to two writes, and no block has two contents under one generation.';
  /** A ring buffer of recent writes, indexed by generation modulo its size. */
  readonly #generations = new Float64Array(REMEMBERED);
  readonly #checksums = new Float64Array(REMEMBERED);
  readonly #keys: string[] = new Array<string>(REMEMBERED).fill('');
  /** A direct-mapped cache of recent blocks, indexed by the hash of the block id. */
  readonly #blockIds: string[] = new Array<string>(REMEMBERED).fill('');
  readonly #blockGenerations = new Float64Array(REMEMBERED);
  readonly #blockChecksums = new Float64Array(REMEMBERED);

  onPut({ key, generation, checksum }: OperationEndEvent, node: NodeId, nowMs: number): void {
    if (generation === 0) return;
    const slot = generation % REMEMBERED;
    const otherKey = this.#keys[slot] ?? '';
    const otherChecksum = this.#checksums[slot] ?? 0;
    const same = this.#generations[slot] === generation;
    this.#generations[slot] = generation;
    this.#keys[slot] = key;
    this.#checksums[slot] = checksum;
    if (!same || (otherKey === key && otherChecksum === checksum)) return this.tally.pass();
    this.tally.failAt(
      { timeMs: nowMs, node, key, event: 'put' },
      `generation ${generation} went to a put of ${key} with checksum ${checksum} and to a put of ${otherKey} with checksum ${otherChecksum}`,
    );
  }

  /** Checks that a newly stored replica of a block has the same checksum as the previous one. */
  onBlock({ id, partition, generation, checksum }: BlockAcceptedEvent, node: NodeId, nowMs: number): void {
    const slot = slotOf(id);
    const same = this.#blockIds[slot] === id && this.#blockGenerations[slot] === generation;
    const other = this.#blockChecksums[slot] ?? 0;
    this.#blockIds[slot] = id;
    this.#blockGenerations[slot] = generation;
    this.#blockChecksums[slot] = checksum;
    if (!same || other === checksum) return this.tally.pass();
    this.tally.failAt(
      { timeMs: nowMs, node, key: id, event: 'block-accepted' },
      `${node} stored block ${id} of partition ${partition}, generation ${generation}, with checksum ${checksum}; another replica of it has ${other}`,
    );
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} writes`, 'no write was acknowledged'];
  }
}

/** Maps a block id to its cache slot with the FNV-1a hash. */
function slotOf(id: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < id.length; i++) hash = Math.imul(hash ^ id.charCodeAt(i), 0x01000193);
  return (hash ^ (hash >>> 16)) & (REMEMBERED - 1);
}
