import { LRUCache } from 'lru-cache';
import type { Body } from '../../host.ts';
import type { ObjectVersion } from '../model.ts';

/** Bytes charged for an entry, and for each block that it names, on top of its key and its body. */
const ENTRY_BYTES = 64;
const BLOCK_BYTES = 48;

/** The newest known state of a key. */
interface Entry {
  readonly generation: number;
  /** Undefined if only the generation is known. */
  readonly version: ObjectVersion | undefined;
  /** When `version` was certainly the newest, on the local monotonic clock. */
  readonly confirmedMs: number;
  readonly body: Body | undefined;
  readonly chargedBytes: number;
}

/**
 * A client's cache of versions and small bodies, limited in bytes, least recently used first out. The content of a
 * generation never changes, so a cached body is right as soon as metadata confirms that its generation is the newest. A
 * version without that is only as fresh as its last confirmation.
 *
 * The generation of an entry never falls: a late answer does not overwrite a newer one.
 */
export class ObjectCache {
  readonly #largestBodyBytes: number;
  readonly #entries: LRUCache<string, Entry>;

  /** @param largestBodyBytes - Larger bodies are not kept: they would push out many small ones. */
  constructor(limitBytes: number, largestBodyBytes: number) {
    const maxSize = Math.max(1, Math.floor(limitBytes));
    this.#entries = new LRUCache({ maxSize, sizeCalculation: ({ chargedBytes }) => chargedBytes });
    this.#largestBodyBytes = largestBodyBytes;
  }

  /** Declared bytes of the entries with their overhead. Never above the limit. */
  get usedBytes(): number {
    return this.#entries.calculatedSize;
  }

  /** The newest version that is known, if it was so at `sinceMs` or later. */
  newest(key: string, sinceMs: number): ObjectVersion | undefined {
    const entry = this.#entries.peek(key);
    if (entry?.version === undefined || entry.confirmedMs < sinceMs) return undefined;
    return this.#entries.get(key)?.version;
  }

  /** The body of exactly this version. */
  bodyOf(version: ObjectVersion): Body | undefined {
    const { key } = version;
    const entry = this.#entries.peek(key);
    if (entry?.body === undefined || !isOf(entry, version)) return undefined;
    return this.#entries.get(key)?.body;
  }

  /** `version` was the newest at `atMs`. `body`, if given, must be whole and verified. */
  confirm(version: ObjectVersion, atMs: number, body?: Body): void {
    const { key, generation } = version;
    const known = this.#entries.peek(key);
    if (known !== undefined && known.generation > generation) return;
    const same = known !== undefined && isOf(known, version) ? known : undefined;
    const kept = body !== undefined && body.sizeBytes <= this.#largestBodyBytes ? body : same?.body;
    this.#entries.set(key, {
      generation,
      version,
      confirmedMs: Math.max(atMs, same?.confirmedMs ?? atMs),
      body: kept,
      chargedBytes: ENTRY_BYTES + 2 * key.length + BLOCK_BYTES * version.blocks.length + (kept?.sizeBytes ?? 0),
    });
  }

  /**
   * The key has come to `generation`, by a deletion or by a write whose content is not known here; 0: it has no
   * version.
   */
  outdate(key: string, generation: number): void {
    const known = this.#entries.peek(key);
    if (generation === 0) this.#entries.delete(key);
    if (generation === 0 || (known !== undefined && known.generation >= generation)) return;
    const chargedBytes = ENTRY_BYTES + 2 * key.length;
    this.#entries.set(key, { generation, version: undefined, confirmedMs: 0, body: undefined, chargedBytes });
  }

  /** The key had no version at `atMs`. */
  missing(key: string, atMs: number): void {
    const known = this.#entries.peek(key);
    // An entry with only a generation stays, to reject late answers.
    if (known?.version !== undefined && known.confirmedMs <= atMs) this.#entries.delete(key);
  }
}

/** Metadata that was restored from a backup gives generations out again, but no block id ever returns. */
function isOf({ generation, version }: Entry, other: ObjectVersion): boolean {
  if (generation !== other.generation || version?.blocks.length !== other.blocks.length) return false;
  return version.blocks.every(({ id }, at) => id === other.blocks[at]?.id);
}
