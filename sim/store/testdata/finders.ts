import { createRequire } from 'node:module';
import type { Backend, PickRequest } from '../../algorithms/balancers/balancer.ts';
import { createBalancer } from '../../algorithms/balancers/registry.ts';
import { seededStream } from '../../algorithms/balancers/shared/seeded-stream.ts';
import { hashKey, partitionOf, partitionOfHash } from '../../algorithms/hashes/hash.ts';
import { benchPlacement } from '../../algorithms/placements/placement.bench.ts';
import type { PlacementNode } from '../../algorithms/placements/placement.ts';

/** A way from keys to owners. */
export interface Finder {
  /** The owner of a key by its text. */
  ownerOf(key: string): unknown;
  /** The owner of a request that was kept, where that knows more than the text. */
  ownerOfKept?(request: PickRequest): unknown;
  /** Adds a node. */
  grow(id: string): void;
}

/** One implementation in a comparison. */
export interface Contestant {
  readonly name: string;
  /** From the names of the nodes, or for those who must know more than these, from all that a caller knows of them. */
  build(ids: readonly string[], nodes: readonly PlacementNode[]): Finder;
}

/** One of our balancers, all of whose backends can answer. */
function ofBalancer(name: string): Contestant {
  const tableOf = (ids: readonly string[]) =>
    ids.map((id, index): Backend => ({ id, index, zone: 'z', weight: 1, inFlight: 0 }));
  return {
    name,
    build(ids) {
      let table = tableOf(ids);
      const balancer = createBalancer(name, undefined, { random: seededStream(1), nowMs: () => 0 });
      balancer.update(table);
      return {
        ownerOf: (key) => balancer.pick(table, { key, keyHash: hashKey(key) }),
        ownerOfKept: (request) => balancer.pick(table, request),
        grow(id) {
          table = tableOf([...table.map((backend) => backend.id), id]);
          balancer.update(table);
        },
      };
    },
  };
}

const PARTITIONS = 4096;

/** One of our placements, which own keys by way of their partitions and are built anew when nodes change. */
function ofPlacement(name: string): Contestant {
  return {
    name,
    build(_, nodes) {
      let members = nodes;
      let placement = benchPlacement(name, members);
      return {
        ownerOf: (key) => placement.replicas(partitionOf(key, PARTITIONS), 1).nodes[0],
        ownerOfKept: ({ keyHash }) => placement.replicas(partitionOfHash(keyHash, PARTITIONS), 1).nodes[0],
        grow(id) {
          members = [...members, { id, weight: 1, zone: 'zone-0', rack: 'rack-0', host: id }];
          placement = benchPlacement(name, members);
        },
      };
    },
  };
}

const POINTS = 160;

const load = createRequire(import.meta.url);

interface Hashring {
  get(key: string): string;
  add(id: string): void;
}
interface Ketama {
  getNode(key: string): string;
  addNode(id: string, weight: number): void;
}
interface ConsistentHash {
  get(key: string): string;
  add(id: string): void;
}
interface SkeletonRendezvous {
  findSite(key: string): string;
  addSites(ids: readonly string[]): void;
}

/** Packages from npm, with their own options, but all rings with as many points a node as ours. */
const packages = {
  hashring(ids: readonly string[]): Finder {
    const Ring: new (ids: readonly string[]) => Hashring = load('hashring');
    const ring = new Ring(ids);
    return { ownerOf: (key) => ring.get(key), grow: (id) => ring.add(id) };
  },
  ketama(ids: readonly string[]): Finder {
    const { HashRing }: { HashRing: new () => Ketama } = load('ketama');
    const ring = new HashRing();
    // A weight of 1 has 50 points.
    const grow = (id: string) => ring.addNode(id, POINTS / 50);
    for (const id of ids) grow(id);
    return { ownerOf: (key) => ring.getNode(key), grow };
  },
  'consistent-hash'(ids: readonly string[]): Finder {
    const Ring: new (options: { range: number; controlPoints: number }) => ConsistentHash = load('consistent-hash');
    // Its own range has no room for this many points.
    const ring = new Ring({ range: 0x7fffffff, controlPoints: POINTS });
    for (const id of ids) ring.add(id);
    return { ownerOf: (key) => ring.get(key), grow: (id) => ring.add(id) };
  },
  'skeleton-rendezvous'(ids: readonly string[]): Finder {
    const Hasher: new (options: { sites: readonly string[] }) => SkeletonRendezvous = load('skeleton-rendezvous');
    const hasher = new Hasher({ sites: ids });
    return { ownerOf: (key) => hasher.findSite(key), grow: (id) => hasher.addSites([id]) };
  },
  'jump-gouache'(ids: readonly string[]): Finder {
    const { murmurConsistentHash }: { murmurConsistentHash(key: string, nodes: number): { bucket: number } } =
      load('jump-gouache');
    const nodes = [...ids];
    return { ownerOf: (key) => nodes[murmurConsistentHash(key, nodes.length).bucket], grow: (id) => nodes.push(id) };
  },
} as const;

function ofPackage(name: keyof typeof packages): Contestant {
  return { name: `npm ${name}`, build: packages[name] };
}

/** One of ours, then the packages that do the same. */
export const contests: readonly (readonly Contestant[])[] = [
  [ofBalancer('ring-hash'), ofPackage('hashring'), ofPackage('ketama'), ofPackage('consistent-hash')],
  [ofPlacement('weighted-rendezvous'), ofPackage('skeleton-rendezvous')],
  [ofPlacement('jump'), ofPackage('jump-gouache')],
];
