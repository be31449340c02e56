import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { RequestBody } from './payload.ts';
import { S3Request } from './request.ts';
import { authenticate } from './signature.ts';

/** Keys, requests and signatures are the examples of the Amazon S3 API Reference, "Authenticating Requests". */

const SECRETS = new Map([['AKIAIOSFODNN7EXAMPLE', 'wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY']]);
const CREDENTIAL = 'AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request';
const HOST = 'examplebucket.s3.amazonaws.com';
const NOW_MS = Date.UTC(2013, 4, 24);

function signed(method: string, url: string, more: Record<string, string>, signature: string): S3Request {
  const headers = {
    host: HOST,
    'x-amz-date': '20130524T000000Z',
    'x-amz-content-sha256': 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855',
    ...more,
  };
  const authorization = `AWS4-HMAC-SHA256 Credential=${CREDENTIAL},SignedHeaders=${Object.keys(headers).sort().join(';')},Signature=${signature}`;
  return new S3Request(
    method,
    url,
    Object.fromEntries(Object.entries({ ...headers, authorization }).map(([name, value]) => [name, [value]])),
  );
}

describe('Signature Version 4', () => {
  it.each([
    ['GET', '/test.txt', { range: 'bytes=0-9' }, 'f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41'],
    [
      'PUT',
      '/test$file.text',
      {
        date: 'Fri, 24 May 2013 00:00:00 GMT',
        'x-amz-storage-class': 'REDUCED_REDUNDANCY',
        'x-amz-content-sha256': '44ce7dd67c959e0d3524ffac1771dfbba87d2b6b4b4e99e42034a8b803f8b072',
      },
      '98ad721746da40c64f1a55b78f14c238d841ea1380cd77a1b5971af0ece108bd',
    ],
    ['GET', '/?lifecycle', {}, 'fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543'],
    ['GET', '/?prefix=J&max-keys=2', {}, '34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7'],
  ])('accepts %s %s only as it was signed', (method, url, headers, signature) => {
    const request = signed(method, url, headers, signature);
    expect(() => authenticate(request, SECRETS, NOW_MS)).not.toThrow();
    expect(() => authenticate(signed('DELETE', url, headers, signature), SECRETS, NOW_MS)).toThrow('is wrong');
    expect(() => authenticate(signed(method, `${url}x`, headers, signature), SECRETS, NOW_MS)).toThrow('is wrong');
    expect(() => authenticate(request, new Map(), NOW_MS)).toThrow('is not known');
    expect(() => authenticate(request, SECRETS, NOW_MS + 16 * 60_000)).toThrow('within 15 minutes');
    request.sentHeaders.set('x-amz-copy-source', 'a/b');
    expect(() => authenticate(request, SECRETS, NOW_MS)).toThrow('must be signed');
  });

  it('accepts a presigned URL until it expires', () => {
    const query = new URLSearchParams({
      'X-Amz-Algorithm': 'AWS4-HMAC-SHA256',
      'X-Amz-Credential': CREDENTIAL,
      'X-Amz-Date': '20130524T000000Z',
      'X-Amz-Expires': '86400',
      'X-Amz-SignedHeaders': 'host',
      'X-Amz-Signature': 'aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404',
    });
    const request = new S3Request('GET', `/test.txt?${query}`, { host: [HOST] });
    expect(() => authenticate(request, SECRETS, NOW_MS + 86_400_000)).not.toThrow();
    expect(() => authenticate(request, SECRETS, NOW_MS + 86_401_000)).toThrow('has expired');
  });

  it.each([
    {
      form: 'STREAMING-AWS4-HMAC-SHA256-PAYLOAD',
      more: { 'content-length': '66824' },
      seed: '4f232c4386841ef735655705268965c44a0e4690baa4adea153f7db9fa80a0a9',
      chunks: [
        'ad80c730a21e5b8d04586a2213dd63b9a0e99e0e2307b0ade35a65485a288648',
        '0055627c9e194cb4542bae2aa5492e3c1575bbb81b612b7d234b86a503ef5497',
        'b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9',
      ],
      trailer: '',
    },
    {
      form: 'STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER',
      more: { 'x-amz-trailer': 'x-amz-checksum-crc32c' },
      seed: '106e2a8a18243abcf37539882f36619c00e2dfc72633413f02d3b74544bfeb8e',
      chunks: [
        'b474d8862b1487a5145d686f57f013e54db672cee1c953b3010fb58501ef5aa2',
        '1c1344b170168f8e65b41376b44b20fe354e373826ccbbe2c1d40a8cae51e5c7',
        '2ca2aba2005185cf7159c6277faf83795951dd77a3a99e6e65d5c9f85863f992',
      ],
      trailer:
        'x-amz-checksum-crc32c:sOO8/Q==\r\nx-amz-trailer-signature:d81f82fc3505edab99d459891051a732e8730629a2e4a59689829ca17fe2e435\r\n',
    },
  ])('verifies each chunk of $form', async ({ form, more, seed, chunks, trailer }) => {
    const headers = {
      host: 's3.amazonaws.com',
      'content-encoding': 'aws-chunked',
      'x-amz-content-sha256': form,
      'x-amz-decoded-content-length': '66560',
      'x-amz-storage-class': 'REDUCED_REDUNDANCY',
      ...more,
    };
    const request = signed('PUT', '/examplebucket/chunkObject.txt', headers, seed);
    request.sentHeaders.set('transfer-encoding', 'chunked');
    const wire = `${[65_536, 1_024, 0].map((size, i) => `${size.toString(16)};chunk-signature=${chunks[i]}\r\n${'a'.repeat(size)}`).join('\r\n')}${trailer}\r\n`;
    const read = async (text: string) => {
      // The first piece ends between CR and LF.
      const pieces = Readable.from(text.match(/.{1,87}/gs)?.map((piece) => Buffer.from(piece)) ?? []);
      return String(
        await new RequestBody(request, pieces, authenticate(request, SECRETS, NOW_MS)).content(1e6).whole(),
      );
    };
    expect(await read(wire)).toBe('a'.repeat(66_560));
    await expect(read(wire.replace('aaaa', 'aaab'))).rejects.toThrow('signature of the chunk');
    await expect(read(wire.replace(/.\r\n\r\n$/, '0\r\n\r\n'))).rejects.toThrow('is wrong');
    await expect(read(wire.slice(0, 500))).rejects.toThrow('ends within a chunk');
  });
});
