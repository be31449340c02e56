import { type Code, shardBytes } from '../algorithms/codes/code.ts';
import type { NodeId } from '../host.ts';

/** The nouns that all components share. Plain data: they travel in messages and stand in logs. */

/** A stored unit. Its content never changes: a new version of an object has blocks with new ids. */
export interface BlockRef {
  /** Unique for ever: `<client>.<incarnation>.<counter>`. */
  readonly id: string;
  readonly partition: number;
  /** Declared size. */
  readonly sizeBytes: number;
  /** CRC32C of the real bytes. */
  readonly checksum: number;
  /** Under an erasure code; absent for copies. */
  readonly stripe?: Stripe | undefined;
}

/** Names a block. */
export type BlockAt = Pick<BlockRef, 'id' | 'partition'>;

/** How a block was cut into shards. */
export interface Stripe {
  readonly dataShards: number;
  /** The length of the block's real bytes, without padding. */
  readonly lengthBytes: number;
  /** CRC32C of each shard, by position. */
  readonly checksums: readonly number[];
}

/** What the holder of a position stores. To a data node a shard is a block like any other, under its block's id. */
export function shardOf<Block extends Omit<BlockRef, 'partition'>>(block: Block, position: number): Block {
  const { stripe } = block;
  if (stripe === undefined) return block;
  const checksum = stripe.checksums[position] ?? 0;
  return { ...block, sizeBytes: shardBytes(stripe, block.sizeBytes), checksum, stripe: undefined };
}

/** Whether the block was written in this code. */
export function isWrittenInCode({ stripe, sizeBytes }: BlockRef, { striped, dataShards, width }: Code): boolean {
  if (stripe === undefined) return !striped;
  return stripe.dataShards === dataShards && stripe.checksums.length === width && stripe.lengthBytes <= sizeBytes;
}

/** One committed version of an object. */
export interface ObjectVersion {
  readonly key: string;
  /** The revision of the metadata log that made it: larger is newer, over all keys. */
  readonly generation: number;
  readonly sizeBytes: number;
  readonly blocks: readonly BlockRef[];
  readonly attributes?: Attributes | undefined;
  /** Only in the answer to a lookup: by block id, the holders that are known to lack the block. */
  readonly lackedBy?: Readonly<Record<string, readonly NodeId[]>>;
  /** Likewise: a block is left only on former owners, and can be read again once it is copied from them. */
  readonly isStranded?: boolean;
}

/** What an application keeps with a version, such as its content type. The store does not interpret it. */
export type Attributes = Readonly<Record<string, string>>;

/** One version of a key. */
export interface VersionRef {
  readonly key: string;
  readonly generation: number;
}

/** A version that is made of the blocks of others, in their order. */
export interface Composition {
  /** Each must still be the newest version of its key. */
  readonly sources: readonly VersionRef[];
  /** Deletes the sources in the same step. */
  readonly consume: boolean;
  readonly attributes?: Attributes | undefined;
}

/** Some consecutive blocks of a version, by position. */
export interface BlockSpan {
  readonly first: number;
  readonly count: number;
}

/** Most blocks of an object that is composed or appended to: one message carries the whole list. */
export const MAX_COMPOSED_BLOCKS = 131_072;

/** A precondition on a write: the key's current generation, or that it has none. */
export type Condition =
  | { readonly kind: 'none' }
  | { readonly kind: 'if-absent' }
  | { readonly kind: 'if-generation'; readonly generation: number };

/** `generation`: the key's current one, 0 for none. */
export function conditionHolds(condition: Condition, generation: number): boolean {
  return (
    condition.kind === 'none' ||
    (condition.kind === 'if-absent' ? generation === 0 : condition.generation === generation)
  );
}

export function bytesIn(blocks: readonly BlockRef[]): number {
  return blocks.reduce((sum, block) => sum + block.sizeBytes, 0);
}
