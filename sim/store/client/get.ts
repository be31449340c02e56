import { crc32c } from '../../algorithms/hashes/hash.ts';
import type { Body, TimerHandler } from '../../host.ts';
import type { ByteRange } from '../messages/block.ts';
import { joined, part } from '../messages/byte-range.ts';
import type { MetadataReply } from '../messages/metadata.ts';
import type { MetadataCall, MetadataHandler } from '../metadata/channel.ts';
import type { BlockRef, ObjectVersion } from '../model.ts';
import { BlockCall, type BlockReply, type PendingBlock } from './block-call.ts';
import { BlockwiseOperation, NONE } from './blockwise-operation.ts';
import type { ClientContext } from './context.ts';
import { HedgedCall } from './hedged-call.ts';
import { Lookup } from './lookup.ts';
import { refusalOf } from './metadata-operation.ts';
import type { OutcomeHandler } from './outcome.ts';

const ALL: Wanted['ranges'] = [];

/** An overwrite may collect a version's blocks between its lookup and its fetch: look again this often. */
const MAX_LOOKUPS = 3;

/**
 * A read: metadata names the newest version, then its blocks are fetched in parallel and joined. The answer is one
 * version or nothing, never a mixture.
 */
export class GetOperation extends BlockwiseOperation implements MetadataHandler, TimerHandler {
  readonly #range: ByteRange | undefined;
  #lookup: Lookup;
  #asked: MetadataCall | undefined;
  #version: ObjectVersion | undefined;
  #ranges = ALL;
  #parts: (Body | undefined)[] = NONE;
  #lookups = 0;
  #wantedBytes = 0;

  /** @param staleWithinMs - How old the answer may be; 0: nothing acknowledged before may be missing from it. */
  constructor(
    client: ClientContext,
    key: string,
    range: ByteRange | undefined,
    staleWithinMs: number,
    handler: OutcomeHandler,
    tag: number,
  ) {
    super(client, 'get', key, handler, tag);
    this.#range = range;
    this.#lookup = new Lookup(client, key, staleWithinMs);
  }

  start(): void {
    const cached = this.#lookup.cached();
    if (cached === undefined) this.#ask();
    else this.#readSoon(cached);
  }

  /** Reads this version and no other: the key is never looked up. */
  startAt(version: ObjectVersion): void {
    this.#lookups = MAX_LOOKUPS;
    this.#readSoon(version);
  }

  #readSoon(version: ObjectVersion): void {
    this.#version = version;
    // The handler is never called before this returns, even if everything is cached.
    this.client.host.timers.after(0, this, 0);
  }

  onTimer(): void {
    if (this.#version !== undefined) this.#read(this.#version);
  }

  onMetadata(_tag: number, reply: MetadataReply): void {
    this.countMetadataCall(this.#asked);
    const version = this.#lookup.learn(reply);
    if (version === undefined) this.fail(refusalOf(reply));
    else if (version === 'missing') this.succeed({ kind: 'missing' }, 0);
    // The version is still the newest, and no replica had its blocks.
    else if (version.generation === this.#version?.generation) this.fail(version.isStranded ? 'unavailable' : 'absent');
    else this.#read(version);
  }

  onMetadataFailed(): void {
    this.countMetadataCall(this.#asked);
    this.fail('metadata-unavailable');
  }

  faultInBlock(position: number, reply: BlockReply): string | undefined {
    const block = this.blocks[position];
    const range = this.#ranges[position];
    if (block === undefined || reply.kind !== 'gateway.data') return `answered ${reply.kind}`;
    const { body, checksum } = reply;
    if (body.sizeBytes !== (range?.lengthBytes ?? block.sizeBytes)) return 'wrong-size';
    const found = crc32c(body.bytes);
    return found === checksum && (range !== undefined || found === block.checksum) ? undefined : 'corrupt';
  }

  protected callFor(block: BlockRef, position: number): PendingBlock {
    const { client, key, deadlineMs } = this;
    const range = this.#ranges[position];
    const lackedBy = this.#version?.lackedBy?.[block.id];
    const requestBytes = this.blocks.length > 1 ? this.#wantedBytes : undefined;
    const request = { kind: 'gateway.get', key, block, range, requestBytes, lackedBy, epoch: client.epoch } as const;
    return client.hedging === undefined
      ? new BlockCall(client, request, deadlineMs, this, position)
      : new HedgedCall(client, client.hedging, request, deadlineMs, this, position);
  }

  protected keep(position: number, reply: BlockReply): void {
    if (reply.kind === 'gateway.data') this.#parts[position] = reply.body;
  }

  protected onBlockLost(error: string): void {
    if (error === 'absent' && this.#lookups < MAX_LOOKUPS) this.#askAgain();
    else this.fail(error);
  }

  #ask(): void {
    this.#lookups += 1;
    this.#asked = this.client.metadata.ask(this.#lookup.request(), this.deadlineMs, this, 0);
  }

  /** The cached version's blocks are gone, so this lookup must be linearizable. */
  #askAgain(): void {
    this.#lookup = new Lookup(this.client, this.key, 0);
    this.#ask();
  }

  #read(version: ObjectVersion): void {
    this.#version = version;
    const range = this.#range;
    if (range !== undefined && range.startBytes >= version.sizeBytes) {
      const accepted = `less than ${version.sizeBytes}, the object's size`;
      this.fail(`range.startBytes: found ${range.startBytes}, accepted: ${accepted}`);
      return;
    }
    this.#wantedBytes = Math.min(version.sizeBytes, range?.lengthBytes ?? version.sizeBytes);
    this.allowFor(this.#wantedBytes);
    const body = this.client.cache?.bodyOf(version);
    if (body !== undefined) this.#deliver(version, range === undefined ? body : part(body, range));
    else if (range === undefined) this.#fetch(version.blocks, ALL);
    else {
      const { blocks, ranges } = within(version, range);
      this.#fetch(blocks, ranges);
    }
  }

  #fetch(blocks: Wanted['blocks'], ranges: Wanted['ranges']): void {
    this.#ranges = ranges;
    this.#parts = new Array<Body | undefined>(blocks.length);
    this.transfer(blocks);
  }

  protected onAllBlocks(): void {
    const version = this.#version;
    if (version === undefined) throw new Error('a get ended its fetch before its lookup');
    const body = joined(this.#parts);
    const isSingleBlock = this.#range === undefined && version.blocks.length === 1;
    // One block only: so a range of it is cut the same way here as on a data node.
    if (isSingleBlock) this.client.cache?.confirm(version, 0, body);
    // Each block's checksum was verified on arrival: that of one whole block is the body's.
    const isOneBlock = this.blocks.length === 1 && this.#ranges[0] === undefined;
    this.#deliver(version, body, isOneBlock ? this.blocks[0]?.checksum : undefined);
  }

  /** `known`: the checksum of the body's bytes, if it was just verified. */
  #deliver(version: ObjectVersion, body: Body, known?: number): void {
    const whole = this.#range === undefined;
    const checksum = known ?? crc32c(body.bytes);
    const result = { kind: 'object', generation: version.generation, body, checksum } as const;
    this.succeed(result, body.sizeBytes, whole ? checksum : 0);
  }
}

/** The blocks to fetch, and by position the range of each that is needed, undefined for the whole block. */
interface Wanted {
  readonly blocks: readonly BlockRef[];
  readonly ranges: readonly (ByteRange | undefined)[];
}

/** The blocks that a range covers. The range begins within the object. */
export function within(version: ObjectVersion, { startBytes, lengthBytes }: ByteRange): Wanted {
  const endBytes = Math.min(version.sizeBytes, startBytes + lengthBytes);
  const blocks: BlockRef[] = [];
  const ranges: (ByteRange | undefined)[] = [];
  let blockStart = 0;
  for (const block of version.blocks) {
    const from = Math.max(startBytes, blockStart);
    const to = Math.min(endBytes, blockStart + block.sizeBytes);
    if (from < to) {
      const whole = to - from === block.sizeBytes;
      blocks.push(block);
      ranges.push(whole ? undefined : { startBytes: from - blockStart, lengthBytes: to - from });
    }
    blockStart += block.sizeBytes;
  }
  return { blocks, ranges };
}
