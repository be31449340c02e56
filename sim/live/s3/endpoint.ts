import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import type { StoreClient } from '../../store/client/client.ts';
import { InvalidRequest } from '../../store/client/validate.ts';
import { S3Error } from './errors.ts';
import { sweepParts } from './multipart.ts';
import { Payload } from './payload.ts';
import { type Reply, S3Request } from './request.ts';
import { route } from './router.ts';
import { authenticate } from './signature.ts';
import { sweepStaged } from './staging.ts';
import { Store } from './store.ts';
import { xmlReply } from './xml.ts';

export interface S3Options {
  /** Secret keys by access key id. Without any, signatures are not checked and only loopback is allowed. */
  readonly keys?: Readonly<Record<string, string>> | undefined;
  readonly host: string;
  /** 0 for any that is free. */
  readonly port: number;
  /** The location of all buckets: us-east-1 by default. */
  readonly region?: string | undefined;
  /** Key and certificate in PEM, for HTTPS. */
  readonly tls?: { readonly key: string; readonly cert: string } | undefined;
  /** Gets unexpected errors, downloads that were cut off, and failures of the sweep. */
  readonly onError?: ((error: unknown) => void) | undefined;
}

export interface S3Endpoint {
  readonly port: number;
  /** Sends all further operations through another client, such as one with new settings. */
  use(client: StoreClient): void;
  /** Stops listening. Open requests have five seconds to end. */
  close(): Promise<void>;
}

const IDLE_MS = 300_000;
const CLOSE_MS = 5_000;
const SWEEP_EVERY_MS = 600_000;

/** Serves the S3 API over a client of the store. The endpoint has no state of its own, so a cluster may have many. */
export async function startS3Endpoint(client: StoreClient, options: S3Options): Promise<S3Endpoint> {
  const { host, port, tls, region = 'us-east-1', onError = () => {} } = options;
  const secrets = new Map(Object.entries(options.keys ?? {}));
  if (secrets.size === 0 && !isLoopback(host))
    throw new Error(`The S3 endpoint needs access keys to listen on ${host}. Without keys, use 127.0.0.1.`);
  const store = new Store(client);

  async function answer(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const id = randomUUID();
    response.setHeader('x-amz-request-id', id);
    try {
      const request = new S3Request(incoming.method ?? '', incoming.url ?? '', incoming.headersDistinct);
      const signatures = secrets.size > 0 ? authenticate(request, secrets, store.now().getTime()) : undefined;
      if (signatures === undefined) refuseWebPages(request);
      const payload = new Payload(request, bodyOf(incoming, response), signatures);
      await send(response, await route({ request, payload, store, region }));
    } catch (error) {
      if (response.headersSent && error instanceof Error && !('code' in error && isDisconnect(error.code))) {
        // The query may hold a signature.
        const path = incoming.url?.split('?')[0];
        onError(new Error(`the download of ${path} was cut off (request ${id}): ${error.message}`));
      }
      // After the head has gone out, only a cut connection tells the client that the body is incomplete.
      if (response.headersSent || incoming.socket.destroyed) return void response.destroy();
      const { code, message, status, headers } = asS3Error(error, onError);
      await send(response, xmlReply('Error', { Code: code, Message: message, RequestId: id }, { status, headers }));
    }
    // Many clients read the answer only when they have sent their whole body.
    incoming.resume();
  }

  // A body may take any time as long as it moves.
  const timeouts = { requestTimeout: 0, headersTimeout: 60_000, keepAliveTimeout: 120_000 };
  const server = tls === undefined ? createServer(timeouts) : createTlsServer({ ...timeouts, ...tls });
  const listener = (incoming: IncomingMessage, response: ServerResponse) =>
    void answer(incoming, response).catch(onError);
  server.setTimeout(IDLE_MS).on('request', listener).on('checkContinue', listener).on('checkExpectation', listener);
  await once(server.listen(port, host), 'listening');
  server.on('error', onError);
  const sweeps = setInterval(() => Promise.all([sweepStaged(store), sweepParts(store)]).catch(onError), SWEEP_EVERY_MS);
  return {
    port: (server.address() as AddressInfo).port,
    use(next) {
      store.client = next;
    },
    async close() {
      clearInterval(sweeps);
      const limit = setTimeout(() => server.closeAllConnections(), CLOSE_MS);
      await new Promise((closed) => server.close(closed));
      clearTimeout(limit);
    },
  };
}

function isDisconnect(code: unknown): boolean {
  return typeof code === 'string' && /^(ERR_STREAM_|ECONNRESET|EPIPE)/.test(code);
}

function isLoopback(host: string): boolean {
  return /^(localhost|127(\.\d+){3}|::1|\[::1\])$/i.test(host);
}

/** Without keys, any page in the user's browser could reach loopback: directly, or by a name that it resolves to 127.0.0.1. */
function refuseWebPages({ headers }: S3Request): void {
  if (headers.has('origin') || !isLoopback(headers.get('host')?.replace(/:\d+$/, '') ?? 'localhost'))
    throw new S3Error(
      'AccessDenied',
      'Without access keys, requests must name a loopback address as Host and have no Origin.',
    );
}

/** A client that waits for 100 Continue sends its body only when a handler reads it. */
async function* bodyOf(incoming: IncomingMessage, response: ServerResponse): AsyncGenerator<Buffer> {
  if (/100-continue/i.test(incoming.headers.expect ?? '')) response.writeContinue();
  yield* incoming.iterator({ destroyOnReturn: false });
}

async function send(response: ServerResponse, { status = 200, headers = {}, body }: Reply): Promise<void> {
  const setHead = () => {
    response.statusCode = status;
    // Some clients look for ETag in this spelling only.
    for (const [name, value] of Object.entries(headers))
      if (value !== undefined) response.setHeader(name === 'etag' ? 'ETag' : name, value);
  };
  if (body === undefined || body instanceof Uint8Array) {
    setHead();
    response.end(body);
    return;
  }
  // The head waits for the first block, so that an unreadable object gets an error document.
  const first = await body.next();
  setHead();
  if (!first.done) response.write(first.value);
  await pipeline(body, response);
}

function asS3Error(error: unknown, onError: (error: unknown) => void): S3Error {
  if (error instanceof S3Error) return error;
  if (error instanceof InvalidRequest) return new S3Error('InvalidArgument', error.message);
  onError(error);
  return new S3Error('InternalError', 'The endpoint failed. Its log has the cause.');
}
