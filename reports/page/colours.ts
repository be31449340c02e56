/** Indexes of the style sheet's colours `--v0` to `--v7`. */
export const BLUE_INDEX = 0;
export const BLACK_INDEX = 5;
const COLOURS = 8;
/** The default colours of two runs that are shown side by side. */
export const SIDE_BY_SIDE_COLOUR_INDEXES: readonly number[] = [BLACK_INDEX, BLUE_INDEX];

/**
 * Assigns each variant one colour index for the whole page. Only the highlighted variant is blue. The baseline is
 * otherwise black, and the other variants follow in order. Indexes above 7 repeat the colours.
 */
export function assignVariantColours(
  variants: readonly string[],
  baseline: string,
  highlighted: string | undefined,
): number[] {
  let last = BLUE_INDEX;
  const isTaken = (index: number) =>
    index % COLOURS === BLUE_INDEX || (index === BLACK_INDEX && highlighted !== baseline);
  return variants.map((variant) => {
    if (variant === highlighted) return BLUE_INDEX;
    if (variant === baseline) return BLACK_INDEX;
    do last += 1;
    while (isTaken(last));
    return last;
  });
}

/** The CSS class that sets the property `--side` to a variant's colour. */
export function colourClass(colour: number): string {
  return `v${colour % COLOURS}`;
}
