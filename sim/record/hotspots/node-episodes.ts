import { sumSimple } from 'simple-statistics';
import type { TimeBuckets } from '../buckets.ts';
import type { BucketSpan, NodeRecord } from '../schema.ts';
import type { FinishedHotEpisode } from './hotspot-candidate.ts';
import { bucketsWhileNodeRuns, sumOver } from './peers.ts';

export interface NodeEpisode extends FinishedHotEpisode {
  readonly isSaturated?: boolean;
}

/**
 * Converts a period in which a node was hot to an episode. Its load may be below its fair share, since a slow node
 * serves few requests.
 */
export function episodeOver(
  node: NodeRecord,
  span: BucketSpan,
  nodes: readonly NodeRecord[],
  buckets: TimeBuckets,
): NodeEpisode {
  const shareOf = (value: (each: NodeRecord) => number) => value(node) / sumSimple(nodes.map(value));
  const fair = shareOf((each) => (each.loadWeight ?? each.weight) * bucketsWhileNodeRuns(each, span).length);
  const factor = fair > 0 ? shareOf(({ series }) => sumOver(series.requests, span)) / fair || 0 : 0;
  return {
    subject: 'node',
    id: node.id,
    peakFactor: factor,
    meanFactor: factor,
    keys: [],
    cooledKey: null,
    totalFell: false,
    startMs: buckets.startMs(span.from),
    endMs: span.to < buckets.count ? buckets.startMs(span.to) : null,
  };
}

/** Joins the episodes of one node that overlap, so that no time and no harm counts twice. */
export function mergeOverlapping(episodes: readonly NodeEpisode[], durationMs: number): NodeEpisode[] {
  const endOf = ({ endMs }: NodeEpisode) => endMs ?? durationMs;
  const all: NodeEpisode[] = [];
  for (const next of episodes.toSorted((a, b) => a.startMs - b.startMs)) {
    const last = all.at(-1);
    if (last === undefined || endOf(last) < next.startMs) all.push(next);
    else {
      all[all.length - 1] = {
        ...(endOf(next) > endOf(last) ? next : last),
        startMs: last.startMs,
        peakFactor: Math.max(last.peakFactor, next.peakFactor),
        meanFactor: (endOf(next) - next.startMs > endOf(last) - last.startMs ? next : last).meanFactor,
        keys: last.keys.length > 0 ? last.keys : next.keys,
        isSaturated: last.isSaturated === true || next.isSaturated === true,
      };
    }
  }
  return all;
}
