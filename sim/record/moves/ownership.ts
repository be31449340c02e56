import { sum } from 'simple-statistics';
import { itemAt } from '../../collections.ts';
import { roundNullable, roundTime } from '../round.ts';
import { NODE_STATES, type NodeState, type OwnershipSeries } from '../schema.ts';
import type { MoveTimeline } from './timeline.ts';

/** A record holds at most about this many samples, which is enough for a smooth animation. */
export const MAX_OWNERSHIP_SAMPLES = 100;

/** The data of one node at one time. */
interface Holding {
  readonly keptBytes: number;
  readonly gainedBytes: number;
  readonly givenBytes: number;
  readonly weight: number;
  readonly state: NodeState;
}

export interface OwnershipSample {
  readonly atMs: number;
  /** In the same order in each sample. */
  readonly nodes: readonly Holding[];
  readonly peakToMean: number | null;
}

/** Turns samples into a record's holdings, in ordinary and long runs alike. */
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

/** Shares all data by weight among the nodes that are in service and stay so. */
function fairBytesOf(nodes: readonly Holding[]): number[] {
  const weights = nodes.map(({ weight, state }) => (state === 'up' || state === 'paused' ? weight : 0));
  const bytesPerWeight = sum(nodes.map(({ keptBytes, gainedBytes }) => keptBytes + gainedBytes)) / sum(weights);
  return weights.map((weight) => (weight > 0 ? weight * bytesPerWeight : 0));
}

/** A node's data by its net change, where only totals are known. */
export function netChange(beforeBytes: number, nowBytes: number) {
  const keptBytes = Math.min(beforeBytes, nowBytes);
  return { keptBytes, gainedBytes: nowBytes - keptBytes, givenBytes: beforeBytes - keptBytes };
}
