import { ln } from '../../base/math.ts';
import { mixPair, toUnit } from '../hash.ts';

/**
 * Spreads requests that share a tick of a coarse clock over that tick, in place, without changing their order: the
 * moments are sorted uniform draws, so that a Poisson process remains Poisson. Without this, a replay would send
 * artificial batches. Ticks that are closer than `gridMs` don't overlap.
 *
 * @param timeMs ascending times
 * @param joined 1 where a request was issued together with the one before it: it gets the same moment
 * @param earlier number of requests before these, and `nextMs` the time of the one after them: a part is spread as in
 * the whole
 */
export function spreadTicks(
  timeMs: Float64Array,
  joined: Uint8Array,
  gridMs: number,
  earlier = 0,
  nextMs = Number.POSITIVE_INFINITY,
): void {
  let from = 0;
  while (from < timeMs.length) {
    const tickMs = timeMs[from] ?? 0;
    let until = from;
    let groups = 0;
    while (until < timeMs.length && timeMs[until] === tickMs) {
      if (until === from || joined[until] === 0) groups++;
      until++;
    }
    const widthMs = Math.min(gridMs, (timeMs[until] ?? nextMs) - tickMs);
    // Exponential gaps, scaled to the tick's width, are distributed like the gaps of sorted uniform draws.
    const draw = (group: number) => -ln(toUnit(mixPair(earlier + from, group)));
    let total = 0;
    for (let group = 0; group <= groups; group++) total += draw(group);
    let sum = 0;
    let group = 0;
    for (let i = from; i < until; i++) {
      if (i === from || joined[i] === 0) sum += draw(group++);
      timeMs[i] = (timeMs[i] ?? 0) + (sum / total) * widthMs;
    }
    from = until;
  }
}
