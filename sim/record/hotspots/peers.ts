import { sumSimple } from 'simple-statistics';
import { type BucketSpan, NODE_STATES, type NodeRecord } from '../schema.ts';

/** Returns a member's mean over a span, and the mean of the other members, which is null if none of them ran. */
export type PeerComparer<Member = NodeRecord> = (
  member: Member,
  span: BucketSpan,
) => { readonly own: number; readonly peers: number | null };

const RUNNING = [NODE_STATES.indexOf('up'), NODE_STATES.indexOf('draining')];

/** @param state - An index into {@link NODE_STATES}. */
export function isRunning(state: number | undefined): boolean {
  return RUNNING.includes(state ?? -1);
}

export function nodeRuns({ series }: NodeRecord, bucket: number): boolean {
  return isRunning(series.state[bucket]);
}

export function sumOver(series: readonly number[], { from, to }: BucketSpan): number {
  return sumSimple(series.slice(from, to));
}

/** Builds a function that compares one member's series with its peers' mean. A peer counts only while it runs. */
export function peerComparer<Member>(
  members: readonly Member[],
  seriesOf: (member: Member) => readonly number[],
  runs: (member: Member, bucket: number) => boolean,
): PeerComparer<Member> {
  const sums: number[] = [];
  const counts: number[] = [];
  for (const member of members) {
    for (const [i, value] of seriesOf(member).entries()) {
      if (!runs(member, i)) continue;
      sums[i] = (sums[i] ?? 0) + value;
      counts[i] = (counts[i] ?? 0) + 1;
    }
  }
  return (member, span) => {
    const series = seriesOf(member);
    let own = 0;
    let others = 0;
    let count = 0;
    for (let i = span.from; i < span.to; i++) {
      const value = series[i] ?? 0;
      const running = Number(runs(member, i));
      own += value;
      others += (sums[i] ?? 0) - running * value;
      count += (counts[i] ?? 0) - running;
    }
    return { own: own / (span.to - span.from), peers: count <= 0 ? null : Math.max(0, others) / count };
  };
}

export function bucketsWhileNodeRuns(node: NodeRecord, { from, to }: BucketSpan): number[] {
  const running: number[] = [];
  for (let i = from; i < to; i++) if (nodeRuns(node, i)) running.push(i);
  return running;
}
