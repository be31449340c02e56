import { sum } from 'simple-statistics';

export interface TimeInterval {
  readonly startMs: number;
  readonly endMs: number;
}

/** The union of spans that come in any order. */
export function unionOf(spans: readonly TimeInterval[]): IntervalUnion {
  const union = new IntervalUnion();
  for (const { startMs, endMs } of spans.toSorted((a, b) => a.endMs - b.endMs)) union.add(startMs, endMs);
  return union;
}

/** A union of spans of time. */
export class IntervalUnion {
  /** The disjoint spans, in order of time. */
  readonly all: TimeInterval[] = [];

  /** Adds a span and merges it with any that it overlaps. Spans must be added in the order of their ends. */
  add(fromMs: number, endMs: number): void {
    let startMs = fromMs;
    for (let last = this.all.at(-1); last !== undefined && last.endMs >= startMs; last = this.all.at(-1)) {
      startMs = Math.min(startMs, last.startMs);
      this.all.pop();
    }
    this.all.push({ startMs, endMs });
  }

  /** The length of each span, as far as it lies between two times. */
  lengthsMs(fromMs = 0, toMs = Infinity): number[] {
    return this.all.map(({ startMs, endMs }) => Math.max(0, Math.min(endMs, toMs) - Math.max(startMs, fromMs)));
  }

  /** The parts of a period that no span covers. */
  gapsIn({ startMs, endMs }: TimeInterval): TimeInterval[] {
    const within = this.all.filter((span) => span.startMs < endMs && span.endMs > startMs);
    return [startMs, ...within.map((span) => span.endMs)]
      .map((fromMs, at) => ({ startMs: fromMs, endMs: within[at]?.startMs ?? endMs }))
      .filter((gap) => gap.startMs < gap.endMs);
  }

  totalMs(fromMs?: number, toMs?: number): number {
    return sum(this.lengthsMs(fromMs, toMs));
  }
}
