import { mean, probit } from 'simple-statistics';
import { sumOf } from '../../base/collections.ts';
import { SECOND_MS } from '../../base/units.ts';
import { domainsAt } from '../../topology/domains.ts';
import { SYSTEMS } from '../../topology/systems.ts';
import type { Design, Hardware } from './designs.ts';
import { distinctAmong, type RedundancyLayout } from './model.ts';

const LEVELS = ['zone', 'rack', 'host'] as const;

/**
 * The repair time of a design. As in `what-if`, the busiest disk decides, and its reads and writes share one rate. A
 * node's peers send in parallel, so a placement with few replica sets repairs slowly. An erasure code reads k shards
 * for each shard that it rebuilds.
 */
export function repairMsOf(design: Design, layout: RedundancyLayout): number {
  const { repair, code } = design;
  if ('ms' in repair) return repair.ms;
  const senders = Math.max(1, meanPeers(layout));
  const others = Math.max(1, design.hardware.nodes.length - 1);
  const shards = drawnShardsOnNode(design);
  const busiestShare = Math.max(
    code.dataShards / senders,
    busiestByChance(receivedShare(design), shards),
    code.dataShards / others + busiestByChance(1 / others, shards),
  );
  return repair.waitMs + (SECOND_MS * busiestShare * repair.bytes) / repair.bytesPerS;
}

/** The shards of a node for which CRUSH draws new places. Other stores spread theirs evenly. */
function drawnShardsOnNode({ hardware, partitions, code }: Design): number {
  return isCeph(hardware) ? (partitions * code.width) / hardware.nodes.length : Infinity;
}

/** What the busiest of equal receivers gets, by Blom's estimate for the largest of normal samples (1958). */
function busiestByChance(share: number, shards: number): number {
  const receivers = 1 / share;
  const deviation = Math.sqrt((share * (1 - share)) / shards);
  return Math.min(1, share + deviation * probit((receivers - 0.375) / (receivers + 0.25)));
}

function isCeph({ topology }: Hardware): boolean {
  return topology?.system.name === SYSTEMS.ceph.name;
}

/**
 * The largest share of a lost node's data that one other node takes, in the mean over the nodes. Where failure domains
 * each hold the same number of a partition's shards, only the node's own domain may take them. Ceph rebuilds coded
 * shards on their own host.
 */
function receivedShare({ hardware, code }: Design): number {
  const { nodes } = hardware;
  const pinned = LEVELS.map((_, depth) => domainsAt(nodes, LEVELS.slice(0, depth + 1))).findLast(
    ({ length }) => code.width % length === 0,
  );
  const isLocal = code.striped && isCeph(hardware);
  const hosts = isLocal ? domainsAt(nodes, LEVELS).filter(({ length }) => length > 1) : [];
  const shares = (hosts.length > 0 ? hosts : (pinned ?? [nodes])).flatMap((domain) => {
    const weights = domain.map(({ weight }) => weight).sort((a, b) => b - a);
    const whole = sumOf(domain, ({ weight }) => weight);
    // A node that is alone in its domain is rebuilt on its replacement.
    return weights.map((weight, i) => (weights[i === 0 ? 1 : 0] ?? 0) / (whole - weight) || 1);
  });
  return mean(shares);
}

function meanPeers({ sets, scatter }: RedundancyLayout): number {
  if (scatter) {
    const { partitions, width, root } = scatter;
    return (2 * distinctAmong(scatter, 2, (partitions * width * (width - 1)) / 2)) / root.holders.length;
  }
  const sharers = new Map<number, Set<number>>();
  for (const set of sets)
    for (const node of set)
      for (const other of set) sharers.set(node, (sharers.get(node) ?? new Set<number>()).add(other));
  return mean(Array.from(sharers.values(), ({ size }) => size - 1));
}
