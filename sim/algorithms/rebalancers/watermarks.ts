import { z } from 'zod';
import { percent } from '../../base/units.ts';
import type { PlannedMove, Rebalancer, RebalancerDefinition, RebalanceView, Standstill } from './rebalancer.ts';
import {
  evacuate,
  holdMs,
  Layout,
  type LayoutNode,
  type LayoutPartition,
  minBy,
  occupied,
  type Step,
} from './shared/layout.ts';
import { Ranking } from './shared/ranking.ts';
import { standstill } from './shared/standstill.ts';

const share = (fallback: number) => z.number().gt(0).max(1).default(fallback);
const factor = (fallback: number) => z.number().min(0).default(fallback);
const headroom = (fallbackGiB: number) =>
  z
    .number()
    .positive()
    .default(fallbackGiB * 1024 * 1024 * 1024);

const options = z
  .strictObject({
    low: share(0.85).describe('Low watermark: a fuller node receives no partitions.'),
    high: share(0.9).describe('Fullness beyond which partitions are moved off a node.'),
    lowHeadroomBytes: headroom(200).describe('Free bytes that satisfy the low watermark, however large the disk is.'),
    highHeadroomBytes: headroom(150).describe('Free bytes that satisfy the high watermark.'),
    shardFactor: factor(0.45).describe('Weight of the number of replicas on a node.'),
    indexFactor: factor(0.55).describe('Weight of the number of replicas of one index on a node; there is one index.'),
    diskFactor: factor(2e-11).describe('Weight of each byte on a node.'),
    threshold: z
      .number()
      .min(1)
      .default(1)
      .describe(
        'Nodes count as balanced if their weights differ by at most this multiple of the largest partition’s weight.',
      ),
    holdMs,
  })
  .refine(({ low, high }) => low <= high, { path: ['low'], message: 'at most high' })
  .refine(({ shardFactor, indexFactor, diskFactor }) => shardFactor + indexFactor + diskFactor > 0, {
    path: ['shardFactor'],
    message: 'factors that are not all 0',
  });

type Options = z.output<typeof options>;

/** Rounding tolerance at the threshold, where nodes count as balanced. */
const rounding = 0.001;

class Watermarks implements Rebalancer {
  readonly #options: Options;

  constructor(given: Options) {
    this.#options = given;
  }

  plan(view: RebalanceView): readonly PlannedMove[] {
    const layout = new Layout(view, this.#options.holdMs);
    evacuate(layout);
    this.#clearFull(layout);
    this.#balance(layout);
    return layout.moves;
  }

  whyNone(view: RebalanceView): Standstill {
    const isOpen = (node: LayoutNode) => occupied(node) <= this.#low(node);
    return standstill(
      view,
      (layout) => {
        const members = layout.members();
        const open = members.filter(isOpen).length;
        if (open === 0) return 'no node may take a partition, because all disks are over the low watermark';
        if (members.some((node) => node.bytes > this.#high(node)))
          return `a node's partitions are over the high watermark, but none of the ${open} nodes under the low one may take any`;
        return 'no node is over the high watermark, and the nodes are as even in their number of partitions as moves between those under the low one can make them';
      },
      (node) => {
        const full = percent(occupied(node) / node.capacityBytes, { decimals: 1 });
        const [low, high] = [this.#low(node), this.#high(node)].map((bytes) =>
          percent(bytes / node.capacityBytes, { decimals: 1 }),
        );
        const holds =
          `${node.replicas} partition${node.replicas === 1 ? '' : 's'}, ` +
          `${percent(node.bytes / node.capacityBytes, { decimals: 1 })} of the disk`;
        if (isOpen(node)) return `${full} used, under the low watermark (${low}); holds ${holds}`;
        const mark = occupied(node) > this.#high(node) ? `high watermark (${high})` : `low watermark (${low})`;
        return `${full} used, over the ${mark}: takes nothing; holds ${holds}`;
      },
    );
  }

  /**
   * Moves data off disks over the high watermark, to the lightest node that accepts it, one partition from each full
   * node in turn.
   */
  #clearFull(layout: Layout): void {
    const members = layout.members();
    const full = members.filter((node) => node.bytes > this.#high(node));
    const held = full.map((node) => layout.openOn(node));
    for (let at = 0; held.some(({ length }) => at < length); at++) {
      for (const [index, from] of full.entries()) {
        const partition = held[index]?.[at];
        if (partition === undefined || from.bytes <= this.#high(from)) continue;
        const takers = members.filter((to) => to !== from && this.#mayTake(layout, { partition, from, to }));
        const to = minBy(takers, (node) => this.#weigh(node));
        if (to !== undefined) layout.plan({ partition, from, to }, `${from.id} is over the high watermark`);
      }
    }
  }

  /** From the heaviest node that can give a partition to the lightest that may take it. */
  #balance(layout: Layout): void {
    const members = layout.members();
    const weigh = (node: LayoutNode) => this.#weigh(node);
    const byWeight = new Ranking(members, weigh);
    const threshold = this.#options.threshold * this.#weigh({ replicas: 1, bytes: layout.largestBytes() });
    const areUneven = (from: LayoutNode, to: LayoutNode) => weigh(from) - weigh(to) > threshold + rounding;
    /** Nodes that could give nothing to any lighter one. They are tried again only when that may have changed. */
    const stuck = new Set<LayoutNode>();
    const stepFrom = (from: LayoutNode): Step | undefined => {
      for (const to of byWeight.items) {
        if (!areUneven(from, to)) break;
        const partition = this.#last(layout, from, to);
        if (partition !== undefined) return { partition, from, to };
      }
      return undefined;
    };
    for (;;) {
      const from = byWeight.items.findLast((node) => !stuck.has(node));
      if (from === undefined) return;
      const step = stepFrom(from);
      if (step === undefined) {
        stuck.add(from);
        continue;
      }
      const { to } = step;
      layout.plan(step, `${from.id} weighs ${(weigh(from) - weigh(to)).toFixed(2)} more than ${to.id}`);
      byWeight.update(from, to);
      for (const node of stuck)
        if (node === to || (areUneven(node, from) && layout.mayGive(node, from))) stuck.delete(node);
    }
  }

  /** The highest-numbered partition that may move there. */
  #last(layout: Layout, from: LayoutNode, to: LayoutNode): LayoutPartition | undefined {
    if (occupied(to) > this.#low(to) || !layout.mayGive(from, to)) return undefined;
    return layout.openOn(from).findLast((partition) => this.#mayTake(layout, { partition, from, to }));
  }

  #mayTake(layout: Layout, step: Step): boolean {
    const { to, partition } = step;
    const used = occupied(to);
    return used <= this.#low(to) && used + partition.bytes <= this.#high(to) && layout.allows(step);
  }

  #low({ capacityBytes }: LayoutNode): number {
    return Math.max(this.#options.low * capacityBytes, capacityBytes - this.#options.lowHeadroomBytes);
  }

  #high({ capacityBytes }: LayoutNode): number {
    return Math.max(this.#options.high * capacityBytes, capacityBytes - this.#options.highHeadroomBytes);
  }

  /** Counted in replicas, if bytes have no weight. */
  #weigh({ replicas, bytes }: Pick<LayoutNode, 'replicas' | 'bytes'>): number {
    const { shardFactor, indexFactor, diskFactor } = this.#options;
    const sum = shardFactor + indexFactor + diskFactor;
    return ((shardFactor + indexFactor) / sum) * replicas + (diskFactor / sum) * bytes;
  }
}

/**
 * Keeps disks between watermarks and evens out the number of partitions. Data leaves disks over the high watermark. No
 * data goes to a disk over the low one, or to one that it would take over the high one. Then the heaviest node gives to
 * the lightest.
 *
 * Differences: the third watermark, flood stage, at which writes are refused, belongs to the data nodes here
 * (`capacity.readOnly` of the metadata service), and the leader limits how many partitions move at once. Weights for
 * write load are left out, since the view has none. Elasticsearch has headrooms only while the watermarks are left at
 * their defaults. A full disk is judged by what it should hold, not by what it still has to delete; otherwise each plan
 * would clear it again.
 */
export const watermarks: RebalancerDefinition<Options> = {
  name: 'watermarks',
  summary: 'Moves partitions off disks over a high watermark, to none over a low one, and evens out their number.',
  source: 'Elasticsearch: DiskThresholdDecider and BalancedShardsAllocator (8.17, without write load)',
  complexity: 'O(moves × nodes × partitions of a node) per plan',
  weakness: 'Every node counts alike: it knows no weights, and bytes hardly count below the watermarks.',
  options,
  create: (_context, chosen) => new Watermarks(chosen),
};
