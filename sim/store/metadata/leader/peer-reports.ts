import { byName } from '../../../base/names.ts';
import type { NodeId } from '../../../host.ts';
import type { HealthReport, NodeHealth } from '../../messages/metadata.ts';
import type { MetadataSettings } from '../config.ts';
import { HoldDown } from './hold-down.ts';
import { isHot } from './load-share.ts';

/**
 * Nodes that their peers cannot reach, as gateways and data nodes have reported recently, though metadata may still get
 * their heartbeats. A node becomes suspect only if several peers report it: a single peer may itself be cut off, and
 * one that reports most nodes surely is (Dadgar et al., "Lifeguard", 2018).
 */
export class PeerReports {
  readonly #settings: MetadataSettings['suspicion'];
  readonly #held: HoldDown;
  /** By node and reporter, the time of the last report. */
  readonly #reports = new Map<NodeId, Map<NodeId, number>>();
  readonly #suspects = new Map<NodeId, string>();

  constructor(settings: MetadataSettings) {
    this.#settings = settings.suspicion;
    this.#held = new HoldDown(settings.suspicion.holdMs, settings.flapForgetMs);
  }

  /** A data node could not fetch copies from `unreachable`. */
  onUnreachable(peer: NodeId, unreachable: readonly NodeId[], nodes: number, nowMs: number): void {
    if (2 * unreachable.length > Math.max(2, nodes)) return;
    for (const node of unreachable) if (node !== peer) this.#record(node, peer, nowMs);
  }

  /** A gateway reports how its attempts went. */
  onReport(gateway: NodeId, report: HealthReport, nodes: number, nowMs: number): void {
    let unreachable = 0;
    for (const health of report.nodes) if (neverAnswered(health)) unreachable += 1;
    if (unreachable === 0 || 2 * unreachable > Math.max(2, nodes)) return;
    for (const health of report.nodes) {
      if (neverAnswered(health) && !isHot(health, report.nodes)) this.#record(health.node, gateway, nowMs);
    }
  }

  /** Why the node is suspect despite heartbeats; undefined if it is not. */
  verdict(node: NodeId, nowMs: number): string | undefined {
    if (this.#reports.size === 0 && this.#suspects.size === 0) return undefined;
    const reporters = this.#reportersOf(node, nowMs);
    const suspect = this.#suspects.get(node);
    if (reporters.length >= this.#settings.peers) {
      const why = `${reporters.length} peers cannot reach it: ${reporters.join(', ')}`;
      if (suspect === undefined) this.#held.begin(node, nowMs);
      this.#suspects.set(node, why);
      return why;
    }
    if (suspect !== undefined && this.#held.leftMs(node, nowMs) > 0) return suspect;
    this.#suspects.delete(node);
    return undefined;
  }

  /** How long a suspicion still stands if no peer renews it. */
  leftMs(node: NodeId, nowMs: number): number {
    return this.#suspects.has(node) ? this.#held.leftMs(node, nowMs) : 0;
  }

  /** The node has restarted, so earlier reports are dropped. */
  clear(node: NodeId): void {
    this.#reports.delete(node);
    this.#suspects.delete(node);
  }

  #record(node: NodeId, reporter: NodeId, nowMs: number): void {
    const reporters = this.#reports.get(node) ?? new Map<NodeId, number>();
    this.#reports.set(node, reporters.set(reporter, nowMs));
  }

  #reportersOf(node: NodeId, nowMs: number): readonly NodeId[] {
    const reporters = this.#reports.get(node);
    if (reporters === undefined) return [];
    for (const [reporter, reportedMs] of reporters) {
      if (nowMs - reportedMs > this.#settings.windowMs) reporters.delete(reporter);
    }
    if (reporters.size === 0) this.#reports.delete(node);
    return [...reporters.keys()].sort(byName);
  }
}

/** One attempt must suffice, because a gateway soon stops trying. A node that refuses is reachable. */
function neverAnswered({ attempts, timeouts }: NodeHealth): boolean {
  return attempts > 0 && timeouts === attempts;
}
