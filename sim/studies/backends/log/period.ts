/** A time interval within a log. */
export interface Period {
  readonly fromMs: number;
  readonly untilMs: number;
}

export function isWithin({ fromMs, untilMs }: Period, atMs: number): boolean {
  return atMs >= fromMs && atMs < untilMs;
}
