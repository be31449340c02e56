import { expect, it } from 'vitest';
import { startRig } from '../testdata/s3-rig.ts';
import { isPathStyle } from './path-style.ts';
import { cut, S3Request } from './request.ts';

it('takes NAME.localhost for the endpoint only if NAME is no bucket and the path makes sense', async () => {
  const { store } = await startRig();
  const sdk = { 'user-agent': ['aws-sdk-js/3'] };
  for (const [name, line, headers, expected] of [
    ['store', 'PUT /box/k?x-id=PutObject', sdk, true],
    ['store', 'GET /box?list-type=2', {}, true],
    ['store', 'GET /?x-id=ListBuckets', sdk, true],
    ['store', 'PUT /new/', sdk, true],
    ['store', 'GET /', {}, true],
    ['missing', 'GET /', sdk, false],
    ['box', 'PUT /box/k', sdk, false],
    ['box', 'GET /', {}, false],
    ['missing', 'PUT /', sdk, false],
    ['missing', 'GET /?list-type=2', {}, false],
    ['missing', 'PUT /folder/k', sdk, false],
    ['missing', 'DELETE /box?x-id=DeleteObject', sdk, false],
    ['missing', 'PUT /empty.txt', { 'user-agent': ['curl/8'] }, false],
    ['missing', 'PUT /empty.txt', { ...sdk, 'content-type': ['text/plain'] }, false],
    ['missing', 'PUT /empty.txt', { ...sdk, 'x-amz-checksum-crc32': ['AAAAAA=='] }, false],
  ] as const)
    expect(await isPathStyle(new S3Request(...cut(line, ' '), headers), name, store), `${name} ${line}`).toBe(expected);
  await expect(isPathStyle(new S3Request('PUT', '/store', sdk), 'store', store)).rejects.toThrow('Set s3.domain');
});
