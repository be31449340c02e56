import { createHash } from 'node:crypto';
import { invalid, S3Error } from './errors.ts';
import { cut } from './request.ts';
import type { SignatureChain } from './signature.ts';

const MAX_LINE_BYTES = 1_024;
const MAX_TRAILER_LINES = 16;

/**
 * Decodes the content encoding `aws-chunked`, and fills `trailer` at the end. A chunk's bytes come before its signature
 * is verified, so the caller must commit nothing before the end.
 */
export async function* decodeChunks(
  source: AsyncIterable<Buffer>,
  signatures: SignatureChain | undefined,
  trailer: Map<string, string>,
): AsyncGenerator<Buffer> {
  const pieces = source[Symbol.asyncIterator]();
  const reader = new Reader(pieces);
  try {
    for (;;) {
      const line = await reader.line();
      const [, size, signature = ''] = /^([0-9a-f]{1,12})(?:;chunk-signature=(\w+))?$/i.exec(line ?? '') ?? [];
      if (size === undefined) throw invalid('IncompleteBody', 'chunk header', line, 'a hexadecimal size');
      const sizeBytes = Number.parseInt(size, 16);
      const hash = createHash('sha256');
      for await (const piece of reader.bytes(sizeBytes)) {
        if (signatures !== undefined) hash.update(piece);
        yield piece;
      }
      signatures?.verifyChunk(signature, hash.digest('hex'));
      if (sizeBytes === 0) break;
      if ((await reader.line()) !== '')
        throw new S3Error('IncompleteBody', 'A chunk does not end where its size says.');
    }
    await readTrailer(reader, signatures, trailer);
  } finally {
    await pieces.return?.();
  }
}

async function readTrailer(
  reader: Reader,
  signatures: SignatureChain | undefined,
  trailer: Map<string, string>,
): Promise<void> {
  let signature = '';
  // An empty line does not end the trailer: minio-go sends one before the signature.
  for (let count = 1, line = await reader.line(); line !== undefined; count++, line = await reader.line()) {
    if (count > MAX_TRAILER_LINES)
      throw new S3Error('InvalidRequest', `The trailer has more than ${MAX_TRAILER_LINES} lines.`);
    const [name, value] = cut(line, ':');
    if (name === 'x-amz-trailer-signature') signature = value.trim();
    else if (name !== '') trailer.set(name.toLowerCase(), value.trim());
  }
  if (trailer.size > 0)
    signatures?.verifyTrailer(signature, [...trailer].map((field) => `${field.join(':')}\n`).join(''));
}

/** Reads lines and runs of bytes, however the network has cut them. */
class Reader {
  readonly #pieces: AsyncIterator<Buffer>;
  #rest: Buffer = Buffer.alloc(0);

  constructor(pieces: AsyncIterator<Buffer>) {
    this.#pieces = pieces;
  }

  /** Undefined at the end. */
  async line(): Promise<string | undefined> {
    let line = '';
    while (!line.endsWith('\n') && (await this.#fill())) {
      line += this.#take(this.#rest.indexOf('\n') + 1 || this.#rest.length).toString('latin1');
      if (line.length > MAX_LINE_BYTES)
        throw new S3Error('InvalidRequest', `A line between chunks has more than ${MAX_LINE_BYTES} bytes.`);
    }
    return line === '' ? undefined : line.replace(/\r?\n$/, '');
  }

  async *bytes(count: number): AsyncGenerator<Buffer> {
    for (let left = count; left > 0;) {
      if (!(await this.#fill())) throw new S3Error('IncompleteBody', 'The body ends within a chunk.');
      const piece = this.#take(left);
      left -= piece.length;
      yield piece;
    }
  }

  async #fill(): Promise<boolean> {
    while (this.#rest.length === 0) {
      const next = await this.#pieces.next();
      if (next.done) return false;
      this.#rest = next.value;
    }
    return true;
  }

  #take(most: number): Buffer {
    const piece = this.#rest.subarray(0, most);
    this.#rest = this.#rest.subarray(piece.length);
    return piece;
  }
}
