/**
 * Rounds a measured value to 6 significant digits, so that records stay small. Whole numbers stay exact: they may be
 * counts. `toPrecision` is exact decimal arithmetic, the same on every machine, but slow. Scaling by an exact power of
 * ten gives the same result unless the value is almost halfway between two results.
 */
export function roundValue(value: number): number {
  if (Number.isInteger(value)) return value;
  if (value > 1e-9 && value < 1e6) {
    let scale = 1;
    while (value * scale < 1e5) scale *= 10;
    const digits = Math.round(value * scale);
    if (Math.abs(digits - value * scale) < 0.499) return digits / scale;
  }
  return Number(value.toPrecision(6));
}

/** Rounds a time to microseconds, which is enough to order events and drops floating-point noise. */
export function roundTime(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** Rounds as {@link roundValue} does, but returns null for a value that is missing or not finite. */
export function roundNullable(value: number | null): number | null {
  return value === null || !Number.isFinite(value) ? null : roundValue(value);
}
