import { createHash } from 'node:crypto';
import { decodeChunks } from './aws-chunked.ts';
import { type ChecksumAlgorithm, declaredAlgorithm, namedAlgorithm } from './checksums.ts';
import { invalid, S3Error } from './errors.ts';
import type { S3Request } from './request.ts';
import type { SignatureChain } from './signature.ts';

const SIGNED_CHUNKS = ['STREAMING-AWS4-HMAC-SHA256-PAYLOAD', 'STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER'];
const CHUNKS = [...SIGNED_CHUNKS, 'STREAMING-UNSIGNED-PAYLOAD-TRAILER'];

/** The ETag of some content, and its checksum if one is wanted, by the names of their headers. */
export type Digests = Readonly<Record<string, string>> & { readonly etag: string };

/** Bytes to store. They can be read once, and their digests are known after that. */
export class Content implements AsyncIterable<Uint8Array> {
  digests: Digests = { etag: '' };
  readonly #source: AsyncIterable<Uint8Array>;
  readonly #algorithm: ChecksumAlgorithm | undefined;
  readonly #verify: ((digests: Digests) => void) | undefined;

  constructor(source: AsyncIterable<Uint8Array>, algorithm?: ChecksumAlgorithm, verify?: (digests: Digests) => void) {
    this.#source = source;
    this.#algorithm = algorithm;
    this.#verify = verify;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    const md5 = createHash('md5');
    const checksum = this.#algorithm?.create();
    for await (const piece of this.#source) {
      md5.update(piece);
      checksum?.update(piece);
      yield piece;
    }
    const named = this.#algorithm && checksum && { [this.#algorithm.header]: checksum.digest().toString('base64') };
    this.digests = { ...named, etag: `"${md5.digest('hex')}"` };
    this.#verify?.(this.digests);
  }

  async whole(): Promise<Buffer> {
    const pieces: Uint8Array[] = [];
    for await (const piece of this) pieces.push(piece);
    return Buffer.concat(pieces);
  }
}

/**
 * The body of a request. Reading it ends with an error unless it has the length, signatures and checksums that were
 * declared.
 */
export class RequestBody {
  /** Read so far, without the framing of chunks. */
  sizeBytes = 0;
  readonly #request: S3Request;
  readonly #source: AsyncIterable<Buffer>;
  readonly #signatures: SignatureChain | undefined;
  readonly #trailer = new Map<string, string>();

  constructor(request: S3Request, source: AsyncIterable<Buffer>, signatures: SignatureChain | undefined) {
    this.#request = request;
    this.#source = source;
    this.#signatures = signatures;
  }

  /** Whether the head announces a body, which may still be empty. */
  get isAnnounced(): boolean {
    return this.#request.headers.has('transfer-encoding') || Number(this.#request.headers.get('content-length')) > 0;
  }

  async requireEmpty(operation: string): Promise<void> {
    if (!this.isAnnounced) return;
    for await (const piece of this.#decoded(Number.POSITIVE_INFINITY))
      if (piece.length > 0) throw new S3Error('UnexpectedContent', `${operation} takes no body.`);
  }

  /** @param fallback - The checksum to compute if the request declares none. */
  content(maxBytes: number, fallback?: ChecksumAlgorithm): Content {
    const { headers, method, query } = this.#request;
    if (!headers.has('content-length') && !headers.has('transfer-encoding'))
      throw invalid('MissingContentLength', 'content-length', undefined, 'the length of the body');
    const md5 = headers.get('content-md5');
    if (md5 !== undefined && !/^[A-Za-z0-9+/]{22}==$/.test(md5))
      throw invalid('InvalidDigest', 'content-md5', md5, '16 bytes in Base64');
    // The checksum in CompleteMultipartUpload is that of the object, not of the body.
    const declared = method === 'POST' && query.has('uploadId') ? undefined : this.#declaredChecksum();
    return new Content(this.#decoded(maxBytes), declared ?? fallback ?? namedAlgorithm(headers), (digests) => {
      if (md5 !== undefined)
        checkDigest('content-md5', md5, Buffer.from(digests.etag.slice(1, -1), 'hex').toString('base64'));
      for (const [name, value] of this.#trailer) {
        if (name !== declared?.header) throw invalid('InvalidRequest', 'trailer', name, 'what x-amz-trailer names');
        checkDigest(name, value, digests[name]);
      }
      if (declared === undefined) return;
      const { header } = declared;
      checkDigest(header, headers.get(header) ?? this.#trailer.get(header), digests[header]);
    });
  }

  #declaredChecksum(): ChecksumAlgorithm | undefined {
    const { headers, query } = this.#request;
    const declared = declaredAlgorithm(headers);
    const named = namedAlgorithm(headers);
    if (declared === undefined || named === undefined) return declared;
    if (declared !== named)
      throw invalid('BadDigest', 'checksum', declared.name, `${named.name}, which the request names`);
    // The JavaScript SDK presigns a URL before there is a body, and adds the checksum of no bytes.
    return query.get(declared.header) === declared.create().digest().toString('base64') ? undefined : declared;
  }

  async *#decoded(maxBytes: number): AsyncGenerator<Buffer> {
    const form = this.#request.headers.get('x-amz-content-sha256') ?? 'UNSIGNED-PAYLOAD';
    const isChunked = CHUNKS.includes(form);
    const sha256 = isChunked || form === 'UNSIGNED-PAYLOAD' ? undefined : createHash('sha256');
    const declaredBytes =
      this.#request.countHeader('x-amz-decoded-content-length') ??
      (isChunked ? undefined : this.#request.countHeader('content-length'));
    checkSize(declaredBytes ?? 0, maxBytes);
    const signatures = SIGNED_CHUNKS.includes(form) ? this.#signatures : undefined;
    for await (const piece of isChunked ? decodeChunks(this.#source, signatures, this.#trailer) : this.#source) {
      this.sizeBytes += piece.length;
      checkSize(this.sizeBytes, maxBytes);
      sha256?.update(piece);
      yield piece;
    }
    if (declaredBytes !== undefined && this.sizeBytes !== declaredBytes)
      throw invalid('IncompleteBody', 'size', this.sizeBytes, `the ${declaredBytes} bytes that were declared`);
    const hash = sha256?.digest('hex');
    if (hash !== undefined && hash !== form.toLowerCase())
      throw invalid('XAmzContentSHA256Mismatch', 'x-amz-content-sha256', form, `that of the body, ${hash}`);
  }
}

export function checkSize(sizeBytes: number, maxBytes: number): void {
  if (sizeBytes > maxBytes) throw invalid('EntityTooLarge', 'size', sizeBytes, `at most ${maxBytes} bytes`);
}

export function checkDigest(header: string, declared: string | undefined, computed: string | undefined): void {
  if (declared !== computed) throw invalid('BadDigest', header, declared, `that of the content, ${computed}`);
}
