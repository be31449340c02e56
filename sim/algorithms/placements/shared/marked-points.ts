/** Unsigned points on a circle, with the indices of their owners. */
export interface MarkedPoints {
  readonly points: Uint32Array;
  readonly owners: Int32Array;
}

export function markedPoints(count: number): MarkedPoints {
  return { points: new Uint32Array(count), owners: new Int32Array(count) };
}

const digitMask = 0x7ff;

/** A stable radix sort with 11-bit digits. It overwrites its input. */
export function sorted(marked: MarkedPoints): MarkedPoints {
  const spare = markedPoints(marked.points.length);
  sortByDigit(marked, 0, spare);
  sortByDigit(spare, 11, marked);
  sortByDigit(marked, 22, spare);
  return spare;
}

function sortByDigit({ points, owners }: MarkedPoints, shift: number, into: MarkedPoints): void {
  const starts = new Int32Array(digitMask + 2);
  for (let i = 0; i < points.length; i++) {
    const next = (((points[i] ?? 0) >>> shift) & digitMask) + 1;
    starts[next] = (starts[next] ?? 0) + 1;
  }
  for (let digit = 1; digit < starts.length; digit++) starts[digit] = (starts[digit] ?? 0) + (starts[digit - 1] ?? 0);
  for (let i = 0; i < points.length; i++) {
    const point = points[i] ?? 0;
    const digit = (point >>> shift) & digitMask;
    const at = starts[digit] ?? 0;
    starts[digit] = at + 1;
    into.points[at] = point;
    into.owners[at] = owners[i] ?? 0;
  }
}

/** Behind all others. */
const noPoint = Number.POSITIVE_INFINITY;

/**
 * Merges sorted points, some of whose owners stay, with other sorted points.
 *
 * @param places - Present position of each owner of `old`; negative if it has left.
 * @param isFirst - Whether the point of the one owner comes before that of the other if they are equal.
 */
export function merged(
  old: MarkedPoints,
  places: readonly number[],
  others: MarkedPoints,
  count: number,
  isFirst: (a: number, b: number) => boolean,
): MarkedPoints {
  const { points, owners } = markedPoints(count);
  let end = 0;
  let next = 0;
  let other = others.points[0] ?? noPoint;
  for (let i = 0; i < old.points.length; i++) {
    const owner = places[old.owners[i] ?? -1] ?? -1;
    if (owner < 0) continue;
    const point = old.points[i] ?? 0;
    while (other < point || (other === point && !isFirst(owner, others.owners[next] ?? 0))) {
      points[end] = other;
      owners[end++] = others.owners[next++] ?? 0;
      other = others.points[next] ?? noPoint;
    }
    points[end] = point;
    owners[end++] = owner;
  }
  points.set(others.points.subarray(next), end);
  owners.set(others.owners.subarray(next), end);
  return { points, owners };
}
