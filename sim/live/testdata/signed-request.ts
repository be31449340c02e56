import { createHash, createHmac } from 'node:crypto';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { uriEncode, uriEncodePath } from '../s3/request.ts';

/** Made-up credentials, which `serve` takes from its environment. */
export const CREDENTIALS = {
  EVENKEEL_SECRET: 'a-made-up-cluster-secret-for-tests',
  EVENKEEL_ACCESS_KEY: 'TEST',
  EVENKEEL_SECRET_KEY: 'a-made-up-secret-key',
};

export interface RequestParts {
  readonly query?: Readonly<Record<string, string | number>>;
  /** By name in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** By default the made-up key. */
  readonly key?: { readonly id: string; readonly secret: string } | undefined;
}

export const sha256 = (bytes: string | Buffer) => createHash('sha256').update(bytes).digest('hex');
const hmac = (key: Buffer, text: string) => createHmac('sha256', key).update(text).digest();

/** The options of an S3 request for `bucket/key` to loopback, with Signature Version 4. */
export function signedRequest(port: number, method: string, name: string, parts: RequestParts = {}) {
  const { query = {}, body } = parts;
  const { id, secret } = parts.key ?? { id: CREDENTIALS.EVENKEEL_ACCESS_KEY, secret: CREDENTIALS.EVENKEEL_SECRET_KEY };
  const payload = body === undefined ? 'UNSIGNED-PAYLOAD' : sha256(body);
  const time = new Date().toISOString().replace(/[-:]|\.\d+/g, '');
  const scope = `${time.slice(0, 8)}/us-east-1/s3/aws4_request`;
  const path = `/${uriEncodePath(name)}`;
  const search = sorted(query)
    .map(([key, value]) => `${key}=${uriEncode(String(value))}`)
    .join('&');
  const signed = {
    ...parts.headers,
    host: `127.0.0.1:${port}`,
    'x-amz-date': time,
    'x-amz-content-sha256': payload,
  };
  const names = Object.keys(signed).sort().join(';');
  const lines = sorted(signed).map((header) => header.join(':'));
  const canonical = [method, path, search, ...lines, '', names, payload].join('\n');
  const key = scope.split('/').reduce<Buffer>(hmac, Buffer.from(`AWS4${secret}`));
  const signature = hmac(key, ['AWS4-HMAC-SHA256', time, scope, sha256(canonical)].join('\n')).toString('hex');
  const credential = `${id}/${scope}`;
  const authorization = `AWS4-HMAC-SHA256 Credential=${credential}, SignedHeaders=${names}, Signature=${signature}`;
  const headers = { ...signed, authorization };
  return { host: '127.0.0.1', port, method, path: search ? `${path}?${search}` : path, headers };
}

/** `fetch` would normalize the key. */
export async function sendSigned(port: number, method: string, name: string, parts: RequestParts = {}) {
  const { body = '' } = parts;
  const sent = request({ ...signedRequest(port, method, name, { ...parts, body }), agent: false });
  const reply: IncomingMessage = (await once(sent.end(body), 'response'))[0];
  return { status: reply.statusCode, headers: reply.headers, body: await buffer(reply) };
}

function sorted<Value>(values: Readonly<Record<string, Value>>): [string, Value][] {
  return Object.entries(values).sort(([a], [b]) => (a < b ? -1 : 1));
}
