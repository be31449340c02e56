import { expect, it } from 'vitest';
import { RepairProgressHistory } from './history.ts';

it('draws new work and lost data as jumps, and copying as a slope', () => {
  const history = new RepairProgressHistory();
  const counting = (size: number) => ({ partitions: new Set(Array.from({ length: size }, (_, i) => i)) });
  const note = (atMs: number, bytes: number, lost: number) =>
    history.note(atMs, bytes, { underReplicated: counting(3), unavailable: counting(2), lost: counting(lost) });
  note(0, 0, 0);
  note(10, 0, 0);
  note(20, 40, 0);
  note(30, 80, 2);
  const course = history.course([{ startMs: 10, endMs: 30 }], 30, { bytes: 0, sinceMs: 0 });
  expect(course.map(({ atMs, leftBytes, lost }) => [atMs, leftBytes, lost])).toEqual([
    [0, 0, 0],
    [10, 0, 0],
    [10, 80, 0],
    [20, 40, 0],
    [30, 0, 0],
    [30, 0, 2],
  ]);
});
