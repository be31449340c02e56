import { invalid } from './errors.ts';

/** The head of a request, path-style: `/bucket/key?query`. */
export class S3Request {
  readonly method: string;
  /** As it was sent. It is never normalized: `a//b` and `a/../b` are keys of their own. */
  readonly rawPath: string;
  /** '' if the path has none. */
  readonly bucket: string;
  readonly key: string;
  readonly query: URLSearchParams;
  /** By name in lower case. The values of a repeated header are joined by commas. */
  readonly headers = new Map<string, string>();

  constructor(method: string, url: string, headers: NodeJS.Dict<readonly string[]>) {
    const [rawPath, query] = cut(url, '?');
    this.method = method;
    this.rawPath = rawPath;
    [this.bucket, this.key] = cut(uriDecode(rawPath).slice(1), '/');
    this.query = new URLSearchParams(query);
    for (const [name, values = []] of Object.entries(headers)) this.headers.set(name, values.join(','));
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
  /** Those that are undefined are left out. */
  readonly headers?: Headers;
  readonly body?: Uint8Array | AsyncGenerator<Uint8Array> | undefined;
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

function parseCount(name: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (!/^\d{1,15}$/.test(text)) throw invalid('InvalidArgument', name, text, 'a whole number, 0 or more');
  return Number(text);
}
