import { sum } from 'simple-statistics';
import { itemAt } from '../../base/collections.ts';
import { roundNullable, roundTime } from '../round.ts';
import { NODE_STATES, type NodeState, type OwnershipSeries } from '../schema.ts';
import type { MoveTimeline } from './timeline.ts';

/** A record holds at most about this many samples, which is enough for a smooth animation. */
export const MAX_OWNERSHIP_SAMPLES = 100;

/** The data of one node at one time. */
interface NodeOwnership {
  readonly keptBytes: number;
  readonly gainedBytes: number;
  readonly givenBytes: number;
  readonly weight: number;
  readonly state: NodeState;
}

export interface OwnershipSample {
  readonly atMs: number;
  /** The data of each node. All samples list the same nodes in the same order. */
  readonly nodes: readonly NodeOwnership[];
  readonly peakToMean: number | null;
}

/** Converts samples to the record's ownership series, for ordinary and long runs alike. */
export function ownershipSeriesOf(
  nodes: readonly Pick<OwnershipSeries['nodes'][number], 'id' | 'capacityBytes'>[],
  samples: readonly OwnershipSample[],
  { lastByteMs }: MoveTimeline,
): OwnershipSeries {
  const fair = samples.map((sample) => fairBytesOf(sample.nodes));
  return {
    atMs: samples.map(({ atMs }) => roundTime(atMs)),
    nodes: nodes.map((node, i) => {
      const own = samples.map((sample) => itemAt(sample.nodes, i));
      return {
        ...node,
        keptBytes: own.map(({ keptBytes }) => Math.round(keptBytes)),
        gainedBytes: own.map(({ gainedBytes }) => Math.round(gainedBytes)),
        givenBytes: own.map(({ givenBytes }) => Math.round(givenBytes)),
        fairBytes: fair.map((shares) => Math.round(itemAt(shares, i))),
        state: own.map(({ state }) => NODE_STATES.indexOf(state)),
      };
    }),
    peakToMean: samples.map(({ peakToMean }) => roundNullable(peakToMean)),
    lastByteMs: lastByteMs === null ? null : roundTime(lastByteMs),
  };
}

/** Returns each node's fair share of all data, by weight. Only nodes that are up or paused get a share. */
function fairBytesOf(nodes: readonly NodeOwnership[]): number[] {
  const weights = nodes.map(({ weight, state }) => (state === 'up' || state === 'paused' ? weight : 0));
  const bytesPerWeight = sum(nodes.map(({ keptBytes, gainedBytes }) => keptBytes + gainedBytes)) / sum(weights);
  return weights.map((weight) => (weight > 0 ? weight * bytesPerWeight : 0));
}

/** Derives a node's kept, gained and given bytes from its net change, for runs that know only totals. */
export function keptGainedGivenBytes(beforeBytes: number, nowBytes: number) {
  const keptBytes = Math.min(beforeBytes, nowBytes);
  return { keptBytes, gainedBytes: nowBytes - keptBytes, givenBytes: beforeBytes - keptBytes };
}
