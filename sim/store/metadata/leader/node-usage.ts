import type { Fullness } from '../../../algorithms/cluster-map.ts';
import type { NodeId } from '../../../host.ts';
import type { MetadataSettings } from '../config.ts';

interface Usage {
  usedBytes: number;
  capacityBytes: number;
  readOnly: boolean;
  busyShare: number | undefined;
  /** Committed since: the beat may not have counted it yet. */
  writtenBytes: number;
}

/** How much less full a node must be, as a share, to count as emptier again. */
const hysteresis = 0.01;

const levels: readonly Fullness[] = ['ok', 'near-full', 'no-backfill', 'read-only'];

/** Disk usage of the data nodes: as of their last heartbeats, plus what was written since. In the leader's memory. */
export class NodeUsage {
  readonly #ratios: MetadataSettings['capacity'];
  readonly #byNode = new Map<NodeId, Usage>();

  constructor(ratios: MetadataSettings['capacity']) {
    this.#ratios = ratios;
  }

  report(node: NodeId, usedBytes: number, capacityBytes: number, readOnly: boolean, busyShare?: number): void {
    this.#byNode.set(node, { usedBytes, capacityBytes, readOnly, busyShare, writtenBytes: 0 });
  }

  /** A block was committed there. */
  written(node: NodeId, bytes: number): void {
    const usage = this.#byNode.get(node);
    if (usage !== undefined) usage.writtenBytes += bytes;
  }

  isKnown(node: NodeId): boolean {
    return this.#byNode.has(node);
  }

  usedBytes(node: NodeId): number {
    return this.#byNode.get(node)?.usedBytes ?? 0;
  }

  freeBytes(): [node: NodeId, bytes: number][] {
    return Array.from(this.#byNode, ([node, { capacityBytes, usedBytes }]) => [node, capacityBytes - usedBytes]);
  }

  busyShare(node: NodeId): number | undefined {
    return this.#byNode.get(node)?.busyShare;
  }

  /**
   * The fullness level by the last heartbeat, with hysteresis from `before`; undefined until this leader has a
   * heartbeat.
   */
  level(node: NodeId, before: Fullness): Fullness | undefined {
    const usage = this.#byNode.get(node);
    if (usage === undefined) return undefined;
    if (usage.readOnly) return 'read-only';
    const ratio = usage.usedBytes / usage.capacityBytes;
    const now = this.#levelOf(ratio);
    if (levels.indexOf(now) >= levels.indexOf(before)) return now;
    const cautious = this.#levelOf(ratio + hysteresis);
    return levels.indexOf(cautious) < levels.indexOf(before) ? now : before;
  }

  describe(node: NodeId): string {
    const usage = this.#byNode.get(node);
    if (usage === undefined) return 'has not reported its usage yet';
    const used = `${((100 * usage.usedBytes) / usage.capacityBytes).toFixed(1)} % used`;
    if (!usage.readOnly) return used;
    const hasCapacity = this.#levelOf(usage.usedBytes / usage.capacityBytes) === 'ok';
    return `${used}, ${hasCapacity ? 'but it has run out of space and ' : ''}takes no new blocks`;
  }

  /**
   * Why a transfer must not put `extraBytes` more there, undefined if it may. Repairs may fill a node further than
   * moves and clients may: what lies between is their reserve.
   */
  whyTooFull(node: NodeId, extraBytes: number, isRepair: boolean): string | undefined {
    const usage = this.#byNode.get(node);
    if (usage === undefined) return `${node} has not reported its usage yet`;
    const ratio = (usage.usedBytes + usage.writtenBytes + extraBytes) / usage.capacityBytes;
    if (isRepair) {
      return ratio < this.#ratios.repair ? undefined : `${node} would be full: ${(100 * ratio).toFixed(1)} % used`;
    }
    if (usage.readOnly) return `${node} is read-only`;
    return ratio < this.#ratios.noBackfill ? undefined : `${node} would be ${this.#levelOf(ratio)}`;
  }

  #levelOf(ratio: number): Fullness {
    if (ratio >= this.#ratios.readOnly) return 'read-only';
    if (ratio >= this.#ratios.noBackfill) return 'no-backfill';
    return ratio >= this.#ratios.nearFull ? 'near-full' : 'ok';
  }
}
