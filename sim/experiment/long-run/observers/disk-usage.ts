import { weightedPeakToMean } from '../../../record/cluster/evenness.ts';
import {
  keptGainedGivenBytes,
  MAX_OWNERSHIP_SAMPLES,
  type OwnershipSample,
  ownershipSeriesOf,
} from '../../../record/moves/ownership.ts';
import type { MoveTimeline } from '../../../record/moves/timeline.ts';
import type { NodeState, OwnershipSeries } from '../../../record/schema.ts';
import { isMember, type RegisteredNode } from '../../../store/metadata/state/node-table.ts';
import type { MetadataState } from '../../../store/metadata/state/state.ts';
import type { ModelNode } from '../model/model-node.ts';
import type { Period, PeriodObserver } from './period.ts';

/** Samples what each disk holds at even intervals. The run's length is not known beforehand, so the interval grows. */
export class DiskUsageSampler implements PeriodObserver {
  readonly #nodes: readonly ModelNode[];
  readonly #state: MetadataState;
  readonly #firstBytes: readonly number[];
  #samples: OwnershipSample[] = [];
  #everyMs: number;

  constructor(nodes: Iterable<ModelNode>, state: MetadataState, firstIntervalMs: number) {
    this.#everyMs = firstIntervalMs;
    this.#nodes = [...nodes];
    this.#state = state;
    this.#firstBytes = this.#nodes.map((node) => (node.process === 'serving' ? node.usedBytes : 0));
  }

  onPeriod({ toMs }: Period): void {
    while (toMs > MAX_OWNERSHIP_SAMPLES * this.#everyMs) {
      this.#everyMs *= 2;
      this.#samples = this.#samples.filter((_, i) => i % 2 === 0);
    }
    let sample: OwnershipSample | undefined;
    for (let atMs = this.#samples.length * this.#everyMs; atMs < toMs; atMs += this.#everyMs) {
      sample ??= this.#sample(atMs);
      this.#samples.push({ ...sample, atMs });
    }
  }

  /** The samples before `endMs`, and the final state as that of `endMs`. */
  finish(endMs: number, timeline: MoveTimeline): OwnershipSeries {
    const disks = this.#nodes.map(({ disk }) => ({ id: disk.id, capacityBytes: disk.spec.capacityBytes }));
    return ownershipSeriesOf(
      disks,
      [...this.#samples.filter(({ atMs }) => atMs < endMs), this.#sample(endMs)],
      timeline,
    );
  }

  #sample(atMs: number): OwnershipSample {
    const nodes = this.#nodes.map((node, i) => {
      const state = this.#stateOf(node);
      const usedBytes = state === 'up' || state === 'draining' ? node.usedBytes : 0;
      const weight = this.#state.nodes.get(node.disk.id)?.weight ?? 0;
      return { ...keptGainedGivenBytes(this.#firstBytes[i] ?? 0, usedBytes), weight, state };
    });
    return { atMs, nodes, peakToMean: peakToMeanOf(this.#nodes, this.#state, (node) => node.sizeOf()) };
  }

  #stateOf({ disk, process }: ModelNode): NodeState {
    const membership = this.#state.nodes.get(disk.id)?.membership;
    if (membership === undefined) return 'absent';
    if (membership === 'left') return 'left';
    if (process !== 'serving') return 'down';
    return membership === 'draining' ? 'draining' : 'up';
  }
}

export function takesShare(record: RegisteredNode): boolean {
  return record.liveness === 'up' && isMember(record);
}

/** Peak to mean of a load per weight, over the disks that placement may count on. */
export function peakToMeanOf(
  nodes: Iterable<ModelNode>,
  state: MetadataState,
  loadOf: (node: ModelNode) => number,
): number | null {
  const loads = [...nodes].flatMap((node) => {
    const record = state.nodes.get(node.disk.id);
    return record && takesShare(record) ? { load: loadOf(node), weight: record.weight } : [];
  });
  return weightedPeakToMean(loads);
}
