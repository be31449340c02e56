import { sumOf } from '../../base/collections.ts';
import { type Device, type Listing, type ListingReadOptions, type MissingCopies, storedOn } from '../device.ts';
import { racksOf } from '../replica-sets/holders.ts';

/**
 * Turns the counters in the summary of an HDFS report into copies. They count blocks, however many copies each lacks,
 * and a copy on a leaving node counts as lacking until it has been made elsewhere. Sources: `getPriorityContiguous` and
 * `getPriorityStriped` of `LowRedundancyBlocks`, and `processBlocksInternal` of `DatanodeAdminDefaultMonitor`.
 */

const SHORT = 'Under replicated blocks|Low redundancy block groups';
/** Blocks that have no copy to spare on nodes that stay. Older releases do not print it. */
const LAST_COPY = 'Low redundancy blocks with highest priority to recover';
const LOST = 'Missing blocks|Missing block groups';
/** The default of `dfs.replication` is 3. */
const DEFAULT_CODE = { width: 3, parityShards: 2 };

/** The nodes of a report. `gone` are dead or decommissioned. */
interface Nodes {
  readonly live: readonly Device[];
  readonly gone: readonly Device[];
}

/** The live nodes without what they have already handed over, and the copies that no live node has. */
export function applyCounters(
  text: string,
  { live, gone }: Nodes,
  options: ListingReadOptions,
): Pick<Listing, 'devices' | 'missing' | 'sentShare'> {
  const dead = gone.filter(({ state }) => state !== 'decommissioned');
  // HDFS expects a node in maintenance back, and neither rebuilds its blocks nor counts them.
  const awaited = dead.filter(({ state }) => state === 'in maintenance');
  const toMake = copiesToMake(text, { live, gone: dead }, options);
  const leavingBlocks = blocksOn(live.filter(isLeaving));
  // A node's blocks are counted only after the first scan of its drain.
  const unsentShare = toMake ? Math.min(1, toMake / leavingBlocks) : 1;
  const copies = toMake === undefined ? blocksOn(dead) : Math.max(0, toMake - leavingBlocks) + blocksOn(awaited);
  return {
    devices: live.map((device) => (isLeaving(device) ? withoutSent(device, unsentShare) : device)),
    ...(unsentShare < 1 && { sentShare: 1 - unsentShare }),
    // A dead node stays listed long after its blocks were rebuilt.
    missing: missingCopies(text, copies, countIn(text, SHORT) === 0 ? awaited : dead, awaited.length > 0),
  };
}

/** The copies that repairs and drains have yet to make: the most that the counters allow, or else the fewest. */
function copiesToMake(text: string, { live, gone: dead }: Nodes, options: ListingReadOptions): number | undefined {
  const short = countIn(text, SHORT);
  const leaving = live.filter(isLeaving);
  const away = dead.length + leaving.length;
  if (short === undefined || away === 0) return short;
  const { width, parityShards: spares } = options.code ?? DEFAULT_CODE;
  const isOptimistic = options.missing === 'fewest';
  const last = countIn(text, LAST_COPY);
  // With fewer nodes away than the code can spare, a block without spares belongs to a file with fewer copies.
  const lacking = (copies: number) => Math.max(1, Math.min(away, copies));
  const fewest = short + (last ?? 0) * (lacking(spares) - 1);
  // Leaving nodes may hold all the copies of a block, while dead ones with as many would have lost it.
  const worst = lacking(leaving.length > 0 ? width : spares);
  const most = (short - (last ?? short)) * lacking(spares - 1) + (last ?? short) * worst;
  const counted = isOptimistic ? fewest : most;
  const held = blocksOn(leaving) + sumOf(dead, (node) => Math.max(node.assigned ?? 0, blocksLike(node, live)));
  if (/Num of Blocks: [1-9]/.test(text)) return Math.max(fewest, Math.min(counted, held));
  // The nodes' blocks were taken to be full. If more are counted than that, they are of some smaller size.
  return isOptimistic && short > held ? 1 : Math.min(counted, held);
}

/** A dead node reports no blocks, and may report no sizes. It is taken to have been like the others. */
function blocksLike({ usedBytes, capacityBytes }: Device, live: readonly Device[]): number {
  const byBytes = usedBytes && usedBytes / sumOf(live, storedOn);
  const byCapacity = capacityBytes && capacityBytes / sumOf(live, (node) => node.capacityBytes ?? 0);
  return Math.ceil((byBytes || byCapacity || 1 / live.length) * blocksOn(live)) || 0;
}

/** A leaving node keeps what it has sent. That takes up its space, but need not move again. */
function withoutSent(device: Device, unsentShare: number): Device {
  const { assigned = 0, otherBytes = 0 } = device;
  const sentBytes = Math.floor((1 - unsentShare) * storedOn(device));
  return { ...device, assigned: Math.ceil(unsentShare * assigned), otherBytes: otherBytes + sentBytes };
}

function missingCopies(
  text: string,
  copies: number,
  unrepaired: readonly Device[],
  isAnyAwaited: boolean,
): MissingCopies | undefined {
  const last = countIn(text, LAST_COPY);
  const hasSpares = last === 0 && !isAnyAwaited;
  const mostOfOne = Math.max(unrepaired.length, Math.min(copies, last ? 2 : 1));
  const lostPartitions = countIn(text, LOST) ?? 0;
  if (mostOfOne + lostPartitions === 0) return undefined;
  const { zone = '', rack = '' } = unrepaired[0] ?? {};
  const isPlaced = rack !== '' && racksOf(unrepaired).length === 1;
  return { copies, mostOfOne, hasSpares, lostPartitions, place: isPlaced ? { zone, rack } : undefined };
}

/** The sum of the counters with these titles; undefined if the report has none of them. */
function countIn(text: string, titles: string): number | undefined {
  const found = [...text.matchAll(new RegExp(`^[ \\t]*(?:${titles}): (\\d+)`, 'gm'))];
  return found.length > 0 ? sumOf(found, ([, count]) => Number(count)) : undefined;
}

function blocksOn(nodes: readonly Device[]): number {
  return sumOf(nodes, ({ assigned = 0 }) => assigned);
}

function isLeaving({ state }: Device): boolean {
  return state === 'decommission in progress';
}
