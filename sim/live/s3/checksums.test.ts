import { expect, it } from 'vitest';
import { CHECKSUMS, combinedCrc } from './checksums.ts';

/** The standard check value of a CRC is that of "123456789". */
it.each([
  ['CRC32', 'cbf43926'],
  ['CRC32C', 'e3069283'],
  ['CRC64NVME', 'ae8b14860a799888'],
])('%s gives its check value, in pieces and combined from parts', (name, check) => {
  const algorithm = CHECKSUMS.find((each) => each.name === name);
  if (algorithm?.polynomial === undefined) throw new Error(`${name} is no CRC`);
  const sum = (...pieces: string[]) => {
    const digest = algorithm.create();
    for (const piece of pieces) digest.update(Buffer.from(piece));
    return digest.digest();
  };
  const pieces = ['123', '45678', '9'];
  expect(sum(...pieces).toString('hex')).toBe(check);
  const parts = pieces.map((piece) => ({ checksum: sum(piece), sizeBytes: piece.length }));
  expect(combinedCrc(algorithm.polynomial, parts)).toBe(sum(...pieces).toString('base64'));
});
