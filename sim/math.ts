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
/** e to the power of `x`. */
export const exp: (x: number) => number = stdExp;
/** `exp(x) - 1`, also accurate near 0. */
export const expm1: (x: number) => number = stdExpm1;
/** The natural logarithm, in place of `Math.log`. */
export const ln: (x: number) => number = stdLn;
/** `ln(1 + x)`, also accurate near 0. */
export const log1p: (x: number) => number = stdLog1p;
/** The logarithm to base 2. */
export const log2: (x: number) => number = stdLog2;
/** In place of `Math.pow` and `**`. */
export const pow: (base: number, exponent: number) => number = stdPow;
/** The sine of an angle in radians. */
export const sin: (x: number) => number = stdSin;
