import * as fc from 'fast-check';
import { sumOf } from '../../../base/collections.ts';

/** Clusters with known bytes at any point of a change, and their listings. Sizes are in TiB. */

const TIB = 2 ** 40;
const COPIES = 3;
/** The shards that would fill the smallest disk of Ceph's tree. */
export const SHARDS_ON_SMALLEST = 130;

export interface Disk {
  readonly host: number;
  readonly size: number;
  readonly state: 'in' | 'down' | 'out' | 'draining';
  /** What it holds now, and before the change. */
  readonly used: number;
  readonly before: number;
}

export const drawnClusters = fc.noBias(
  fc.record({
    hosts: fc.integer({ min: 3, max: 9 }),
    disksPerHost: fc.integer({ min: 2, max: 5 }),
    size: fc.integer({ min: 90, max: 400 }).map((size) => size / 100),
    /** The disks of the first hosts are this many times as large. */
    factors: fc.array(fc.constantFrom(1, 1, 1.5, 2, 3), { maxLength: 9 }),
    change: fc.constantFrom('none', 'down', 'out', 'draining', 'filling'),
    changed: fc.integer({ min: 1, max: 5 }),
    progress: fc.oneof(fc.constantFrom(0, 100), fc.nat(100)).map((percent) => percent / 100),
    endFill: fc.integer({ min: 72, max: 104 }).map((percent) => percent / 100),
    losesHost: fc.boolean(),
  }),
);

export type Drawn = typeof drawnClusters extends fc.Arbitrary<infer Value> ? Value : never;

/** Each disk's share of one copy of the data, if it is spread by weight and no host has two copies. */
function evenShares(hostOfDisks: readonly (number | undefined)[], weightOn: (host: number) => number): number[] {
  const sizeOf = (host: number) => hostOfDisks.filter((each) => each === host).length * weightOn(host);
  const hosts = [...new Set(hostOfDisks)].filter((host) => host !== undefined).sort((a, b) => sizeOf(b) - sizeOf(a));
  const shares = new Map<number | undefined, number>();
  let left = COPIES;
  for (const [i, host] of hosts.entries()) {
    const share = Math.min(1, (left * sizeOf(host)) / sumOf(hosts.slice(i), sizeOf));
    shares.set(host, (share * weightOn(host)) / sizeOf(host));
    left -= share;
  }
  return hostOfDisks.map((host) => (hosts.length < COPIES ? Number.NaN : (shares.get(host) ?? 0)));
}

/** The disks of a cluster whose fullest ends at `endFill`. The change hits its last disks, and the loss its host 0. */
export function disksOf(drawn: Drawn): Disk[] {
  const { hosts, disksPerHost, factors, change, changed, progress, endFill, losesHost } = drawn;
  const sizeOn = (host: number) => drawn.size * (factors[host] ?? 1);
  const all = Array.from({ length: hosts * disksPerHost }, (_, i) => Math.floor(i / disksPerHost));
  const isHit = (i: number) => change !== 'none' && i >= all.length - Math.min(changed, disksPerHost);
  const others = all.map((host, i) => (isHit(i) ? undefined : host));
  const [from, to] = change === 'filling' ? [others, all] : [all, others];
  const last = evenShares(
    to.map((host) => (losesHost && host === 0 ? undefined : host)),
    sizeOn,
  );
  const copy = endFill / Math.max(...all.map((host, i) => Number(last[i]) / sizeOn(host)));
  const done = change === 'down' ? 0 : progress;
  return all.map((host, i) => {
    const before = copy * Number(evenShares(from, sizeOn)[i]);
    const used = before + done * (copy * Number(evenShares(to, sizeOn)[i]) - before);
    const size = sizeOn(host);
    return { host, size, before, used, state: isHit(i) && change !== 'filling' && change !== 'none' ? change : 'in' };
  });
}

const isUp = ({ state }: Disk) => state === 'in' || state === 'draining';

export function cephTree(disks: readonly Disk[]): string {
  const sizeText = (tib: number) => (tib < 1 ? `${(1024 * tib).toFixed(0)} GiB` : `${tib.toFixed(1)} TiB`);
  const weightOf = (some: readonly Disk[]) => sumOf(some, ({ size }) => size).toFixed(5);
  const smallest = Math.min(...disks.map(({ size }) => size));
  const rows = disks.flatMap((disk, i) => {
    const { host, size, used, state } = disk;
    const own = disks.filter((each) => each.host === host);
    const usage =
      state === 'in' ? `${sizeText(size)} ${sizeText(used)} ${((100 * used) / size).toFixed(2)}` : '0 B 0 B 0';
    const status = isUp(disk) ? `${Math.round((SHARDS_ON_SMALLEST * used) / smallest)} up` : '0 down';
    return [
      ...(own[0] === disk ? [`${-2 - host} ${weightOf(own)} - - - - - host n${host}`] : []),
      `${i} hdd ${weightOf([disk])} ${state === 'in' || state === 'down' ? 1 : 0} ${usage} ${status} osd.${i}`,
    ];
  });
  const head = 'ID CLASS WEIGHT REWEIGHT SIZE RAW USE %USE PGS STATUS TYPE NAME';
  return [head, `-1 ${weightOf(disks)} - - - - - root default`, ...rows].join('\n');
}

export function catAllocation(nodes: readonly Disk[]): string {
  const cut = (tib: number) => (tib < 1 ? `${Math.floor(10_240 * tib) / 10}gb` : `${Math.floor(10 * tib) / 10}tb`);
  const shardsOn = ({ used, size }: Disk) => Math.round((300 * used) / size);
  const unassigned = sumOf(nodes, (node) => (isUp(node) ? 0 : shardsOn(node)));
  return [
    'shards disk.indices disk.used disk.avail disk.total disk.percent host ip node',
    ...nodes.filter(isUp).map((node) => {
      const { used, size, host } = node;
      const sizes = [used, used, size - used, size].map(cut).join(' ');
      return `${shardsOn(node)} ${sizes} ${Math.floor((100 * used) / size)} n${host} ip n${host}`;
    }),
    ...(unassigned > 0 ? [`${unassigned} UNASSIGNED`] : []),
  ].join('\n');
}

/** A node that is `down` is listed as dead, but the namenode has yet to drop its blocks. */
export function dfsReport(nodes: readonly Disk[]): string {
  const bytes = (tib: number) => Math.round(tib * TIB);
  const blocks = (tib: number) => Math.round(8_192 * tib);
  const drainStatus = (left: number) => (blocks(left) ? 'Decommission in progress' : 'Decommissioned');
  const entry = ({ host, size, used, before, state }: Disk) => [
    `Name: n${host}:9866`,
    `Decommission Status : ${state === 'draining' ? drainStatus(used) : 'Normal'}`,
    `Configured Capacity: ${bytes(size)}`,
    `DFS Used: ${bytes(state === 'in' ? used : before)}`,
    `Num of Blocks: ${state === 'out' ? 0 : blocks(state === 'in' ? used : before)}`,
  ];
  const counted = ({ state, size, before }: Disk) => bytes({ in: size, down: size, draining: before, out: 0 }[state]);
  const lacking = ({ state, used }: Disk) => (state === 'out' || state === 'draining' ? blocks(used) : 0);
  const section = (title: string, some: readonly Disk[]) => [
    `${title} datanodes (${some.length}):`,
    ...some.flatMap(entry),
  ];
  return [
    `Configured Capacity: ${sumOf(nodes, counted)}`,
    `Under replicated blocks: ${sumOf(nodes, lacking)}`,
    'Low redundancy blocks with highest priority to recover: 0',
    ...section('Live', nodes.filter(isUp)),
    ...section(
      'Dead',
      nodes.filter((node) => !isUp(node)),
    ),
  ].join('\n');
}
