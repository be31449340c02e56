import { lastOf } from '../../../collections.ts';
import { roundTime } from '../../../record/round.ts';
import type { LongRunRecord } from '../../../record/schema.ts';

const MAX_POINTS = 200;

/** From a fault that met a cluster at rest, until the last byte that moved before the next such fault. */
export interface Episode {
  readonly startMs: number;
  endMs: number;
  copyingMs: number;
}

interface Point {
  readonly atMs: number;
  readonly writtenBytes: number;
  readonly underReplicated: number;
  readonly episode: Episode;
}

/** The course of a long run. */
export class History {
  #episode: Episode = { startMs: 0, endMs: 0, copyingMs: 0 };
  readonly episodes = [this.#episode];
  readonly #points: Point[] = [];
  hasFaults = false;
  lastChangeMs = 0;

  onFault(nowMs: number, hasWork: boolean): void {
    this.hasFaults = true;
    this.lastChangeMs = nowMs;
    if (hasWork) return;
    this.#episode = { startMs: nowMs, endMs: nowMs, copyingMs: 0 };
    this.episodes.push(this.#episode);
  }

  copied(fromMs: number, toMs: number): void {
    this.#episode.copyingMs += toMs - fromMs;
    this.#episode.endMs = toMs;
  }

  note(atMs: number, writtenBytes: number, underReplicated: number): void {
    const last = lastOf(this.#points);
    if (last?.writtenBytes !== writtenBytes || last.underReplicated !== underReplicated) this.lastChangeMs = atMs;
    // Redundancy drops at once, not since the last point.
    if (last !== undefined && (last.underReplicated < underReplicated || last.episode !== this.#episode))
      this.#points.push({ ...last, atMs, writtenBytes });
    this.#points.push({ atMs, writtenBytes, underReplicated, episode: this.#episode });
  }

  /** The bytes left at a moment are known in hindsight: what its episode went on to copy, and what was never done. */
  course(endMs: number, undoneBytes: number): LongRunRecord['course'] {
    const totals = new Map(this.#points.map(({ episode, writtenBytes }) => [episode, writtenBytes]));
    const points = this.#points.filter(({ atMs }) => atMs <= endMs);
    const slotOf = (point: Point | undefined) => point && Math.floor((MAX_POINTS * point.atMs) / (endMs + 1));
    const isJump = (a: Point | undefined, b: Point | undefined) =>
      a === undefined || b === undefined || a.episode !== b.episode || a.underReplicated < b.underReplicated;
    return points
      .filter((point, i) => {
        const [last, next] = [points[i - 1], points[i + 1]];
        return slotOf(point) !== slotOf(next) || isJump(last, point) || isJump(point, next);
      })
      .map(({ atMs, writtenBytes, underReplicated, episode }) => {
        const neverBytes = episode === this.#episode ? undoneBytes : 0;
        const leftBytes = Math.round((totals.get(episode) ?? 0) - writtenBytes + neverBytes);
        return { atMs: roundTime(atMs), leftBytes, underReplicated };
      });
  }
}
