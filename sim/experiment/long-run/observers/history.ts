import { lastOf } from '../../../base/collections.ts';
import type { TimeInterval } from '../../../record/moves/spans.ts';
import { roundTime } from '../../../record/round.ts';
import type { LongRunRecord } from '../../../record/schema.ts';

const MAX_POINTS = 200;

interface Point {
  readonly atMs: number;
  readonly writtenBytes: number;
  readonly underReplicated: number;
  readonly unavailable: number;
  readonly lost: number;
}

/** Records bytes copied and damaged partitions over the time of a long run. */
export class RepairProgressHistory {
  readonly #points: Point[] = [];

  note(
    atMs: number,
    writtenBytes: number,
    redundancy: Record<'underReplicated' | 'unavailable' | 'lost', { readonly partitions: ReadonlySet<number> }>,
  ): void {
    const underReplicated = redundancy.underReplicated.partitions.size;
    const unavailable = redundancy.unavailable.partitions.size;
    const lost = redundancy.lost.partitions.size;
    this.#points.push({ atMs, writtenBytes, underReplicated, unavailable, lost });
  }

  /**
   * The time series of bytes left to copy. They are computed in hindsight: the bytes that the current step went on to
   * copy, plus the bytes that were never copied.
   */
  course(
    steps: readonly TimeInterval[],
    endMs: number,
    undone: { readonly bytes: number; readonly sinceMs: number },
  ): LongRunRecord['course'] {
    const points: (Point & { readonly step: number })[] = [];
    const starts = steps.map(({ startMs }) => startMs);
    if (undone.bytes > 0 && undone.sinceMs > (lastOf(steps)?.endMs ?? -1)) starts.push(undone.sinceMs);
    const isJump = (a?: (typeof points)[number], b?: (typeof points)[number]) =>
      a === undefined ||
      b === undefined ||
      a.step !== b.step ||
      a.underReplicated < b.underReplicated ||
      a.unavailable < b.unavailable ||
      a.lost < b.lost;
    let step = 0;
    for (const point of this.#points.filter(({ atMs }) => atMs <= endMs)) {
      while ((starts[step] ?? Infinity) <= point.atMs) step++;
      const last = lastOf(points);
      const next = { ...point, step };
      // New work appears as a jump, so an extra point keeps the chart from drawing a slope.
      if (last && isJump(last, next)) points.push({ ...last, atMs: next.atMs, writtenBytes: next.writtenBytes });
      points.push(next);
    }
    const totals = new Map(points.map(({ step, writtenBytes }) => [step, writtenBytes]));
    const slotOf = (point: Point | undefined) => point && Math.floor((MAX_POINTS * point.atMs) / (endMs + 1));
    return points
      .filter((point, i) => {
        const last = points[i - 1];
        const next = points[i + 1];
        return slotOf(point) !== slotOf(next) || isJump(last, point) || isJump(point, next);
      })
      .map(({ atMs, writtenBytes, step, ...partitions }) => {
        const neverBytes = step === starts.length ? undone.bytes : 0;
        const leftBytes = Math.round((totals.get(step) ?? 0) - writtenBytes + neverBytes);
        return { atMs: roundTime(atMs), leftBytes, ...partitions };
      });
  }
}
