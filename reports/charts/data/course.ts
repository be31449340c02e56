import type { Moves } from '../../run/moves.ts';

/**
 * Cuts the course of a long run at the given times. For each step it gives the bytes left to move at its end, the bytes
 * moved in it, and the peak counts of damaged partitions.
 */
export function courseBetween(course: Moves['course'], edgesMs: readonly number[]) {
  const pointAt = (atMs: number) => {
    const i = course.findLastIndex((point) => point.atMs <= atMs);
    const last = course[i] ?? { atMs, leftBytes: 0, underReplicated: 0 };
    const next = course[i + 1];
    // The backlog is interpolated linearly while it shrinks, but grows in a single step.
    const doneBytes =
      next && (Math.max(0, last.leftBytes - next.leftBytes) * (atMs - last.atMs)) / (next.atMs - last.atMs || 1);
    return { ...last, atMs, leftBytes: last.leftBytes - (doneBytes ?? 0) };
  };
  return edgesMs.slice(1).map((toMs, step) => {
    const first = pointAt(edgesMs[step] ?? 0);
    const last = pointAt(toMs);
    const points = [first, ...course.filter(({ atMs }) => atMs > first.atMs && atMs <= toMs), last];
    const falls = points.map(({ leftBytes }, i) => Math.max(0, (points[i - 1]?.leftBytes ?? 0) - leftBytes));
    // Damage that begins at the end of a step belongs to the next one.
    const during = points.filter(({ atMs }) => atMs < toMs);
    return {
      fromMs: first.atMs,
      toMs,
      leftBytes: last.leftBytes,
      movedBytes: falls.reduce((sum, bytes) => sum + bytes, 0),
      degraded: Math.max(...during.map(({ underReplicated }) => underReplicated)),
      unavailable: Math.max(...during.map(({ unavailable = 0 }) => unavailable)),
      lost: Math.max(...during.map(({ lost = 0 }) => lost)),
    };
  });
}
