import { sum } from 'simple-statistics';
import { noticeIf } from '../input/notices.ts';
import { type Device, type Listing, storedOn } from './device.ts';

/**
 * Nodes on one disk may report usages that differ by this share, because they measure at different times and round
 * sizes.
 */
const MAX_DIFFERENCE = 0.01;

/**
 * Splits a disk among the nodes of one host that share it. Each such node reports the whole disk, and counts the
 * others' data as foreign. Nodes on different hosts that seem to share a disk, such as containers, only get a notice.
 */
export function withDisksShared(listed: readonly Device[]): Listing {
  const sized = listed.filter(({ capacityBytes, otherBytes }) => capacityBytes && otherBytes);
  const shared = findSharingGroups(sized, ({ host }) => host, MAX_DIFFERENCE);
  const parts = new Map(
    shared.flatMap((nodes) => nodes.map((node) => [node, withOwnPartOfDisk(node, nodes)] as const)),
  );
  const alone = sized.filter((node) => !parts.has(node));
  const likely = findSharingGroups(alone, () => '', 0).filter(
    (nodes) => totalStoredBytes(nodes) >= 0.8 * usedBytesOf(nodes[0]),
  );
  const about = (groups: readonly Device[][], isSure: boolean) =>
    noticeIf(groups.length > 0, 'disks-shared', {
      groups: groups.map((nodes) => nodes.map(({ name }) => name)),
      isSure,
    });
  return {
    devices: listed.map((device) => parts.get(device) ?? device),
    notices: [...about(shared, true), ...about(likely, false)],
  };
}

/**
 * Groups the nodes that seem to share a disk: they report equal capacity and usage, and the usage covers the data of
 * them all.
 */
function findSharingGroups(nodes: readonly Device[], placeOf: (node: Device) => string, tolerance: number): Device[][] {
  return [...Map.groupBy(nodes, (node) => `${placeOf(node)} ${node.capacityBytes}`).values()].flatMap((alike) => {
    const slack = tolerance * (alike[0]?.capacityBytes ?? 0);
    const groups: Device[][] = [];
    for (const node of alike.toSorted((a, b) => usedBytesOf(a) - usedBytesOf(b))) {
      const last = groups.at(-1);
      if (last !== undefined && usedBytesOf(node) - usedBytesOf(last[0]) <= slack) last.push(node);
      else groups.push([node]);
    }
    // Nearly empty disks look alike, shared or not.
    const holdsAll = (group: Device[]) =>
      totalStoredBytes(group) > slack && totalStoredBytes(group) <= 1.02 * usedBytesOf(group[0]);
    return groups.filter((group) => group.length > 1 && holdsAll(group));
  });
}

/** Gives a node its part of a shared disk: its own data, plus an equal share of the foreign data and the free space. */
function withOwnPartOfDisk(node: Device, nodes: readonly Device[]): Device {
  const otherBytes = Math.round(Math.max(0, usedBytesOf(node) - totalStoredBytes(nodes)) / nodes.length);
  const usedBytes = storedOn(node) + otherBytes;
  const freeBytes = Math.round(((node.capacityBytes ?? 0) - usedBytesOf(node)) / nodes.length);
  return { ...node, weight: node.weight / nodes.length, capacityBytes: usedBytes + freeBytes, usedBytes, otherBytes };
}

function usedBytesOf(node: Device | undefined): number {
  return node?.usedBytes ?? 0;
}

function totalStoredBytes(nodes: readonly Device[]): number {
  return sum(nodes.map(storedOn));
}
