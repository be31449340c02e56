import { type IncomingHttpHeaders, request } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { WholeStore } from '../../store/testdata/whole-store.ts';
import { type S3Options, startS3Endpoint } from '../s3/endpoint.ts';
import { Store } from '../s3/store.ts';

interface Answer {
  readonly status: number | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
  /** The code of an error. */
  readonly code: string | undefined;
  /** The contents of the elements of this name. */
  all(element: string): string[];
}

/**
 * An endpoint on a real socket before a simulated store, with the bucket `box`. Virtual time runs while an operation is
 * open.
 */
export async function startRig(blockBytes = 1_000, options: Partial<S3Options> = {}, ofGateways: object = {}) {
  const cluster = new WholeStore('s3', 0, { blockBytes }, ofGateways);
  const { client, kernel } = cluster;
  const pump = setInterval(() => client.open > 0 && kernel.runUntil(() => client.open === 0, kernel.nowMs + 60_000), 1);
  const errors: unknown[] = [];
  const endpoint = await startS3Endpoint(client, {
    host: '127.0.0.1',
    port: 0,
    onError: (error) => errors.push(error),
    ...options,
  });
  onTestFinished(async () => {
    await endpoint.close();
    clearInterval(pump);
    if (errors.length > 0) throw errors[0];
  });

  /** Sends the head of a request like `PUT /box/key`. */
  function open(line: string, headers: Record<string, string> = {}) {
    const [method, path] = line.split(' ');
    const outgoing = request({ host: '127.0.0.1', port: endpoint.port, method, path, headers });
    const answer = new Promise<Answer>((resolve, reject) => {
      outgoing.on('error', reject).on('response', (response) =>
        buffer(response).then((body) => {
          const text = body.toString();
          const all = (name: string) =>
            [...text.matchAll(new RegExp(`<${name}>([^<]*)<`, 'g'))].map(([, content = '']) => content);
          resolve({ status: response.statusCode, headers: response.headers, text, code: all('Code')[0], all });
        }, reject),
      );
    });
    return { outgoing, answer };
  }

  function send(line: string, headers: Record<string, string> = {}, body = ''): Promise<Answer> {
    const { outgoing, answer } = open(line, headers);
    if (body !== '') outgoing.write(Buffer.from(body));
    outgoing.end();
    return answer;
  }

  const store = new Store(client);
  const keys = async (prefix: string) => (await store.entries(prefix, [])).map(({ key }) => key);
  await send('PUT /box');
  return { cluster, store, open, send, keys };
}

/** Text in which no stretch repeats. */
export function numbered(length: number): string {
  return Array.from({ length: Math.ceil(length / 2) + 1 }, (_, i) => i)
    .join(' ')
    .slice(0, length);
}
