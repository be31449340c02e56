import { max, median, quantile, sum } from 'simple-statistics';
import { lowerMedian } from '../../../base/collections.ts';
import { log2 } from '../../../base/math.ts';
import { Column } from '../../../traffic/trace/column.ts';
import { firstWhere } from '../../../traffic/trace/sorted-order.ts';
import type { Period } from './period.ts';
import type { RequestRow } from './request-table.ts';

/** A stretch holds about a minute's requests, within these bounds. Every trial replays a whole stretch. */
const MIN_REQUESTS = 12_000;
const MAX_REQUESTS = 100_000;
/** The log is cut into blocks with equal numbers of requests, and a stretch is this many consecutive blocks. */
const BLOCKS_PER_STRETCH = 12;
/**
 * To find the worst stretch, an error scores this much, and a slow request one point for each doubling beyond the log's
 * p90, up to the same score.
 */
const ERROR_SCORE = 5;
const RETRY_SCORE = 1;

/** Chooses the parts of a log to replay: all of a short log, or else its worst stretch and a typical one. */
export function chooseStretches(requests: () => Iterable<RequestRow>) {
  const column = new Column(Float64Array);
  const sample: number[] = [];
  for (const { atMs, tookMs } of requests()) {
    // The sampling interval is a prime, so that it does not fall in step with round robin.
    if (column.length % 211 === 0) sample.push(tookMs);
    column.push(atMs);
  }
  const times = column.take(column.length).sort();
  const whole = { requests: times.length, durationMs: (times.at(-1) ?? 0) - (times[0] ?? 0) };
  const size = Math.min(MAX_REQUESTS, Math.max(MIN_REQUESTS, (60_000 * whole.requests) / (1 + whole.durationMs)));
  // A log longer than three stretches always has room for a second stretch beside the worst.
  if (whole.requests <= 3 * size) return { whole, stretches: [{ fromMs: -Infinity, untilMs: Infinity }] };
  const length = Math.floor((BLOCKS_PER_STRETCH * whole.requests) / size);
  const starts = Array.from({ length }, (_, i) => times[Math.floor((i * whole.requests) / length)] ?? 0);
  const scores = scoreBlocks(requests(), starts, Math.max(1, quantile(sample, 0.9)), median(sample) / 4);
  const periodAt = (i: number): Period => ({
    fromMs: starts[i] ?? 0,
    untilMs: starts[i + BLOCKS_PER_STRETCH] ?? Infinity,
  });
  return { whole, stretches: findWorstAndUsualStretch(scores).map(periodAt) };
}

function scoreBlocks(
  requests: Iterable<RequestRow>,
  starts: readonly number[],
  slowMs: number,
  quickMs: number,
): number[] {
  const blocks = starts.map(() => ({ score: 0, refusals: new Map<number, number>() }));
  for (const { atMs, tookMs, member, ending } of requests) {
    const block = blocks[firstWhere(0, starts.length, (i) => (starts[i] ?? 0) > atMs) - 1];
    if (block === undefined) continue;
    const least = ending === 'failed' ? ERROR_SCORE : ending === 'retried' ? RETRY_SCORE : 0;
    block.score += Math.max(least, Math.min(ERROR_SCORE, log2(tookMs / slowMs)));
    if (ending !== 'failed')
      block.refusals.set(member, (block.refusals.get(member) ?? 0) + Number(ending === 'refused' || tookMs < quickMs));
  }
  // A crawler's 404s and instant answers come from all backends alike, so only one backend's significant excess counts
  // as errors.
  return blocks.map(({ score, refusals }) => {
    const [most = 0, ...others] = [...refusals.values()].sort((a, b) => b - a);
    const usual = lowerMedian(others) ?? most;
    return score + ERROR_SCORE * Math.max(0, most - usual - 3 * Math.sqrt(most + usual));
  });
}

/** Returns the index of the first block of the worst stretch, and that of a typical stretch. */
function findWorstAndUsualStretch(scores: number[]): readonly number[] {
  const usualScore = median(scores);
  const excess = scores.map((score) => score - usualScore);
  const totals = excess
    .slice(BLOCKS_PER_STRETCH - 1)
    .map((_, first) => sum(excess.slice(first, first + BLOCKS_PER_STRETCH)));
  const highest = max(totals);
  const peak = totals.indexOf(highest);
  // A replay starts with empty queues, so the stretch is moved back to before the trouble began, if it keeps half its
  // score.
  const isCalm = (block: number) => (excess[block] ?? 0) < (0.1 * highest) / BLOCKS_PER_STRETCH;
  let onset = peak;
  while (!isCalm(onset) && (totals[onset - 1] ?? -Infinity) > highest / 2) onset--;
  const worst = isCalm(onset) ? onset : peak;
  const others = [...totals.entries()].filter(([first]) => Math.abs(first - worst) >= BLOCKS_PER_STRETCH);
  others.sort(([, a], [, b]) => a - b);
  return [worst, others[others.length >> 1]?.[0] ?? 0];
}
