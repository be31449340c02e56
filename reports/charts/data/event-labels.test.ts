import { expect, it } from 'vitest';
import { placeLabels } from './event-labels.ts';

function placed(xsPx: readonly number[], label = 'ten signs.') {
  return placeLabels(
    xsPx.map((xPx) => ({ xPx, label })),
    { widthPx: 300, rows: 2, characterPx: 5 },
  );
}

it('takes another row where labels would overlap, and leaves out one that fits in none', () => {
  expect(placed([0, 10, 20, 100]).map((label) => label?.row)).toEqual([0, 1, undefined, 0]);
});

it('ends a label at its event near the right edge', () => {
  expect(placed([200, 290])).toMatchObject([
    { align: 'left', row: 0 },
    { align: 'right', row: 1 },
  ]);
});

it('shortens a label that fits on neither side', () => {
  expect(placed([100], 'x'.repeat(60))[0]?.text).toHaveLength(40);
});
