/** Indexes of the style sheet's colours `--v0` to `--v7`. */
export const BLUE_INDEX = 0;
export const BLACK_INDEX = 5;
/** The default colours of two runs that are shown side by side. */
export const SIDE_BY_SIDE_COLOUR_INDEXES: readonly number[] = [BLACK_INDEX, BLUE_INDEX];

/**
 * Assigns each variant one colour index for the whole page. The baseline is black, its rival is blue, and the other
 * variants follow in order. Indexes above 7 repeat the colours.
 */
export function assignVariantColours(
  variants: readonly string[],
  baseline: string,
  rival: string | undefined,
): number[] {
  const others = variants.filter((variant) => variant !== baseline && variant !== rival);
  return variants.map((variant) => {
    if (variant === rival || variants.length === 1) return BLUE_INDEX;
    if (variant === baseline) return BLACK_INDEX;
    const place = others.indexOf(variant) + 1;
    return place < BLACK_INDEX ? place : place + 1;
  });
}

/** The CSS class that sets the property `--side` to a variant's colour. */
export function colourClass(colour: number): string {
  return `v${colour % 8}`;
}
