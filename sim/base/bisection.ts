const BISECTIONS = 64;

/** The lowest number from `least` to `most` that is enough. `isEnough` must be monotonic. */
export function lowestEnough(
  least: number,
  most: number,
  isEnough: (value: number) => boolean,
  steps = BISECTIONS,
): number {
  let low = least;
  let high = most;
  for (let step = 0; step < steps; step++) {
    const middle = (low + high) / 2;
    if (isEnough(middle)) high = middle;
    else low = middle;
  }
  return high;
}
