import { lowerMedian } from '../../../base/collections.ts';
import { percent } from '../../../base/units.ts';
import type { NodeId } from '../../../host.ts';
import type { HealthReport, NodeHealth } from '../../messages/metadata.ts';
import type { MetadataSettings } from '../config.ts';
import { HoldDown } from './hold-down.ts';
import { isHot } from './load-share.ts';

/** One gateway's observations of one node. */
interface Observation {
  /** Windows in a row in which the node was an outlier. */
  streak: number;
  judgedMs: number;
  why: string;
}

/**
 * Finds nodes that are slow or failing in part, by what gateways report. Such a node slows down everything that waits
 * for it more than a dead one would, while its heartbeats look well (Huang et al., "Gray failure", HotOS 2017). Nodes
 * are compared with each other, so load that slows down all of them makes no outlier.
 */
export class Outliers {
  readonly #settings: MetadataSettings['gray'];
  readonly #windowMs: number;
  readonly #held: HoldDown;
  readonly #records = new Map<NodeId, Map<NodeId, Observation>>();
  readonly #failingDisks = new Set<NodeId>();

  constructor(settings: MetadataSettings) {
    this.#settings = settings.gray;
    this.#windowMs = settings.suspicion.windowMs;
    this.#held = new HoldDown(settings.gray.holdMs, settings.flapForgetMs);
  }

  /** A gateway reports how its attempts went in one window. */
  onReport(gateway: NodeId, report: HealthReport, nowMs: number): void {
    for (const health of report.nodes) {
      if (health.attempts < this.#settings.leastAttempts) continue;
      const why = this.#fault(health, report.nodes);
      // A slow node gets so few reads that many windows have no latency. Those windows are neutral.
      if (why === undefined && health.p50Ms === 0) continue;
      if (why !== undefined && isHot(health, report.nodes)) continue;
      const record = this.#record(health.node, gateway);
      if (nowMs - record.judgedMs > this.#windowMs) record.streak = 0;
      record.streak = why === undefined ? 0 : record.streak + 1;
      record.judgedMs = nowMs;
      if (why !== undefined) record.why = why;
    }
  }

  /** Records the disk health that a heartbeat reports. */
  onDiskHealth(node: NodeId, failing: boolean): void {
    if (failing) this.#failingDisks.add(node);
    else if (this.#failingDisks.size > 0) this.#failingDisks.delete(node);
  }

  /** Why the node is an outlier: by its own report, or by most gateways with recent data. */
  found(node: NodeId, nowMs: number): string | undefined {
    if (this.#failingDisks.has(node)) return 'reads of its disk fail';
    let judged = 0;
    let against = 0;
    let why: string | undefined;
    for (const record of this.#records.get(node)?.values() ?? []) {
      if (nowMs - record.judgedMs > this.#windowMs) continue;
      judged += 1;
      if (record.streak < this.#settings.windows) continue;
      against += 1;
      why ??= record.why;
    }
    return 2 * against > judged ? why : undefined;
  }

  begin(node: NodeId, nowMs: number): void {
    this.#held.begin(node, nowMs);
  }

  /** How long a gray node stays gray at least. It is then given traffic again, which shows whether it has recovered. */
  leftMs(node: NodeId, nowMs: number): number {
    return this.#held.leftMs(node, nowMs);
  }

  /** The node has restarted, so earlier observations are dropped. */
  clear(node: NodeId): void {
    this.#records.delete(node);
    this.#failingDisks.delete(node);
  }

  #record(node: NodeId, gateway: NodeId): Observation {
    let records = this.#records.get(node);
    if (records === undefined) {
      records = new Map();
      this.#records.set(node, records);
    }
    let record = records.get(gateway);
    if (record === undefined) {
      record = { streak: 0, judgedMs: Number.NEGATIVE_INFINITY, why: '' };
      records.set(gateway, record);
    }
    return record;
  }

  #fault(health: NodeHealth, all: readonly NodeHealth[]): string | undefined {
    const { slowFactor, slowLeastMs, errorShare, leastAttempts } = this.#settings;
    // Most nodes in most windows: nothing to compare.
    if (health.p50Ms < slowLeastMs && health.failures < errorShare * health.attempts) return undefined;
    const others = all.filter(({ node, attempts }) => node !== health.node && attempts >= leastAttempts);
    if (others.length === 0) return undefined;
    const share = health.failures / health.attempts;
    const usualShare = lowerMedian(others.map(({ failures, attempts }) => failures / attempts)) ?? 0;
    if (share >= errorShare && 2 * usualShare <= share) {
      return `${percent(share, { decimals: 0 })} of attempts fail, ${percent(usualShare, { decimals: 0 })} elsewhere`;
    }
    const usualMs = lowerMedian(others.filter(({ p50Ms }) => p50Ms > 0).map(({ p50Ms }) => p50Ms)) ?? 0;
    if (usualMs > 0 && health.p50Ms >= slowLeastMs && health.p50Ms >= slowFactor * usualMs) {
      return `its median latency is ${health.p50Ms.toFixed(1)} ms, ${usualMs.toFixed(1)} ms elsewhere`;
    }
    return undefined;
  }
}
