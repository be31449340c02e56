import { z } from 'zod';
import { type AlgorithmRegistry, createAlgorithm, registeredName } from '../algorithm.ts';
import type { Traffic } from '../cluster-map.ts';
import type { PlannedMove, RebalancePartition, Rebalancer, RebalancerDefinition } from './rebalancer.ts';
import { Layout, type LayoutNode, minBy } from './shared/layout.ts';

type Others = AlgorithmRegistry<undefined, Rebalancer>;

function optionsOver(others: Others) {
  return z.strictObject({
    over: registeredName('rebalancer', others)
      .default('placement-target')
      .describe('The rebalancer that says where the replicas themselves should be.'),
    overOptions: z
      .record(z.string(), z.unknown())
      .default({})
      .describe('The options of the rebalancer that `over` names.'),
    share: z
      .number()
      .gt(0)
      .default(0.25)
      .describe('Maximum load that one key should put on a node, as a share of the mean node load.'),
    maxReaders: z.int().min(1).default(6).describe('Most copies beyond the replicas that a partition gets.'),
    leastPerS: z.number().min(0).default(10).describe('Minimum reads per second for a key to count as hot.'),
    keepMs: z.number().min(0).default(10_000).describe('How long a copy is kept at least once it serves.'),
  });
}

type Options = z.output<ReturnType<typeof optionsOver>>;

/** A key counts as this much hotter when its copies are to be removed, so that one near the limit keeps them. */
const HYSTERESIS = 1.5;

function hotKeys({ share, maxReaders, leastPerS, keepMs }: Options, over: Rebalancer): Rebalancer {
  function readersFor(reads: number, mean: number, replicas: number): number {
    if (reads < leastPerS) return 0;
    const nodes = Math.ceil(reads / (share * mean));
    return Math.min(maxReaders, Math.max(0, nodes - replicas));
  }

  return {
    plan(view) {
      const moves = over.plan(view);
      const moving = new Set(moves.map(({ partition }) => partition));
      const layout = new Layout(view, 0);
      const mean = meanHeat(layout);
      const copies: PlannedMove[] = [];
      for (const partition of view.partitions) {
        const { number, joining, replicas, readers = [] } = partition;
        if (joining.length > 0 || moving.has(number)) continue;
        const reads = topReadsOf(partition);
        if (readers.length >= readersFor(reads, mean, replicas.length)) continue;
        const taken = reads / (replicas.length + readers.length + 1);
        const to = coolest(layout, partition, taken);
        const [from] = replicas;
        if (to === undefined || from === undefined) continue;
        // Keeps the next hot partition from choosing the same node.
        to.heat += taken;
        const why = `one key is read ${reads.toFixed(0)} times a second, from ${replicas.length + readers.length} nodes`;
        copies.push({ partition: number, from, to: to.id, cause: 'heat', asReader: true, why });
      }
      return [...moves, ...copies];
    },
    serve(view) {
      const mean = meanHeat(new Layout(view, 0));
      const changes = [...(over.serve?.(view) ?? [])];
      for (const partition of view.partitions) {
        const { number, replicas, readers = [], movedMs } = partition;
        const node = readers.at(-1);
        if (node === undefined || movedMs + keepMs > view.nowMs) continue;
        const reads = topReadsOf(partition);
        if (readers.length <= readersFor(HYSTERESIS * reads, mean, replicas.length)) continue;
        const why = `its hottest key is read ${reads.toFixed(0)} times a second`;
        changes.push({ kind: 'retire', partition: number, node, why });
      }
      return changes;
    },
    whyNone(view) {
      const { rule, nodes } = over.whyNone?.(view) ?? { rule: 'no replica has to move', nodes: [] };
      return { rule: `no key is hot enough for one more copy; ${rule}`, nodes };
    },
  };
}

/** Reads per second of its most-read key, from all nodes that serve it. */
function topReadsOf({ traffic = [] }: RebalancePartition): number {
  return traffic.reduce((sum: number, { topKeyPerS }: Traffic) => sum + topKeyPerS, 0);
}

function meanHeat(layout: Layout): number {
  const members = layout.members();
  return members.reduce((sum, { heat }) => sum + heat, 0) / members.length;
}

/** The eligible node with the least load per weight once it serves `taken` reads more. */
function coolest(
  layout: Layout,
  { replicas, readers = [], bytes }: RebalancePartition,
  taken: number,
): LayoutNode | undefined {
  const candidates = layout.members().filter((node) => {
    const serves = replicas.includes(node.id) || readers.includes(node.id);
    return node.accepts && !serves && node.bytes + bytes <= node.capacityBytes;
  });
  return minBy(candidates, ({ heat, weight }) => (heat + taken) / weight);
}

/**
 * Adds copies to partitions with a hot key for as long as it is hot: as many as it takes that no node spends more than
 * a share of the mean load on that key. The copies serve reads and do not count for redundancy. Another rebalancer does
 * everything else.
 *
 * Data nodes find the most-read key of each partition (`datanode/serving/traffic-meter.ts`). A copy is one of the whole
 * partition, so choose many small ones.
 *
 * @param others - The rebalancers that `over` may name.
 */
export function hotKeysOver(others: Others): RebalancerDefinition<Options> {
  const options = optionsOver(others);
  return {
    name: 'hot-keys',
    summary: 'Gives partitions with a hot key more copies to read from, and takes them back when it is cold.',
    source:
      'Space-Saving (Metwally et al., ICDT 2005) for the keys; copies by popularity as in Slicer (OSDI 2016) and “Scarlett” (EuroSys 2011)',
    complexity: 'That of the other rebalancer, and O(partitions + hot partitions × nodes) per plan',
    weakness: 'Copies whole partitions for one key, and helps no writes: they go to all copies.',
    options,
    create: (_context, chosen) =>
      hotKeys(chosen, createAlgorithm('rebalancer', others, chosen.over, chosen.overOptions, undefined)),
  };
}
