import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { WholeStore } from '../../store/testdata/whole-store.ts';
import { numbered, startRig } from '../testdata/s3-rig.ts';
import type { Access } from './access.ts';
import { startS3Endpoint } from './endpoint.ts';
import { newId, PARTS, STAGED, UPLOADS } from './layout.ts';
import { sweepParts } from './multipart.ts';
import { sweepStaged } from './staging.ts';

const md5 = (data: string | Buffer) => createHash('md5').update(data).digest();
const etag = (text: string) => `"${md5(text).toString('hex')}"`;
const TEXT = numbered(3_500);

describe('objects', () => {
  it('keeps bodies around the block size with their ETag and metadata', async () => {
    const { send, keys } = await startRig();
    const metadata = {
      'content-type': 'text/plain',
      'x-amz-meta-colour': 'green',
      'content-disposition': 'inline; filename=Ã¤',
    };
    for (const text of [0, 1, 1_000, 1_001, 3_000].map(numbered)) {
      expect((await send('PUT /box/a/../b', metadata, text)).headers.etag).toBe(etag(text));
      expect(await send('GET /box/a/../b')).toMatchObject({ text, headers: { ...metadata, etag: etag(text) } });
    }
    expect(await keys('')).toEqual(['.s3/buckets/box', 'box/a/../b']);
  });

  it('answers ranges and conditional reads', async () => {
    const { send } = await startRig();
    await send('PUT /box/k', {}, TEXT);
    const modified = (await send('HEAD /box/k')).headers['last-modified'] ?? '';
    for (const [headers, expected] of [
      [
        { range: 'bytes=990-2010' },
        { status: 206, text: TEXT.slice(990, 2_011), headers: { 'content-range': 'bytes 990-2010/3500' } },
      ],
      [{ range: 'bytes=-7' }, { text: TEXT.slice(-7) }],
      [{ range: 'bytes=3000-9999' }, { text: TEXT.slice(3_000) }],
      [{ range: 'bytes=3500-' }, { status: 416 }],
      [
        { range: 'bytes=1-2', 'if-range': '"old"' },
        { status: 200, text: TEXT },
      ],
      [{ 'if-none-match': etag(TEXT) }, { status: 304 }],
      [{ 'if-modified-since': modified }, { status: 304 }],
      [{ 'if-unmodified-since': modified }, { status: 200 }],
      [{ 'if-match': '"old"' }, { status: 412 }],
    ] as const)
      expect(await send('GET /box/k', headers)).toMatchObject(expected);
  });

  it('lets exactly one of several conditional writes win', async () => {
    const { send, keys } = await startRig();
    const race = async (headers: Record<string, string>, texts: string[]) => {
      const answers = await Promise.all(texts.map((text) => send('PUT /box/k', headers, text)));
      expect(answers.map(({ status }) => status).sort()).toEqual([200, 412, 412]);
      return (await send('GET /box/k')).text;
    };
    const winner = await race({ 'if-none-match': '*' }, ['a', 'b', 'c']);
    await race({ 'if-match': etag(winner) }, [`a${TEXT}`, `b${TEXT}`, `c${TEXT}`]);
    await expect.poll(() => keys(STAGED)).toEqual([]);
  });

  it('leaves the object as it was when a request is refused', async () => {
    const { send } = await startRig();
    await send('PUT /box/k', {}, 'old');
    for (const [line, headers, code] of [
      ['PUT /box/k', { 'content-md5': md5('other').toString('base64') }, 'BadDigest'],
      ['PUT /box/k', { 'x-amz-checksum-crc32': 'AAAAAA==' }, 'BadDigest'],
      ['PUT /box/k', { 'x-amz-content-sha256': '0'.repeat(64) }, 'XAmzContentSHA256Mismatch'],
      ['PUT /box/k', { 'x-amz-server-side-encryption': 'AES256' }, 'NotImplemented'],
      ['PUT /box/k', { 'content-range': 'bytes 0-3499/*' }, 'NotImplemented'],
      ['PUT /box/k', { origin: 'null' }, 'AccessDenied'],
      ['PUT /box/k?x-amz-copy-source=box/k', {}, 'UnexpectedContent'],
      ['PUT /box/k?X-Amz-Write-Offset-Bytes=2', {}, 'InvalidWriteOffset'],
      ['PUT /box/k?acl', {}, 'NotImplemented'],
      ['PUT /box/%ff', {}, 'InvalidURI'],
      [`PUT /box/${'k'.repeat(1_021)}`, {}, 'KeyTooLongError'],
      ['PUT /.s3', {}, 'InvalidBucketName'],
      ['POST /box?delete', {}, 'MalformedXML'],
    ] as const)
      expect((await send(line, headers, TEXT)).code, line).toBe(code);
    expect((await send('PUT /box/k', { 'x-amz-copy-source': '.s3/buckets/box' })).code).toBe('NoSuchBucket');
    expect((await send('DELETE /box')).code).toBe('BucketNotEmpty');
    expect((await send('GET /box/k')).text).toBe('old');
  });

  it('lists in pages, and deletes many keys exactly as they are written', async () => {
    const { send, keys } = await startRig();
    for (const key of [' 007 ', '7', 'a&lt;\r\u0001😀', 'd/1', 'd/2', 'e'])
      await send(`PUT /box/${encodeURIComponent(key)}`, {}, 'x');
    const first = await send('GET /box?list-type=2&delimiter=/&max-keys=4');
    expect(first.all('Key')).toEqual([' 007 ', '7', 'a&amp;lt;&#13;&#1;😀']);
    expect(first.all('Prefix')).toEqual(['', 'd/']);
    const second = await send(
      `GET /box?list-type=2&delimiter=/&continuation-token=${first.all('NextContinuationToken')}`,
    );
    expect(['Key', 'ETag', 'IsTruncated'].flatMap(second.all)).toEqual(['e', etag('x'), 'false']);
    const objects = [' 007 ', 'a&amp;lt;&#13;&#1;&#x1F600;', '<![CDATA[e]]>'].map(
      (key) => `<Object><Key>${key}</Key></Object>`,
    );
    await send('POST /box?delete', {}, `<Delete>\n${objects.join('\n')}</Delete>`);
    expect(await keys('box/')).toEqual(['box/7', 'box/d/1', 'box/d/2']);
  });

  it('writes a range and appends, without changing a copy', async () => {
    const { send } = await startRig();
    await send('PUT /box/k', { 'x-amz-write-offset-bytes': '0', 'content-type': 'a/b' }, TEXT);
    await send('PUT /box/copy', { 'x-amz-copy-source': 'box/k' });
    const patch = (range: string, more = {}) =>
      send('PATCH /box/k', { 'content-range': `bytes ${range}/*`, ...more }, 'new');
    const append = () => send('PUT /box/k', { 'x-amz-write-offset-bytes': '3500' }, '!');
    expect((await patch('999-1001', { 'if-match': etag(TEXT) })).status).toBe(200);
    expect((await patch('0-2', { 'if-match': etag(TEXT) })).status).toBe(412);
    expect((await patch('3501-3503')).code).toBe('InvalidRange');
    expect((await patch('0-3')).code).toBe('InvalidArgument');
    expect([(await append()).status, (await append()).code]).toEqual([200, 'InvalidWriteOffset']);
    expect(await send('GET /box/k')).toMatchObject({
      text: `${TEXT.slice(0, 999)}new${TEXT.slice(1_002)}!`,
      headers: { 'content-type': 'a/b' },
    });
    expect((await send('GET /box/copy')).text).toBe(TEXT);
  });

  it('answers 503 while no replica can be read', async () => {
    const { send, cluster } = await startRig();
    await send('PUT /box/k', {}, TEXT);
    for (const n of [1, 2, 3, 4]) cluster.world.crash(`data-${n}`, { mode: 'machine' });
    expect(await send('GET /box/k')).toMatchObject({ status: 503, headers: { 'retry-after': '1' } });
    expect((await send('PUT /box/k', {}, TEXT)).status).toBe(503);
  });
});

describe('streams', () => {
  it('stores a body as it arrives, and keeps it and a copy past the collection of orphans and garbage', async () => {
    const { open, send, keys, cluster } = await startRig();
    await send('PUT /box/source', {}, TEXT);
    await send('PUT /box/copy', { 'x-amz-copy-source': '/box/source' });
    await send('DELETE /box/source');
    const { outgoing, answer } = open('PUT /box/slow');
    outgoing.write(TEXT);
    await expect.poll(() => keys(STAGED)).toHaveLength(3);
    expect((await send('GET /box/slow')).code).toBe('NoSuchKey');
    cluster.run(240_000);
    outgoing.end('end');
    await answer;
    expect((await send('GET /box/slow')).text).toBe(`${TEXT}end`);
    expect((await send('GET /box/copy')).text).toBe(TEXT);
  });

  it('leaves nothing of a body whose connection breaks', async () => {
    const { open, keys } = await startRig();
    const { outgoing, answer } = open('PUT /box/k');
    outgoing.write(TEXT);
    await expect.poll(() => keys(STAGED)).toHaveLength(3);
    outgoing.destroy();
    await expect(answer).rejects.toThrow();
    await expect.poll(() => keys('')).toEqual(['.s3/buckets/box']);
  });

  it('stops reading for a client that has left, and records the download as cut off', async () => {
    const ended: Access[] = [];
    const { open, send } = await startRig(1_000, { onAccess: (access) => ended.push(access) });
    await send('PUT /box/k', {}, 'x'.repeat(200_000));
    const { outgoing, answer } = open('GET /box/k');
    outgoing.on('response', () => outgoing.destroy()).end();
    await expect(answer).rejects.toThrow();
    await expect.poll(() => ended.at(-1)).toMatchObject({ operation: 'GetObject', error: 'CutOff' });
    expect(ended.at(-1)?.sentBytes).toBeLessThan(200_000);
  });

  it('sweeps what a crash left, and nothing that is in use', async () => {
    const { store, keys } = await startRig();
    const later = new Date(store.now().getTime() + 25 * 3_600_000);
    const inUse = [`${PARTS}box/open/00001`, `${STAGED}${newId(later)}/0`, `${UPLOADS}box/open`];
    for (const key of [...inUse, `${PARTS}box/closed/00001`, `${STAGED}${newId(store.now())}/0`])
      await store.put(key, new Uint8Array(1));
    store.now = () => later;
    await Promise.all([sweepStaged(store), sweepParts(store)]);
    expect(await keys('')).toEqual(['.s3/buckets/box', ...inUse]);
  });
});

describe('multipart uploads', () => {
  const completion = (...parts: [number, string][]) =>
    `<CompleteMultipartUpload>${parts.map(([n, text]) => `<Part><PartNumber>${n}</PartNumber><ETag>${etag(text).replaceAll('"', '&quot;')}</ETag></Part>`).join('')}</CompleteMultipartUpload>`;

  it('joins the chosen parts, once, and deletes the others', async () => {
    const { send, keys } = await startRig(1 << 20);
    const large = 'x'.repeat(5 << 20);
    const upload = `/box/k?uploadId=${(await send('POST /box/k?uploads', { 'content-type': 'a/b' })).all('UploadId')}`;
    await send('PUT /box/a%20b%2B', {}, 'the end.');
    await send(`PUT ${upload}&partNumber=10`, {
      'x-amz-copy-source': 'box/a+b%2B',
      'x-amz-copy-source-range': 'bytes=4-6',
    });
    await send(`PUT ${upload}&partNumber=2`, {}, large);
    await send(`PUT ${upload}&partNumber=3`, {}, 'unused');
    expect((await send(`GET ${upload}&part-number-marker=2`)).all('PartNumber')).toEqual(['3', '10']);
    const complete = (...parts: [number, string][]) => send(`POST ${upload}`, {}, completion(...parts));
    expect((await complete([3, 'unused'], [10, 'end'])).code).toBe('EntityTooSmall');
    expect((await complete([10, 'end'], [3, 'unused'])).code).toBe('InvalidPartOrder');
    expect((await complete([3, 'other'])).code).toBe('InvalidPart');
    const expected = `"${md5(Buffer.concat([md5(large), md5('end')])).toString('hex')}-2"`;
    const twice = await Promise.all([1, 2].map(() => complete([2, large], [10, 'end'])));
    expect(twice.flatMap(({ all }) => all('ETag'))).toEqual([expected, expected]);
    expect(await send('GET /box/k', { range: 'bytes=-5' })).toMatchObject({
      text: 'xxend',
      headers: { 'content-type': 'a/b' },
    });
    expect((await send('GET /box/k?partNumber=2')).text).toBe('end');
    expect(await keys('.s3/')).toEqual(['.s3/buckets/box']);
  });

  it('lists open uploads, and aborts one with its parts', async () => {
    const { send, keys } = await startRig();
    for (const key of ['z', 'd/1', 'd/2', 'a']) await send(`POST /box/${key}?uploads`);
    const page = await send('GET /box?uploads&delimiter=/&max-uploads=2');
    expect(['Key', 'Prefix', 'IsTruncated'].flatMap(page.all)).toEqual(['a', '', 'd/', 'true']);
    const upload = `/box/a?uploadId=${page.all('UploadId')}`;
    await send(`PUT ${upload}&partNumber=1`, {}, TEXT);
    expect((await send(`DELETE ${upload}`)).status).toBe(204);
    expect((await send(`POST ${upload}`, {}, completion([1, TEXT]))).code).toBe('NoSuchUpload');
    expect(await keys(PARTS)).toEqual([]);
  });
});

describe('access', () => {
  it('refuses unsigned requests where keys are given', async () => {
    const { send, keys } = await startRig(1_000, { keys: { id: 'secret' } });
    expect((await send('PUT /box')).code).toBe('AccessDenied');
    expect(await keys('')).toEqual([]);
  });

  it('does not listen beyond loopback without keys', async () => {
    // The port is invalid, so nothing would listen even without the guard.
    await expect(startS3Endpoint(new WholeStore().client, { host: '0.0.0.0', port: -1 })).rejects.toThrow(
      'needs access keys',
    );
  });
});
