import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { CRC32_POLYNOMIAL } from '../../algorithms/hashes/crc32.ts';
import { CRC32C_POLYNOMIAL, crc32c } from '../../algorithms/hashes/hash.ts';
import { invalid } from './errors.ts';

export const CHECKSUM_ALGORITHM = 'x-amz-checksum-algorithm';
export const CHECKSUM_TYPE = 'x-amz-checksum-type';

interface Digest {
  update(bytes: Uint8Array): unknown;
  digest(): Buffer;
}

/** One of the checksums that S3 clients send beside or instead of Content-MD5. Its values are written in Base64. */
export interface ChecksumAlgorithm {
  readonly name: string;
  readonly header: string;
  readonly element: string;
  readonly create: () => Digest;
  /** The polynomial in reflected form, if the algorithm is a CRC. */
  readonly polynomial: bigint | undefined;
}

const NVME_POLYNOMIAL = 0x9a6c9329ac4bc9b5n;

export const CHECKSUMS: readonly ChecksumAlgorithm[] = [
  algorithm('CRC32', () => digest32(crc32), BigInt(CRC32_POLYNOMIAL)),
  algorithm('CRC32C', () => digest32(crc32c), BigInt(CRC32C_POLYNOMIAL)),
  algorithm('CRC64NVME', crc64nvme, NVME_POLYNOMIAL),
  algorithm('SHA1', () => createHash('sha1')),
  algorithm('SHA256', () => createHash('sha256')),
  algorithm('SHA512', () => createHash('sha512')),
  algorithm('MD5', () => createHash('md5')),
];

/** The algorithm that a request asks for by its name. */
export function namedAlgorithm(headers: ReadonlyMap<string, string>): ChecksumAlgorithm | undefined {
  const name = headers.get(CHECKSUM_ALGORITHM) || headers.get('x-amz-sdk-checksum-algorithm');
  return name ? requireAlgorithm(name) : undefined;
}

/** The algorithm of which a request gives a value, in a header or in the trailer. */
export function declaredAlgorithm(headers: ReadonlyMap<string, string>): ChecksumAlgorithm | undefined {
  const names = new Set([...headers.keys()].filter((name) => /^x-amz-checksum-(?!(algorithm|mode|type)$)/.test(name)));
  const inTrailer = headers.get('x-amz-trailer');
  if (inTrailer) names.add(inTrailer.toLowerCase());
  return names.size === 0 ? undefined : requireAlgorithm([...names].join(', '));
}

function requireAlgorithm(text: string): ChecksumAlgorithm {
  const found = CHECKSUMS.find(({ name, header }) => name === text.toUpperCase() || header === text);
  if (found !== undefined) return found;
  throw invalid('InvalidRequest', 'checksum', text, `one of ${CHECKSUMS.map(({ name }) => name).join(', ')}`);
}

interface SummedPart {
  readonly checksum: Buffer;
  readonly sizeBytes: number;
}

/** The checksum of the parts' checksums, and their number. */
export function compositeChecksum({ create }: ChecksumAlgorithm, parts: readonly SummedPart[]): string {
  const digest = create();
  for (const { checksum } of parts) digest.update(checksum);
  return `${digest.digest().toString('base64')}-${parts.length}`;
}

/**
 * The CRC of all parts together from theirs: crc(AB) = crc(A) · x^(bits of B) + crc(B), as in zlib's `crc32_combine`.
 */
export function combinedCrc(polynomial: bigint, parts: readonly SummedPart[]): string {
  const bits = polynomial.toString(2).length;
  const one = 1n << BigInt(bits - 1);
  const times = (a: bigint, b: bigint) => {
    let product = 0n;
    for (let bit = one, term = b; bit > 0n; bit >>= 1n, term = timesX(term, polynomial)) if (a & bit) product ^= term;
    return product;
  };
  const powers = new Map([[0, one]]);
  const xTo = (exponent: number): bigint => {
    const power =
      powers.get(exponent) ??
      (exponent % 2 === 1 ? timesX(xTo(exponent - 1), polynomial) : times(xTo(exponent / 2), xTo(exponent / 2)));
    powers.set(exponent, power);
    return power;
  };
  let crc = 0n;
  for (const { checksum, sizeBytes } of parts)
    crc = times(crc, xTo(8 * sizeBytes)) ^ BigInt(`0x${checksum.toString('hex')}`);
  return Buffer.from(crc.toString(16).padStart(bits / 4, '0'), 'hex').toString('base64');
}

function timesX(value: bigint, polynomial: bigint): bigint {
  return value & 1n ? (value >> 1n) ^ polynomial : value >> 1n;
}

function algorithm(name: string, create: () => Digest, polynomial?: bigint): ChecksumAlgorithm {
  return { name, header: `x-amz-checksum-${name.toLowerCase()}`, element: `Checksum${name}`, create, polynomial };
}

function digest32(step: (bytes: Uint8Array, crc: number) => number): Digest {
  const crc = Buffer.alloc(4);
  return { update: (bytes) => crc.writeUInt32BE(step(bytes, crc.readUInt32BE())), digest: () => crc };
}

const NVME_TABLE = Array.from({ length: 256 }, (_, byte) => {
  let crc = BigInt(byte);
  for (let bit = 0; bit < 8; bit++) crc = timesX(crc, NVME_POLYNOMIAL);
  return crc;
});
const NVME_HIGH = Int32Array.from(NVME_TABLE, (crc) => Number(crc >> 32n));
const NVME_LOW = Int32Array.from(NVME_TABLE, (crc) => Number(crc & 0xffffffffn));

/** The default of aws-cli. It works on two halves, since a BigInt for each byte is too slow. */
function crc64nvme(): Digest {
  const crc = Buffer.alloc(8);
  return {
    update(bytes) {
      let high = ~crc.readInt32BE(0);
      let low = ~crc.readInt32BE(4);
      for (let i = 0; i < bytes.length; i++) {
        const row = (low ^ (bytes[i] ?? 0)) & 0xff;
        low = ((low >>> 8) | (high << 24)) ^ (NVME_LOW[row] ?? 0);
        high = (high >>> 8) ^ (NVME_HIGH[row] ?? 0);
      }
      crc.writeInt32BE(~high, 0);
      crc.writeInt32BE(~low, 4);
    },
    digest: () => crc,
  };
}
