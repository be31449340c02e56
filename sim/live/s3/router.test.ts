import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { numbered, startRig } from '../testdata/s3-rig.ts';

const TEXT = numbered(2_500);
const digest = (algorithm: string) => createHash(algorithm).update(TEXT).digest('base64');
const configuration = (content: string) => `<CreateBucketConfiguration>\n${content}</CreateBucketConfiguration>`;

describe('virtual hosts', () => {
  it('takes the bucket from names below localhost and below the domain', async () => {
    const { send, keys } = await startRig(1_000, { domain: 'store.localhost' });
    await send('PUT /', { host: 'a.b.localhost' });
    for (const [host, path] of [
      ['box.localhost:9000', '/report.pdf'],
      ['BOX.Store.localhost.', '/box/nested'],
      ['a.b.store.localhost', '/dotted'],
      ['store.localhost', '/box/by-path'],
      ['s3.localhost', '/box/short-name'],
    ] as const) {
      await send(`PUT ${path}`, { host }, path);
      expect((await send(`GET ${path}`, { host })).text).toBe(path);
    }
    expect((await send('PUT /box/k', { host: 'none.localhost' }, 'x')).code).toBe('NoSuchBucket');
    expect(await keys('a')).toEqual(['a.b/dotted']);
    expect(await keys('b')).toEqual(['box/box/nested', 'box/by-path', 'box/report.pdf', 'box/short-name']);
  });

  it.each(['fotos', 'fo', 'my_photos'])('never takes a request for %s.localhost to another bucket', async (name) => {
    const { send, keys } = await startRig();
    await send('PUT /box/a', {}, 'kept');
    const host = `${name}.localhost`;
    expect((await send('DELETE /box/a', { host })).code).toBe('NoSuchBucket');
    expect((await send('PUT /box/b', { host }, 'astray')).code).toBe('NoSuchBucket');
    expect(await keys('b')).toEqual(['box/a']);
  });

  it('keeps web pages out', async () => {
    const { send } = await startRig(1_000, { domain: 's3.test' });
    expect((await send('GET /', { host: 'box.s3.test' })).all('Name')).toEqual(['box']);
    expect((await send('GET /', { host: 'box.localhost', origin: 'null' })).status).toBe(403);
    for (const host of ['localhost.page.test', 'mylocalhost', 'box.mys3.test', '127.0.0.1.page.test'])
      expect((await send('GET /', { host })).status, host).toBe(403);
  });
});

describe('what a request asks for', () => {
  it('is refused without any effect if it would not be done', async () => {
    const { send, keys } = await startRig();
    await send('PUT /box/k', {}, 'old');
    const copy = { 'x-amz-copy-source': 'box/k' };
    for (const [line, headers, body, code] of [
      ['PUT /report.pdf', {}, '%PDF', 'MalformedXML'],
      ['PUT /report.xml', {}, '<Report/>', 'MalformedXML'],
      ['PUT /empty.txt?x-id=PutObject', {}, '', 'InvalidRequest'],
      ['PUT /new', {}, configuration('<Colour>red</Colour>'), 'MalformedXML'],
      ['PUT /new', {}, configuration('<Tags><Tag><Key>a</Key></Tag></Tags>'), 'NotImplemented'],
      ['PUT /new', { 'x-amz-object-ownership': 'ObjectWriter' }, '', 'NotImplemented'],
      ['PUT /box/k', { 'x-amz-of-next-year': '1' }, 'new', 'NotImplemented'],
      ['PUT /box/k', { 'x-amz-tagging': 'private' }, 'new', 'NotImplemented'],
      ['PUT /box/k', { 'x-amz-expected-bucket-owner': '123' }, 'new', 'AccessDenied'],
      ['PUT /box/k', { 'if-unmodified-since': new Date(0).toUTCString() }, 'new', 'NotImplemented'],
      ['PUT /box/k', { 'x-amz-checksum-xxhash3': 'AAAA' }, 'new', 'InvalidRequest'],
      ['PUT /box/k', { 'x-amz-checksum-sha512': digest('sha512') }, 'new', 'BadDigest'],
      ['PUT /box/k', { 'x-amz-checksum-md5': digest('md5'), 'x-amz-checksum-algorithm': 'SHA1' }, TEXT, 'BadDigest'],
      ['PUT /box/k', { 'x-amz-decoded-content-length': '1' }, '1\r\nx\r\n0\r\n\r\n', 'IncompleteBody'],
      ['PUT /box/k?x-amz-checksum-sha256=AAAA', {}, 'new', 'BadDigest'],
      ['PUT /box/k', { 'x-amz-write-offset-bytes': '3', 'x-amz-meta-a': 'b' }, 'new', 'InvalidRequest'],
      ['PATCH /box/k', { 'content-range': 'bytes 0-0/1' }, 'n', 'InvalidRange'],
      ['PUT /box/copy', { ...copy, 'x-amz-copy-source-range': 'bytes=0-1' }, '', 'NotImplemented'],
      ['PUT /box/copy', { ...copy, 'x-amz-metadata-directive': 'MERGE' }, '', 'InvalidArgument'],
      ['POST /box/k?uploads', {}, 'new', 'UnexpectedContent'],
      ['POST /box/k?uploads', { 'x-amz-checksum-type': 'FULL_OBJECT' }, '', 'InvalidRequest'],
      ['DELETE /box/k', { 'if-none-match': '*' }, '', 'NotImplemented'],
      ['DELETE /box/k?x-amz-if-match-size=4', {}, '', 'PreconditionFailed'],
      ['DELETE /box?prefix=k', {}, '', 'NotImplemented'],
      ['POST /box?delete', {}, '<Delete><Object><Key>k</Key><Etag>1</Etag></Object></Delete>', 'MalformedXML'],
      ['GET /box/k?partNumber=1', { range: 'bytes=0-0' }, '', 'InvalidRequest'],
      ['GET /box?list-type=3', {}, '', 'InvalidArgument'],
    ] as const)
      expect((await send(line, headers, body)).code, `${line} ${Object.keys(headers)}`).toBe(code);
    expect(await keys('')).toEqual(['.s3/buckets/box', 'box/k']);
    expect((await send('GET /box/k')).text).toBe('old');
  });

  it('may be a default, an ignored header, or the empty checksum of a presigned URL', async () => {
    const { send } = await startRig();
    const query = 'x-amz-checksum-crc32=AAAAAA%3D%3D&x-amz-sdk-checksum-algorithm=CRC32&X-Amz-Meta-A=b&x-id=PutObject';
    await send(`PUT /box/k?${query}`, { 'x-amz-acl': 'private', 'x-amz-storage-class': 'GLACIER' }, '123456789');
    expect((await send('GET /box/k?x-amz-checksum-mode=ENABLED')).headers).toMatchObject({
      'x-amz-checksum-crc32': 'y/Q5Jg==',
      'x-amz-meta-a': 'b',
    });
  });

  it("keeps a bucket's region", async () => {
    const { send } = await startRig();
    const create = async (region: string) =>
      (await send('PUT /far', {}, configuration(`<LocationConstraint>${region}</LocationConstraint>`))).status;
    expect([await create('eu-west-1'), await create('eu-west-1'), await create('eu-west-2')]).toEqual([200, 200, 409]);
    expect((await send('GET /far?location')).text).toContain('>eu-west-1<');
    expect((await send('GET /?bucket-region=us-east-1')).all('Name')).toEqual(['box']);
  });

  it("gives a copy the checksum that is asked for, or else its source's", async () => {
    const { send } = await startRig();
    await send('PUT /box/k', { 'x-amz-checksum-sha512': digest('sha512') }, TEXT);
    const copy = (more = {}) => send('PUT /box/copy', { 'x-amz-copy-source': 'box/k', ...more });
    expect((await copy()).all('ChecksumSHA512')).toEqual([digest('sha512')]);
    expect((await copy({ 'x-amz-checksum-algorithm': 'SHA256' })).all('ChecksumSHA256')).toEqual([digest('sha256')]);
    const { headers } = await send('HEAD /box/copy', { 'x-amz-checksum-mode': 'ENABLED' });
    expect([headers['x-amz-checksum-sha256'], headers['x-amz-checksum-sha512']]).toEqual([digest('sha256'), undefined]);
  });

  it('verifies what a completion declares, also when it is repeated', async () => {
    const { send } = await startRig();
    const upload = `/box/a%20b?uploadId=${(await send('POST /box/a%20b?uploads')).all('UploadId')}`;
    const crc = { 'x-amz-checksum-crc32': 'y/Q5Jg==' };
    const { etag } = (await send(`PUT ${upload}&partNumber=1`, crc, '123456789')).headers;
    const part = `<Part><PartNumber>1</PartNumber><ETag>${etag}</ETag></Part>`;
    const complete = (headers: Record<string, string>) =>
      send(`POST ${upload}`, headers, `<CompleteMultipartUpload>${part}</CompleteMultipartUpload>`);
    const abort = await send(`DELETE ${upload}`, { 'x-amz-if-match-initiated-time': 'Fri, 01 Jan 1999 00:00:00 GMT' });
    expect(abort.status).toBe(412);
    for (const statusOfObject of [404, 200]) {
      expect((await complete({ 'x-amz-mp-object-size': '8' })).code).toBe('InvalidRequest');
      expect((await complete({ 'x-amz-checksum-crc32': 'AAAAAA==' })).code).toBe('BadDigest');
      expect((await complete({ ...crc, 'x-amz-checksum-type': 'COMPOSITE' })).code).toBe('BadDigest');
      expect((await send('HEAD /box/a%20b')).status).toBe(statusOfObject);
      const { all } = await complete({ ...crc, 'x-amz-mp-object-size': '9', host: 'localhost:9000' });
      expect(['Location', 'ChecksumType'].flatMap(all)).toEqual(['http://localhost:9000/box/a%20b', 'FULL_OBJECT']);
    }
  });
});
