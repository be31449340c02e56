import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';

/** Remembers until when transfers were open, and until when metadata distrusted each data node. */
export class HealingActivity {
  readonly #distrustedUntilMs = new Map<NodeId, number>();
  readonly #open = new Set<number>();
  #lastEndMs = Number.NEGATIVE_INFINITY;

  onMap({ nodes }: ClusterMap, nowMs: number): void {
    for (const { id, liveness, gray } of nodes) {
      if (liveness !== 'up' || gray) this.#distrustedUntilMs.set(id, Infinity);
      else if (this.#distrustedUntilMs.get(id) === Infinity) this.#distrustedUntilMs.set(id, nowMs);
    }
  }

  onTransferStarted(transferId: number): void {
    this.#open.add(transferId);
  }

  onTransferEnded(transferId: number, nowMs: number): void {
    this.#open.delete(transferId);
    this.#lastEndMs = nowMs;
  }

  hadTransferSince(sinceMs: number): boolean {
    return this.#open.size > 0 || this.#lastEndMs >= sinceMs;
  }

  distrustedSince(sinceMs: number): NodeId[] {
    return [...this.#distrustedUntilMs].flatMap(([id, untilMs]) => (untilMs >= sinceMs ? id : []));
  }
}
