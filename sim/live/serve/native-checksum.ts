import { useNativeCrc32c } from '../../algorithms/hashes/hash.ts';

/** Computes CRC-32C with the processor's instruction. False if the library has no binary for this machine. */
export async function loadNativeChecksum(): Promise<boolean> {
  const library = await import('@node-rs/crc32').catch(() => undefined);
  useNativeCrc32c(library?.crc32c);
  return library !== undefined;
}
