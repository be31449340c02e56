import type { OperationEndEvent } from '../../record/operations.ts';
import { EMPTY_CHECKSUM_SENTINEL, ObservedKeyHistory } from './key-history.ts';

export interface KeyTrackingListener {
  onKey(key: string): void;
  onDropped(key: string): void;
}

/**
 * The checker's own model of the store, in bounded memory: the history of every key, or of an even
 * sample if there are too many. When it is full, the keys whose hash is in the upper half are dropped and no longer
 * accepted: adaptive sampling (Wegman 1984; Flajolet, "On adaptive sampling", Computing 1990).
 */
export class SampledKeyHistories {
  /** The callbacks that run when a key enters the sample or is dropped from it. */
  listener: KeyTrackingListener | undefined;
  readonly #most: number;
  readonly #histories = new Map<string, ObservedKeyHistory>();
  /** A key is in the sample if its hash is below this threshold. */
  #below = 4294967296;

  constructor(mostKeys: number) {
    if (!(Number.isInteger(mostKeys) && mostKeys >= 1)) {
      throw new RangeError(`checker: mostKeys is ${mostKeys}; a whole number, 1 or more, is accepted`);
    }
    this.#most = mostKeys;
  }

  /** The fraction of all keys that the sample covers. */
  get share(): number {
    return this.#below / 4294967296;
  }

  get size(): number {
    return this.#histories.size;
  }

  /** The history of a key, created if necessary; undefined if the key is not in the sample. */
  of(key: string): ObservedKeyHistory | undefined {
    const known = this.#histories.get(key);
    if (known !== undefined) return known;
    if (this.#below < 4294967296 && hashOf(key) >= this.#below) return undefined;
    const history = new ObservedKeyHistory();
    this.#histories.set(key, history);
    this.listener?.onKey(key);
    while (this.#histories.size > this.#most) this.#halve();
    return this.#histories.get(key);
  }

  /** Records a version that existed before the first client operation. */
  preload(key: string, generation: number, checksum: number, sizeBytes = 0): void {
    const history = this.of(key);
    if (history === undefined) return;
    const sinceMs = Number.NEGATIVE_INFINITY;
    history.learn({
      generation,
      checksum: contentOf(checksum, sizeBytes),
      deleted: false,
      sinceMs,
      acknowledged: true,
    });
  }

  /** Updates the history of a key after a write. */
  recordWrite(event: OperationEndEvent, history: ObservedKeyHistory, nowMs: number): void {
    const { op, status, generation, checksum, sizeBytes } = event;
    const deleted = op === 'delete';
    if (!deleted && status === 'unknown') history.scattered = true;
    if (status === 'unknown') {
      if (deleted) history.doubtDelete();
      else history.doubtPut(checksum);
    }
    if (status !== 'ok' || generation === 0) return;
    const content = op === 'put' ? contentOf(checksum, sizeBytes) : deleted ? 0 : checksum;
    history.learn({ generation, checksum: content, deleted, sinceMs: nowMs, acknowledged: true });
  }

  /** Updates the history of a key after a get. */
  recordGet(
    { status, missing, generation, checksum }: OperationEndEvent,
    history: ObservedKeyHistory,
    nowMs: number,
  ): void {
    if (status !== 'ok' || missing || generation === 0 || checksum === 0) return;
    const newest = history.newest;
    if (newest?.generation === generation && newest.checksum !== 0) return;
    history.learn({ generation, checksum, deleted: false, sinceMs: nowMs, acknowledged: false });
  }

  known(key: string): ObservedKeyHistory | undefined {
    return this.#histories.get(key);
  }

  follows(key: string): boolean {
    return this.#below === 4294967296 || hashOf(key) < this.#below;
  }

  /** All keys in the sample, in order of appearance. */
  keys(): Iterable<string> {
    return this.#histories.keys();
  }

  /** The keys with an acknowledged version, in order of their names. */
  acknowledgedKeys(): string[] {
    const keys: string[] = [];
    for (const [key, history] of this.#histories) if (history.acknowledged !== undefined) keys.push(key);
    return keys.sort();
  }

  #halve(): void {
    this.#below /= 2;
    for (const key of this.#histories.keys()) {
      if (hashOf(key) < this.#below) continue;
      this.#histories.delete(key);
      this.listener?.onDropped(key);
    }
  }
}

function contentOf(checksum: number, sizeBytes: number): number {
  return checksum === 0 && sizeBytes === 0 ? EMPTY_CHECKSUM_SENTINEL : checksum;
}

/** Hashes a key to 32 bits, using FNV-1a with a final mix. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x21f0aaad);
  hash = Math.imul(hash ^ (hash >>> 15), 0x735a2d97);
  return (hash ^ (hash >>> 15)) >>> 0;
}
