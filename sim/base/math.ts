import stdAtan from '@stdlib/math-base-special-atan';
import stdCbrt from '@stdlib/math-base-special-cbrt';
import stdCos from '@stdlib/math-base-special-cos';
import stdExp from '@stdlib/math-base-special-exp';
import stdExpm1 from '@stdlib/math-base-special-expm1';
import stdLn from '@stdlib/math-base-special-ln';
import stdLog1p from '@stdlib/math-base-special-log1p';
import stdLog2 from '@stdlib/math-base-special-log2';
import stdPow from '@stdlib/math-base-special-pow';
import stdSin from '@stdlib/math-base-special-sin';

/**
 * The functions of `Math` whose last bit differs between engines, and between versions of one engine. These are made of
 * plain arithmetic, which gives the same bits everywhere. The types are written out, since users do not install stdlib.
 */

/** The angle, in radians, whose tangent is `x`. */
export const atan: (x: number) => number = stdAtan;
/** The cube root. */
export const cbrt: (x: number) => number = stdCbrt;
/** The cosine of an angle in radians. */
export const cos: (x: number) => number = stdCos;

/** A lookup table of the powers of two from 2^-64 to 2^64. */
const POWERS_OF_TWO = Float64Array.from({ length: 129 }, (_, i) => stdPow(2, i - 64));

/**
 * e to the power of `x`. Every sampled latency needs it, so usual arguments are scaled by a table instead of stdlib's
 * `ldexp`, which costs more than all the rest. The reduction and the polynomial are the same, and so is every bit.
 */
export function exp(x: number): number {
  const size = Math.abs(x);
  if (!(size > 1e-8 && size < 40)) return stdExp(x);
  const k = Math.trunc(Math.LOG2E * x + (x < 0 ? -0.5 : 0.5));
  const high = x - k * 0.6931471803691238;
  const low = k * 1.9082149292705877e-10;
  const r = high - low;
  const t = r * r;
  const tail = 0.00006613756321437934 + t * (-0.0000016533902205465252 + t * 4.1381367970572385e-8);
  const c = r - t * (0.16666666666666602 + t * (-0.0027777777777015593 + t * tail));
  return (1 - (low - (r * c) / (2 - c) - high)) * (POWERS_OF_TWO[k + 64] ?? 0);
}

/** `exp(x) - 1`, also accurate near 0. */
export const expm1: (x: number) => number = stdExpm1;
/** The natural logarithm, in place of `Math.log`. */
export const ln: (x: number) => number = stdLn;
/** `ln(1 + x)`, also accurate near 0. */
export const log1p: (x: number) => number = stdLog1p;
/** The logarithm to base 2. */
export const log2: (x: number) => number = stdLog2;
/** Raises `base` to a power. Use it in place of `Math.pow` and `**`. */
export const pow: (base: number, exponent: number) => number = stdPow;
/** The sine of an angle in radians. */
export const sin: (x: number) => number = stdSin;

export function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}
