import { expect, it, onTestFinished } from 'vitest';
import { crc32c, useNativeCrc32c } from '../../algorithms/hashes/hash.ts';
import { loadNativeChecksum } from './native-checksum.ts';

it('gives the checksums that stored blocks have, for any seed, alignment and length', async () => {
  const bytes = Uint8Array.from({ length: 70_000 }, (_, i) => (i * i) >> 3).subarray(3);
  const checksums = () =>
    [0, 1, -5, 0xffff_ffff].flatMap((seed) => [1_030, 4_099, 69_997].map((end) => crc32c(bytes, seed, 6, end)));
  const portable = checksums();
  onTestFinished(() => useNativeCrc32c(undefined));
  expect(await loadNativeChecksum()).toBe(true);
  expect(checksums()).toEqual(portable);
});
