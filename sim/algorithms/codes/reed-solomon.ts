/**
 * Systematic Reed–Solomon over GF(2⁸). At each offset, shard i holds the value at x = i of one polynomial of degree
 * below k. So encoding, decoding and repair are one operation: interpolate k known shards, and evaluate at others.
 *
 * Source: I. Reed and G. Solomon, "Polynomial codes over certain finite fields" (1960). Bit-exact with the Rust crate
 * `reed-solomon-erasure`.
 */

export interface Shard {
  readonly position: number;
  readonly bytes: Uint8Array;
}

/** x⁸ + x⁴ + x³ + x² + 1. */
const POLYNOMIAL = 0x11d;
const ORDER = 255;

const powers = new Uint8Array(ORDER);
const logarithms = new Uint8Array(ORDER + 1);
for (let exponent = 0, power = 1; exponent < ORDER; exponent++) {
  powers[exponent] = power;
  logarithms[power] = exponent;
  power = (power << 1) ^ (power & 0x80 ? POLYNOMIAL : 0);
}

/** A word holds one byte for each of four wanted shards, so one table lookup multiplies for all four. */
const LANES = 4;
/** Known shards that are added to the sums in one pass. */
const GROUP = 4;
/** Reused by every call, and small enough for the processor's cache. */
const sums = new Int32Array(16_384);
const products = new Int32Array(GROUP * 256);

/** Fills the `wanted` shards between two offsets from exactly k `known` ones. All positions must be distinct. */
export function interpolate(known: readonly Shard[], wanted: readonly Shard[], start: number, end: number): void {
  for (let first = 0; first < wanted.length; first += LANES) {
    const lanes = wanted.slice(first, first + LANES);
    for (let offset = start; offset < end; offset += sums.length) {
      const length = Math.min(sums.length, end - offset);
      sums.fill(0, 0, length);
      for (let next = 0; next < known.length; next += GROUP) {
        const group = known.slice(next, next + GROUP);
        for (const [slot, { position }] of group.entries()) tabulate(256 * slot, weights(known, position, lanes));
        products.fill(0, 256 * group.length);
        accumulate(
          group.map(({ bytes }) => bytes.subarray(offset)),
          length,
        );
      }
      for (const [lane, { bytes }] of lanes.entries()) extract(8 * lane, bytes, offset, length);
    }
  }
}

function weights(known: readonly Shard[], from: number, lanes: readonly Shard[]): number {
  return lanes.reduce((word, { position }, lane) => word | (weight(known, from, position) << (8 * lane)), 0);
}

/** The Lagrange basis polynomial of position `from`, evaluated at `to`. */
function weight(known: readonly Shard[], from: number, to: number): number {
  let exponent = 0;
  for (const { position } of known) {
    if (position !== from) exponent += ORDER + (logarithms[to ^ position] ?? 0) - (logarithms[from ^ position] ?? 0);
  }
  return powers[exponent % ORDER] ?? 0;
}

/** Multiplies four weights by every byte. Multiplication is linear, so doubling and adding give all products. */
function tabulate(table: number, factors: number): void {
  for (let bit = 1, word = factors; bit < 256; bit <<= 1) {
    for (let rest = table; rest < table + bit; rest++) products[bit + rest] = word ^ (products[rest] ?? 0);
    word = ((word & 0x7f7f7f7f) << 1) ^ (((word >>> 7) & 0x01010101) * (POLYNOMIAL & 0xff));
  }
}

/** A short group repeats its first shard, with products of zero. */
function accumulate([a = new Uint8Array(), b = a, c = a, d = a]: readonly Uint8Array[], length: number): void {
  const into = sums;
  const table = products;
  for (let i = 0; i < length; i++) {
    const ab = (table[a[i] ?? 0] ?? 0) ^ (table[256 + (b[i] ?? 0)] ?? 0);
    const cd = (table[512 + (c[i] ?? 0)] ?? 0) ^ (table[768 + (d[i] ?? 0)] ?? 0);
    into[i] = (into[i] ?? 0) ^ ab ^ cd;
  }
}

function extract(shift: number, bytes: Uint8Array, offset: number, length: number): void {
  const from = sums;
  for (let i = 0; i < length; i++) bytes[offset + i] = (from[i] ?? 0) >> shift;
}
