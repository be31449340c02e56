import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import { byName } from '../../base/names.ts';
import { invalid, S3Error } from './errors.ts';
import { cut, type S3Request, uriDecode, uriEncode, uriEncodePath } from './request.ts';

/** Source: Amazon S3 API Reference, "Authenticating Requests (AWS Signature Version 4)". */

const ALGORITHM = 'AWS4-HMAC-SHA256';
const MAX_SKEW_MS = 15 * 60_000;
const MAX_EXPIRES_S = 7 * 86_400;

/** What a request says about its signature, in the header `Authorization` or in the query of a presigned URL. */
interface Claim {
  readonly credential: string;
  readonly signedHeaders: readonly string[];
  readonly signature: string;
  /** The time of signing, such as 20130524T000000Z. */
  readonly time: string;
  readonly payloadHash: string;
  /** Only of a presigned URL. */
  readonly expiresS?: number;
}

/** The signatures of one request: that of its head, then one for each chunk, each of which signs the one before. */
export class SignatureChain {
  readonly #key: Buffer;
  readonly #context: string;
  #previous = '';

  constructor(secret: string, time: string, scope: string) {
    this.#key = scope.split('/').reduce<Buffer>(hmac, Buffer.from(`AWS4${secret}`));
    this.#context = `${time}\n${scope}`;
  }

  /** The signature must fit one of the forms. */
  verifyHead(signature: string, canonicalRequests: readonly string[]): void {
    this.#verify('request', signature, ALGORITHM, canonicalRequests.map(sha256));
  }

  verifyChunk(signature: string, chunkHash: string): void {
    this.#verify('chunk', signature, `${ALGORITHM}-PAYLOAD`, [`${this.#previous}\n${sha256('')}\n${chunkHash}`]);
  }

  verifyTrailer(signature: string, trailer: string): void {
    this.#verify('trailer', signature, `${ALGORITHM}-TRAILER`, [`${this.#previous}\n${sha256(trailer)}`]);
  }

  #verify(what: string, signature: string, algorithm: string, contents: readonly string[]): void {
    const fits = (content: string) =>
      timingSafeEqual(Buffer.from(signature, 'hex'), hmac(this.#key, `${algorithm}\n${this.#context}\n${content}`));
    if (!/^[0-9a-f]{64}$/.test(signature) || !contents.some(fits))
      throw new S3Error('SignatureDoesNotMatch', `The signature of the ${what} is wrong. Check the secret key.`);
    this.#previous = signature;
  }
}

/** Verifies the head of a request; `RequestBody` verifies its body. Any region is accepted. @throws S3Error */
export function authenticate(request: S3Request, secrets: ReadonlyMap<string, string>, nowMs: number): SignatureChain {
  const claim = request.parameter('X-Amz-Algorithm') === ALGORITHM ? claimInQuery(request) : claimInHeader(request);
  checkTime(claim, nowMs);
  const [, id = '', scope = '', day] = /^(.+)\/((\d{8})\/[^/]*\/s3\/aws4_request)$/.exec(claim.credential) ?? [];
  if (day !== claim.time.slice(0, 8))
    throw invalid(
      'AuthorizationHeaderMalformed',
      'Credential',
      claim.credential,
      `KEY/${claim.time.slice(0, 8)}/REGION/s3/aws4_request`,
    );
  const secret = secrets.get(id);
  if (secret === undefined) throw new S3Error('InvalidAccessKeyId', `The access key '${id}' is not known.`);
  // Otherwise the holder of a presigned PUT could add x-amz-copy-source and copy any object.
  for (const name of request.sentHeaders.keys()) {
    const mustBeSigned = name === 'host' || (name.startsWith('x-amz-') && name !== 'x-amz-content-sha256');
    if (mustBeSigned && !claim.signedHeaders.includes(name))
      throw new S3Error('AccessDenied', `The header ${name} must be signed.`);
  }
  // Some clients sign the path as they send it, others in its canonical encoding. Both name the same key.
  const paths = new Set([request.rawPath, uriEncodePath(uriDecode(request.rawPath))]);
  const chain = new SignatureChain(secret, claim.time, scope);
  chain.verifyHead(
    claim.signature,
    [...paths].map((path) => canonicalRequest(request, path, claim)),
  );
  return chain;
}

function claimInHeader({ sentHeaders: headers }: S3Request): Claim {
  const [algorithm, rest] = cut(headers.get('authorization') ?? '', ' ');
  if (algorithm !== ALGORITHM)
    throw new S3Error('AccessDenied', `Requests must be signed with Signature Version 4 (${ALGORITHM}).`);
  const payloadHash = headers.get('x-amz-content-sha256');
  if (payloadHash === undefined)
    throw invalid('InvalidRequest', 'x-amz-content-sha256', undefined, 'the SHA-256 of the body, or UNSIGNED-PAYLOAD');
  const fields = new Map(rest.split(',').map((field) => cut(field.trim(), '=')));
  const dateMs = Date.parse(headers.get('date') ?? '');
  return {
    credential: fields.get('Credential') ?? '',
    signedHeaders: fields.get('SignedHeaders')?.split(';') ?? [],
    signature: fields.get('Signature') ?? '',
    time: headers.get('x-amz-date') ?? (Number.isNaN(dateMs) ? '' : basicTime(dateMs)),
    payloadHash,
  };
}

function claimInQuery({ query }: S3Request): Claim {
  return {
    credential: query.get('X-Amz-Credential') ?? '',
    signedHeaders: query.get('X-Amz-SignedHeaders')?.split(';') ?? [],
    signature: query.get('X-Amz-Signature') ?? '',
    time: query.get('X-Amz-Date') ?? '',
    payloadHash: 'UNSIGNED-PAYLOAD',
    expiresS: Number(query.get('X-Amz-Expires')),
  };
}

function checkTime({ time, expiresS }: Claim, nowMs: number): void {
  const form = /^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)$/;
  const ageMs = nowMs - Date.parse(time.replace(form, '$1-$2-$3:$4:$5'));
  if (!form.test(time) || Number.isNaN(ageMs))
    throw invalid('AccessDenied', 'x-amz-date', time, `a time like ${basicTime(nowMs)}`);
  if (ageMs < -MAX_SKEW_MS || (expiresS === undefined && ageMs > MAX_SKEW_MS))
    throw invalid('RequestTimeTooSkewed', 'x-amz-date', time, `within 15 minutes of ${basicTime(nowMs)}`);
  if (expiresS === undefined) return;
  if (!(expiresS >= 1 && expiresS <= MAX_EXPIRES_S))
    throw invalid('AccessDenied', 'X-Amz-Expires', expiresS, `1 to ${MAX_EXPIRES_S} seconds`);
  if (ageMs > expiresS * 1_000) throw new S3Error('AccessDenied', 'The presigned URL has expired.');
}

function canonicalRequest({ method, query, sentHeaders: headers }: S3Request, path: string, claim: Claim): string {
  const parameters = [...query]
    .filter(([name]) => name !== 'X-Amz-Signature')
    .map(([name, value]) => [uriEncode(name), uriEncode(value)] as const)
    .sort((a, b) => byName(a[0], b[0]) || byName(a[1], b[1]))
    .map((pair) => pair.join('='));
  const lines = claim.signedHeaders.map((name) => `${name}:${(headers.get(name) ?? '').replace(/[ \t]+/g, ' ')}`);
  return [method, path, parameters.join('&'), ...lines, '', claim.signedHeaders.join(';'), claim.payloadHash].join(
    '\n',
  );
}

function basicTime(ms: number): string {
  return new Date(ms).toISOString().replace(/[-:]|\.\d+/g, '');
}

function hmac(key: Buffer, text: string): Buffer {
  return createHmac('sha256', key).update(text).digest();
}

/** Node decodes headers as Latin-1, so this hashes the bytes that were sent. */
function sha256(text: string): string {
  return createHash('sha256').update(text, 'latin1').digest('hex');
}
