import type { StoreClient } from '../../store/client/client.ts';
import type { ListQuery } from '../../store/client/list-query.ts';
import type { Outcome, OutcomeHandler, Result } from '../../store/client/outcome.ts';
import type { ByteRange } from '../../store/messages/block.ts';
import type { ListEntry } from '../../store/messages/metadata.ts';
import type { Attributes, Composition, Condition, ObjectVersion } from '../../store/model.ts';
import { S3Error } from './errors.ts';

/** Limits on what all requests together have under way in the store. The rest waits, and TCP slows its senders down. */
const MAX_OPEN_BYTES = 8 * 1024 * 1024;
const MAX_OPEN_OPERATIONS = 64;
/** Enough to keep several data nodes busy for one download. */
const BLOCKS_AHEAD = 3;

export type S3ListPage = Pick<Extract<Result, { kind: 'page' }>, 'entries' | 'prefixes' | 'next'>;

/** The store's client with promises, streams and S3's errors. The endpoint reaches the store through nothing else. */
export class Store {
  /** May be replaced at any time: each operation stays with the client that started it. */
  client: StoreClient;
  readonly #waiting: (() => void)[] = [];
  #openBytes = 0;

  constructor(client: StoreClient) {
    this.client = client;
  }

  get blockBytes(): number {
    return this.client.config.blockBytes;
  }

  now(): Date {
    return new Date(this.client.host.clock.wallMs());
  }

  async find(key: string): Promise<ObjectVersion | undefined> {
    const result = await this.#run(0, (handler) => this.client.find(key, handler, 0));
    return result.kind === 'found' ? result : undefined;
  }

  put(key: string, bytes: Uint8Array, attributes?: Attributes, condition?: Condition): Promise<Result> {
    const body = { sizeBytes: bytes.length, bytes };
    return this.#run(bytes.length, (handler) => this.client.put(key, body, handler, 0, condition, attributes));
  }

  putRange(
    key: string,
    startBytes: number,
    bytes: Uint8Array,
    attributes: Attributes,
    condition: Condition,
  ): Promise<Result> {
    const patch = { startBytes, body: { sizeBytes: bytes.length, bytes } };
    return this.#run(bytes.length, (handler) => this.client.putRange(key, patch, handler, 0, condition, attributes));
  }

  compose(key: string, composition: Composition, condition?: Condition): Promise<Result> {
    return this.#run(0, (handler) => this.client.compose(composition, key, handler, 0, condition));
  }

  delete(key: string, condition?: Condition): Promise<Result> {
    return this.#run(0, (handler) => this.client.delete(key, handler, 0, condition));
  }

  /** Deletes a few keys at a time, so that other requests get their turn. */
  async deleteUnder(prefix: string): Promise<void> {
    for await (const { entries } of this.#pages({ prefix, limit: MAX_OPEN_OPERATIONS / 2 }))
      await Promise.all(entries.map(({ key }) => this.delete(key)));
  }

  async page(query: ListQuery): Promise<S3ListPage> {
    if (query.limit === 0) return { entries: [], prefixes: [], next: undefined };
    return expectResult('page', await this.#run(0, (handler) => this.client.list(query, handler, 0)));
  }

  /** Each page shows the newest revision, so a listing never expires. */
  async *#pages(query: ListQuery): AsyncGenerator<S3ListPage> {
    for (let after: string | undefined = ''; after !== undefined;) {
      const page = await this.page({ ...query, after });
      yield page;
      after = nextMarker(page);
    }
  }

  /** The common prefixes up to the next slash. */
  async *folders(prefix: string): AsyncGenerator<string> {
    for await (const { prefixes } of this.#pages({ prefix, delimiter: '/' })) yield* prefixes;
  }

  async entries(prefix: string, attributes: readonly string[]): Promise<ListEntry[]> {
    const all: ListEntry[] = [];
    for await (const { entries } of this.#pages({ prefix, attributes })) all.push(...entries);
    return all;
  }

  /** The bytes of one version, block by block. The next blocks are fetched while the consumer takes one. */
  async *read(version: ObjectVersion, wanted: ByteRange): AsyncGenerator<Uint8Array> {
    const reads: Promise<Result>[] = [];
    for (const range of byBlock(version, wanted)) {
      reads.push(awaitedLater(this.#run(range.lengthBytes, (handler) => this.client.read(version, range, handler, 0))));
      const oldest = reads.length > BLOCKS_AHEAD ? reads.shift() : undefined;
      if (oldest !== undefined) yield expectResult('object', await oldest).body.bytes;
    }
    for (const read of reads) yield expectResult('object', await read).body.bytes;
  }

  async #run(sizeBytes: number, start: (handler: OutcomeHandler) => void): Promise<Result> {
    const chargedBytes = Math.max(sizeBytes, MAX_OPEN_BYTES / MAX_OPEN_OPERATIONS);
    await new Promise<void>((admit) => {
      this.#waiting.push(() => {
        this.#openBytes += chargedBytes;
        admit();
      });
      this.#admit();
    });
    try {
      return resultOf(await new Promise((resolve) => start({ onOutcome: (_tag, outcome) => resolve(outcome) })));
    } finally {
      this.#openBytes -= chargedBytes;
      this.#admit();
    }
  }

  #admit(): void {
    while (this.#openBytes < MAX_OPEN_BYTES && this.#waiting.length > 0) this.#waiting.shift()?.();
  }
}

/** The condition that an object is still of this generation; 0 stands for no object. */
export function ifStill(generation: number): Condition {
  return { kind: 'if-generation', generation };
}

/** The last key or common prefix of a page; undefined if no page follows. */
export function nextMarker({ entries, prefixes, next }: S3ListPage): string | undefined {
  return next === undefined ? undefined : [entries.at(-1)?.key ?? '', prefixes.at(-1) ?? ''].sort()[1];
}

/** Keeps a rejection from ending the process while nobody awaits the promise yet. */
export function awaitedLater<Value>(promise: Promise<Value>): Promise<Value> {
  promise.catch(() => {});
  return promise;
}

export function expectResult<Kind extends Result['kind']>(kind: Kind, result: Result): Extract<Result, { kind: Kind }> {
  if (result.kind !== kind) throw new Error(`the store answered ${result.kind}, expected was ${kind}`);
  return result as Extract<Result, { kind: Kind }>;
}

function resultOf(outcome: Outcome): Result {
  if (outcome.status === 'ok') return outcome.result;
  const { status, error } = outcome;
  if (status === 'unknown')
    throw new S3Error('InternalError', `The store did not confirm the write (${error}). It may still take effect.`);
  if (error === 'no-space') throw new S3Error('InsufficientStorage', 'The disks are full.');
  const code = error === 'overloaded' ? 'SlowDown' : 'ServiceUnavailable';
  throw new S3Error(code, `The store could not carry out the request (${error}).`, { 'retry-after': '1' });
}

/** Cuts a range at the ends of blocks, so that data nodes read each block once. */
function* byBlock({ blocks }: ObjectVersion, wanted: ByteRange): Generator<ByteRange> {
  let blockEnd = 0;
  for (const { sizeBytes } of blocks) {
    const startBytes = Math.max(wanted.startBytes, blockEnd);
    blockEnd += sizeBytes;
    const lengthBytes = Math.min(wanted.startBytes + wanted.lengthBytes, blockEnd) - startBytes;
    if (lengthBytes > 0) yield { startBytes, lengthBytes };
  }
}
