import type { DiskOperation, DiskOverlay } from '../../../simulator/disk/disk-operation.ts';

/** Changes one bit of a block's record in every read that passes over it, as if the disk had rotted there. */
export class Rot implements DiskOverlay {
  readonly #id: string;
  readonly #fromEndOfId: number;

  /** `fromEndOfId`: which byte is damaged, counted from the end of the id in the record. */
  constructor(id: string, fromEndOfId: number) {
    this.#id = id;
    this.#fromEndOfId = fromEndOfId;
  }

  apply(operation: DiskOperation): void {
    const { result } = operation;
    if (operation.kind !== 'read' || !result.ok || result.bytes === undefined) return;
    const text = Buffer.from(result.bytes).toString('latin1');
    const bytes = result.bytes.slice();
    for (let at = text.indexOf(this.#id); at >= 0; at = text.indexOf(this.#id, at + 1)) {
      const damaged = at + this.#id.length + this.#fromEndOfId;
      if (damaged >= 0 && damaged < bytes.length) bytes[damaged] = (bytes[damaged] ?? 0) ^ 0x10;
    }
    operation.result = { ok: true, bytes };
  }
}

/** Fails every read that passes over a block's record, or every read. */
export class ReadFailure implements DiskOverlay {
  readonly #id: string;
  failures = 0;

  constructor(id = '') {
    this.#id = id;
  }

  apply(operation: DiskOperation): void {
    const { result } = operation;
    if (operation.kind !== 'read' || !result.ok || result.bytes === undefined) return;
    if (!Buffer.from(result.bytes).toString('latin1').includes(this.#id)) return;
    this.failures += 1;
    operation.result = { ok: false, error: 'io-error' };
  }
}

/** Counts the reads of the log. */
export class ReadCounter implements DiskOverlay {
  reads = 0;

  apply(operation: DiskOperation): void {
    if (operation.kind === 'read' && operation.fileName.startsWith('segment-')) this.reads += 1;
  }
}
