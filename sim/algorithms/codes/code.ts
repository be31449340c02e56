/**
 * How a block is made redundant: it is stored as `width` shards, and any `dataShards` of them restore it.
 * Replication is the code with one data shard, whose shards are all copies of the block.
 */
export interface Code {
  /** The code's name, as scenarios write it: `3` or `8+3`. */
  readonly name: string;
  /** k: the shards that a get or a repair reads. */
  readonly dataShards: number;
  /** m: the shards that a block may lose. */
  readonly parityShards: number;
  /** k + m: the nodes that hold each block. */
  readonly width: number;
  /** Bytes on the disks for each byte of data. */
  readonly overhead: number;
  /** Whether the shards differ from each other, so that a holder's position matters. */
  readonly striped: boolean;
}

/** A set of positions fits the bits of a small integer. */
export const MAX_CODE_WIDTH = 30;

export const ACCEPTED_CODES =
  'a number of copies such as 3, or data+parity shards such as 8+3 ' +
  `(at least 1 of each, at most ${MAX_CODE_WIDTH} together)`;

export function codeOf(dataShards: number, parityShards: number): Code {
  const width = dataShards + parityShards;
  const striped = dataShards > 1;
  const name = striped ? `${dataShards}+${parityShards}` : `${width}`;
  return { name, dataShards, parityShards, width, overhead: width / dataShards, striped };
}

/** The code of a cluster map, or of metadata's settings. */
export function codeIn(cluster: { readonly replication: number; readonly dataShards?: number | undefined }): Code {
  const { replication, dataShards = 1 } = cluster;
  return codeOf(dataShards, replication - dataShards);
}

/** Reads `3` or `8+3`; `1+2` is three copies. Undefined for anything but {@link ACCEPTED_CODES}. */
export function parseCode(written: string | number): Code | undefined {
  const [, first, second] = /^\s*([1-9]\d*)\s*(?:\+\s*([1-9]\d*)\s*)?$/.exec(String(written)) ?? [];
  if (first === undefined) return undefined;
  const code = second === undefined ? codeOf(1, Number(first) - 1) : codeOf(Number(first), Number(second));
  return code.width <= MAX_CODE_WIDTH ? code : undefined;
}

/** The size of each shard of a block. The last data shard is padded to it. */
export function shardBytes({ dataShards }: Pick<Code, 'dataShards'>, blockBytes: number): number {
  return Math.ceil(blockBytes / dataShards);
}
