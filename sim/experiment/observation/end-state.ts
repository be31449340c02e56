import type { FinishedRunFacts } from '../../check/checker-input.ts';
import type { ConservationEquation } from '../../check/conservation.ts';
import type { GatewayCounts } from '../../check/gateway.ts';
import type { FinalNodeBlocks, OrphanedBlock, PendingDataMovement } from '../../check/redundancy/leftovers.ts';
import type { NodeId } from '../../host.ts';
import type { Kernel } from '../../simulator/kernel/kernel.ts';
import type { World } from '../../simulator/world.ts';
import type { Backlog, MetadataView } from '../../store/metadata/view.ts';
import type { Cluster } from '../cluster/cluster.ts';

/** The counters and leftovers that the checks inspect after a run. */
export type FinalCheckInputs = Required<Pick<FinishedRunFacts, 'balances' | 'gateways' | 'leftovers'>>;

export function collectFinalCheckInputs(kernel: Kernel, cluster: Cluster): FinalCheckInputs {
  const { leader } = cluster;
  const backlog = leader?.view.backlog();
  const inventories = takeInventories(cluster, leader?.view);
  return {
    balances: [...messageBalances(cluster.world), eventBalance(kernel), ...diskBalances(cluster, inventories)],
    gateways: gatewayCounts(cluster),
    leftovers:
      leader === undefined || backlog === undefined
        ? { work: undefined, inventories: [] }
        : { work: openWorkOf(leader.node, backlog), inventories: nodeInventoriesOf(cluster, inventories, backlog) },
  };
}

/** Whether a node lacks blocks that it should have. Without a metadata leader this is unknown and counts as true. */
export function lacksBlocks(cluster: Cluster, node: NodeId): boolean {
  const view = cluster.leader?.view;
  if (view === undefined) return true;
  const held = new Set<string>();
  for (const { id } of cluster.dataNodes.get(node)?.inventory() ?? []) held.add(id);
  for (const { id, copy } of view.copiesOn(node)) {
    if (copy !== 'garbage' && !held.has(id)) return true;
  }
  return false;
}

/** Conservation laws for messages: the network's counters must add up, and must match those of the nodes. */
function messageBalances(world: World): ConservationEquation[] {
  const { sent, delivered, inFlight, dropped } = world.messages();
  const lost = Object.values(dropped).reduce((sum, count) => sum + count, 0);
  let out = 0;
  let into = 0;
  for (const { messagesIn, messagesOut } of world.nodes()) {
    into += messagesIn;
    out += messagesOut;
  }
  return [
    { what: 'messages sent = delivered + dropped + in flight', left: sent, right: delivered + lost + inFlight },
    { what: 'messages sent = sent by the nodes', left: sent, right: out },
    { what: 'messages delivered = received by the nodes', left: delivered, right: into },
  ];
}

function eventBalance(kernel: Kernel): ConservationEquation {
  const { scheduled, fired, cancelled, pending } = kernel.census();
  return {
    what: 'timers and other events scheduled = fired + cancelled + pending',
    left: scheduled,
    right: fired + cancelled + pending,
  };
}

interface Inventory extends Omit<FinalNodeBlocks, 'hasOrders'> {
  readonly diskBytes: number;
}

/**
 * Counts the blocks of each node that is not down, in a single pass since there may be millions. Without a leader's
 * view, no block counts as unknown.
 */
function takeInventories({ world, dataNodes }: Cluster, view: MetadataView | undefined): Inventory[] {
  return [...dataNodes].flatMap(([node, process]): Inventory[] => {
    if (world.node(node).state === 'down') return [];
    const unknown: OrphanedBlock[] = [];
    let blocks = 0;
    let diskBytes = 0;
    for (const block of process.inventory()) {
      const { id, partition, ageMs, quarantined } = block;
      blocks += 1;
      diskBytes += block.diskBytes;
      // Blocks that failed their checksum are kept for inspection, whether an object refers to them or not.
      if (quarantined || view === undefined) continue;
      if (!view.accountsFor(node, block)) unknown.push({ id, partition, ageMs });
    }
    return [{ node, blocks, unknown, diskBytes }];
  });
}

/**
 * Conservation laws for disks: a disk's usage must match its files, and a log must be at least as large as its blocks.
 */
function diskBalances({ world, dataNodes }: Cluster, inventories: readonly Inventory[]): ConservationEquation[] {
  return inventories.flatMap(({ node, diskBytes }): ConservationEquation[] => {
    const charges = dataNodes.get(node)?.charges();
    if (charges === undefined) return [];
    const { disk } = world.node(node);
    let log = 0;
    let others = 0;
    for (const { name, lengthBytes } of disk.files()) {
      const charged = charges.get(name);
      if (charged === undefined) others += lengthBytes;
      else log += charged;
    }
    return [
      { what: 'bytes on disk = log + other files', left: disk.usedBytes, right: log + others, node },
      { what: 'bytes of blocks ≤ log', left: diskBytes, right: log, node, atMost: true },
    ];
  });
}

function gatewayCounts({ gatewayViews }: Cluster): GatewayCounts[] {
  return [...gatewayViews].flatMap(([node, processes]) =>
    processes.map(({ metrics }): GatewayCounts => {
      const { requests, data, stored, errors, attempts, retries } = metrics;
      const failed = Object.values(errors).reduce((sum, count) => sum + count, 0) - errors['bad-request'];
      return { node, requests, answers: data + stored + failed, attempts, retries };
    }),
  );
}

function openWorkOf(leader: NodeId, { repairs, moves, transfers }: Backlog): PendingDataMovement {
  return { leader, repairs, moves, transfers: transfers.length };
}

function nodeInventoriesOf({ world }: Cluster, inventories: readonly Inventory[], backlog: Backlog): FinalNodeBlocks[] {
  const waiting = new Set(backlog.orders.filter((order) => order.waiting > 0).map(({ node }) => node));
  return inventories
    .filter(({ node }) => world.node(node).state === 'up')
    .map(({ node, blocks, unknown }) => ({ node, blocks, unknown, hasOrders: waiting.has(node) }));
}
