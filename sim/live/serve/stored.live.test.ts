import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { copyOf, jsonAt, optionalJsonAt, SAMPLES } from '../../testdata/stored.ts';
import { EVENKEEL, eventually, SERVE, Serving } from '../testdata/serving.ts';
import { CREDENTIALS, type RequestParts, sendSigned, sha256 } from '../testdata/signed-request.ts';

/** Serves the data folders that earlier releases wrote. They keep their ports, so the tests run one by one. */

/** What a data folder holds. Objects are named `bucket/key`. */
interface Manifest {
  readonly buckets: string[];
  readonly objects: Record<string, StoredObject>;
  readonly deleted: string[];
  readonly openUpload?: { name: string; uploadId: string; etags: string[]; sha256: string };
}

interface StoredObject {
  readonly sha256: string;
  readonly headers?: Record<string, string>;
  /** The SHA-256 of each part. */
  readonly parts?: string[];
  /** The SHA-256 of ranges such as `0-99`. */
  readonly ranges?: Record<string, string>;
}

/** One way to start a sample. */
interface Start {
  /** Where in the archive the cluster file is. */
  readonly folder?: string;
  /** The file with the key that `serve` generated. The environment then gives it no key and no secret. */
  readonly keys?: string;
  readonly remove?: string[];
  /** Folders, each with the one that takes its place. */
  readonly replace?: Record<string, string>;
  /** The nodes that run. */
  readonly only?: string[];
  /** The objects that `recover --accept-loss` gives up. The cluster must halt until then. */
  readonly lost?: string[];
  /** What `status --json` must come to say. */
  readonly status?: object;
  /** By node, words that none of its notes in `status --json` may have. */
  readonly withoutNote?: Record<string, string>;
}

describe.each(SAMPLES.filter(({ format }) => format.startsWith('serve-')))('$format/$name', (sample) => {
  const starts = Object.entries<Start>(optionalJsonAt(sample.folder, 'starts.json'));

  it.each(starts.length > 0 ? starts : [['as it was stopped', {}]])('is served %s', async (_name, start) => {
    const { folder: inner = '', remove = [], replace = {}, lost = [] } = start;
    const folder = join(copyOf(sample), inner);
    const manifest: Manifest = jsonAt(sample.folder, 'manifest.json');
    for (const path of [...remove, ...Object.keys(replace)]) rmSync(join(folder, path), { recursive: true });
    for (const [path, other] of Object.entries(replace)) renameSync(join(folder, other), join(folder, path));

    const key = start.keys === undefined ? undefined : keyIn(join(folder, start.keys));

    const first = await serve(folder, start);
    if (lost.length > 0) await acceptLoss(folder, start);
    for (const name of lost) forget(manifest, name);
    const s3 = await clientOf(first, key);
    await verify(s3, manifest);
    await checkStatus(folder, start);
    await write(s3, manifest);
    await verify(s3, manifest);
    expect(await first.stop('SIGTERM')).toBe(0);

    // The folder now has entries of both releases.
    const second = await serve(folder, start);
    await verify(await clientOf(second, key), manifest);
    expect(await second.stop('SIGTERM')).toBe(0);
  });
});

/** The cluster file stays as it was, unless another program has one of its ports. */
async function serve(folder: string, start: Start, moves = 3): Promise<Serving> {
  const only = start.only === undefined ? [] : ['--only', start.only.join()];
  const serving = new Serving(folder, ['cluster.yaml', ...only], SERVE, environmentOf(start));
  onTestFinished(async ({ task }) => {
    await serving.stop('SIGTERM');
    if (task.result?.state === 'fail') process.stderr.write(`${serving.output}\n`);
  });
  await serving.prints(/supervisor pid|in use/);
  if (!serving.output.includes('in use')) return serving;
  expect(moves, serving.output).toBeGreaterThan(0);
  await serving.stop('SIGTERM');
  const file = join(folder, 'cluster.yaml');
  const text = readFileSync(file, 'utf8').replace(/(?<=[pP]ort"?: ?)\d+/g, (port) => String(Number(port) + 500));
  writeFileSync(file, text);
  return serve(folder, start, moves - 1);
}

const environmentOf = ({ keys }: Start) => (keys === undefined ? CREDENTIALS : {});

function keyIn(file: string): RequestParts['key'] {
  const [, id = '', secret = ''] = /key_id = (\S+).*secret_access_key = (\S+)/s.exec(readFileSync(file, 'utf8')) ?? [];
  return { id, secret };
}

async function run(folder: string, start: Start, command: string, ...options: string[]) {
  const ran = new Serving(folder, [command, 'cluster.yaml', ...options], EVENKEEL, environmentOf(start));
  return { code: await ran.ended, output: ran.output };
}

/** A data node's stored mark halts the cluster. Until that node has registered, there is nothing to recover. */
async function acceptLoss(folder: string, start: Start): Promise<void> {
  await eventually(async () => expect(await run(folder, start, 'recover')).toMatchObject({ code: 1 }));
  expect(await run(folder, start, 'recover', '--accept-loss')).toMatchObject({ code: 0 });
}

async function checkStatus(folder: string, start: Start): Promise<void> {
  const { status, withoutNote } = start;
  const ask = async () => JSON.parse((await run(folder, start, 'status', '--json')).output);
  // A repair may still be under way, and on a busy machine a node may be suspect for a moment.
  if (status !== undefined) await eventually(async () => expect(await ask()).toMatchObject(status));
  for (const [name, words] of Object.entries(withoutNote ?? {})) {
    const { notes } = (await ask()).nodes.find((node: { name: string }) => node.name === name);
    expect(notes.join('\n')).not.toContain(words);
  }
}

type Client = Awaited<ReturnType<typeof clientOf>>;

/** The client repeats a request after a 503, which has no effect. */
async function clientOf(serving: Serving, key: RequestParts['key']) {
  const endpoint = /S3.*?http:\/\/127\.0\.0\.1:(\d+)/;
  await serving.prints(endpoint);
  const port = Number(endpoint.exec(serving.output)?.[1]);
  return async (status: number, method: string, name: string, parts?: RequestParts) => {
    const reply = await eventually(async () => {
      const each = await sendSigned(port, method, name, { ...parts, key });
      expect(each.status, `${method} ${name}`).not.toBe(503);
      return each;
    });
    expect(reply.status, `${method} ${name}`).toBe(status);
    return reply;
  };
}

async function verify(s3: Client, { buckets, objects, deleted }: Manifest): Promise<void> {
  for (const [name, { sha256: whole, headers = {}, parts = [], ranges = {} }] of Object.entries(objects)) {
    const reply = await s3(200, 'GET', name, { headers: { 'x-amz-checksum-mode': 'ENABLED' } });
    expect(sha256(reply.body), name).toBe(whole);
    expect(reply.headers, name).toMatchObject(headers);
    for (const [at, part] of parts.entries())
      expect(sha256((await s3(206, 'GET', name, { query: { partNumber: at + 1 } })).body), name).toBe(part);
    for (const [range, part] of Object.entries(ranges))
      expect(sha256((await s3(206, 'GET', name, { headers: { range: `bytes=${range}` } })).body), name).toBe(part);
  }
  for (const name of deleted) await s3(404, 'GET', name);
  expect(elementsOf((await s3(200, 'GET', '')).body, 'Name')).toEqual(buckets);
  const listed: string[] = [];
  for (const bucket of buckets) {
    const { body } = await s3(200, 'GET', bucket, { query: { 'list-type': 2, 'encoding-type': 'url' } });
    for (const key of elementsOf(body, 'Key')) listed.push(`${bucket}/${decodeURIComponent(key.replaceAll('+', ' '))}`);
  }
  expect(listed.sort()).toEqual(Object.keys(objects).sort());
}

/** Completes the open upload, and adds, overwrites and deletes an object. The manifest follows. */
async function write(s3: Client, manifest: Manifest): Promise<void> {
  const { buckets, objects, openUpload } = manifest;
  const [overwritten = '', deleted = ''] = Object.keys(objects);
  if (openUpload !== undefined) {
    const { name, uploadId, etags } = openUpload;
    const parts = etags.map((etag, at) => `<Part><PartNumber>${at + 1}</PartNumber><ETag>${etag}</ETag></Part>`);
    const body = `<CompleteMultipartUpload>${parts.join('')}</CompleteMultipartUpload>`;
    await s3(200, 'POST', name, { query: { uploadId }, body });
    objects[name] = { sha256: openUpload.sha256 };
  }
  for (const name of [`${buckets[0]}/new`, overwritten]) {
    await s3(200, 'PUT', name, { body: name });
    objects[name] = { sha256: sha256(name) };
  }
  await s3(204, 'DELETE', deleted);
  forget(manifest, deleted);
}

function forget({ objects, deleted }: Manifest, name: string): void {
  delete objects[name];
  deleted.push(name);
}

function elementsOf(xml: Buffer, name: string): string[] {
  return [...String(xml).matchAll(new RegExp(`<${name}>(.*?)</${name}>`, 'g'))].map(([, text = '']) => text);
}
