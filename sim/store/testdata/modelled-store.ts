import { expect } from 'vitest';
import type { Code } from '../../algorithms/codes/code.ts';
import type { NodeId } from '../../host.ts';
import { bytesOf } from './test-blocks.ts';
import { WholeStore } from './whole-store.ts';

/** A put of so many bytes, or else a delete. */
type Write = readonly [key: number, lengthBytes: number | null];
export const PUTS = Array.from({ length: 20 }, (_, key): Write => [key, 100]);

/** A store with small segments and short timers, and what it must return. */
export class ModelledStore extends WholeStore {
  readonly #expected = new Map<string, Uint8Array | undefined>();

  constructor(code: Code, writes: readonly Write[], ofMetadata: object = {}) {
    const timers = { garbageGraceMs: 500, orphans: { graceMs: 8_000, mismatchMs: 1_000, everyMs: 1_000 } };
    const ofDataNodes = { segmentBytes: 4_096, unreadableMs: 1_000, scrubPassMs: 2_000 };
    super('sectors', 0, {}, {}, code, { ...timers, ...ofMetadata }, ofDataNodes);
    this.write(writes);
  }

  write(writes: readonly Write[]): void {
    for (const [number, sizeBytes] of writes) {
      const key = `k${number}`;
      const body = sizeBytes === null ? undefined : { sizeBytes, bytes: bytesOf(`${this.kernel.nowMs}`, sizeBytes) };
      const { status } = this.perform((client, handler, tag) =>
        body === undefined ? client.delete(key, handler, tag) : client.put(key, body, handler, tag),
      );
      expect(status).toBe('ok');
      this.#expected.set(key, body?.bytes);
      this.run(100);
    }
  }

  status() {
    const reply = this.ask({ kind: 'admin.status' });
    if (reply?.kind !== 'admin.state') throw new Error('metadata gives no status');
    return reply;
  }

  statusOf(id: NodeId) {
    return this.status().nodes.find(({ node }) => node === id);
  }

  verify(): void {
    for (const [key, bytes] of this.#expected) expect(this.read(key)?.join(), key).toBe(bytes?.join());
  }
}
