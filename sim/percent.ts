/** A share of one as text, to so many significant digits without trailing zeros, or with fixed decimals. */
export function percent(
  share: number,
  precision: { readonly digits: number } | { readonly decimals: number } = { digits: 4 },
): string {
  const value = 100 * share;
  return `${'digits' in precision ? Number(value.toPrecision(precision.digits)) : value.toFixed(precision.decimals)} %`;
}
