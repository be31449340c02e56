import { invalid } from './errors.ts';

const SIGNATURE_PARAMETER = /^x-amz-(algorithm|credential|date|expires|signature|signedheaders)$/;

/** The head of a request: `/bucket/key?query`, or `/key?query` on a virtual host. */
export class S3Request {
  readonly method: string;
  /** The path as it was sent. It is never normalized: `a//b` and `a/../b` are keys of their own. */
  readonly rawPath: string;
  /** '' if the request names none. */
  readonly bucket: string;
  readonly key: string;
  readonly query: URLSearchParams;
  /** The request's headers, by name in lower case. The values of a repeated header are joined by commas. */
  readonly sentHeaders = new Map<string, string>();
  /** The same, and those that a presigner has moved into the query. */
  readonly headers: ReadonlyMap<string, string>;

  /** @param bucket - That of a virtual host. */
  constructor(method: string, url: string, headers: NodeJS.Dict<readonly string[]>, bucket?: string) {
    if (!url.startsWith('/')) throw invalid('InvalidURI', 'path', cut(url, '?')[0], 'one that begins with /');
    const [rawPath, query] = cut(url, '?');
    this.method = method;
    this.rawPath = rawPath;
    this.query = new URLSearchParams(query);
    for (const [name, values = []] of Object.entries(headers)) this.sentHeaders.set(name, values.join(','));
    this.headers = query === '' ? this.sentHeaders : new Map([...headersIn(this.query), ...this.sentHeaders]);
    const path = uriDecode(rawPath).slice(1);
    [this.bucket, this.key] = bucket === undefined ? cut(path, '/') : [bucket, path];
  }

  get isRead(): boolean {
    return this.method === 'GET' || this.method === 'HEAD';
  }

  /** Several SDKs name the operation. On an unknown virtual host, its key has been taken for a bucket. */
  get lacksKey(): boolean {
    return this.key === '' && this.parameter('x-id')?.endsWith('Object') === true;
  }

  parameter(name: string): string | undefined {
    return this.query.get(name) ?? undefined;
  }

  /** A parameter that is a whole number. */
  count(name: string): number | undefined {
    return parseCount(name, this.parameter(name));
  }

  /** A header that is a whole number. */
  countHeader(name: string): number | undefined {
    return parseCount(name, this.headers.get(name));
  }
}

export type Headers = Readonly<Record<string, string | number | undefined>>;

export interface Reply {
  /** 200 by default. */
  readonly status?: number;
  /** Headers whose value is undefined are not sent. */
  readonly headers?: Headers;
  readonly body?: Uint8Array | AsyncGenerator<Uint8Array> | undefined;
  /** For the access log: the size of the whole object, and the keys if the body names them. */
  readonly objectBytes?: number;
  readonly keys?: readonly string[];
}

/** What stands before and after the first separator. */
export function cut(text: string, separator: string): [before: string, after: string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + separator.length)];
}

export function uriDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalid('InvalidURI', 'path', text, 'percent-encoded UTF-8');
  }
}

/** Encodes all but the unreserved characters of RFC 3986. */
export function uriEncode(text: string): string {
  return encodeURIComponent(text).replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
}

export function uriEncodePath(path: string): string {
  return uriEncode(path).replaceAll('%2F', '/');
}

/** Node writes headers as Latin-1, so this is sent as UTF-8. */
export function headerValue(name: string, text: string): string {
  if (/\p{Cc}/u.test(text)) throw invalid('InvalidArgument', name, text, 'text without control characters');
  return Buffer.from(text).toString('latin1');
}

function* headersIn(query: URLSearchParams): Generator<[name: string, value: string]> {
  for (const [parameter, value] of query) {
    const name = parameter.toLowerCase();
    if (!name.startsWith('x-amz-') || SIGNATURE_PARAMETER.test(name)) continue;
    if (!/^[\w.!#$%&'*+^`|~-]+$/.test(name)) throw invalid('InvalidArgument', 'parameter', name, "a header's name");
    yield [name, headerValue(name, value)];
  }
}

function parseCount(name: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (!/^\d{1,15}$/.test(text)) throw invalid('InvalidArgument', name, text, 'a whole number, 0 or more');
  return Number(text);
}
