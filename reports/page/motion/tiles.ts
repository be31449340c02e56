import type { NodeRecord } from '../../../sim/record/schema.ts';
import { naturalOrder, zoneName } from '../../charts/data/names.ts';

/** With more tiles than this, there is no room for their names. */
const MAX_TILES = 40;
const MAX_BLOCKS = 12;
const LEVELS = ['cluster', 'zone', 'rack', 'host', 'node'] as const;

/** A box in the cluster picture, which stands for one node, or for all nodes of a host, rack or zone. */
export interface TileMembers {
  readonly name: string;
  readonly nodes: readonly number[];
}

/** A labelled group of tiles: a failure domain, the nodes of a role other than data, or the hot links. */
export interface TileGroup {
  readonly name: string;
  readonly tiles: readonly TileMembers[];
}

interface Member {
  readonly index: number;
  /** The node's location, with one name for each of {@link LEVELS}. */
  readonly path: readonly string[];
}

/**
 * Arranges nodes into tiles and tile groups (`blocks`). Tiles use the finest topology level that fits, and groups use
 * the highest level that splits the tiles.
 */
export function groupNodesIntoTiles(
  nodes: readonly Pick<NodeRecord, 'role' | 'id' | 'name' | 'zone' | 'rack' | 'host'>[],
  links: readonly { readonly name: string; readonly role: string }[] = [],
): { tileOf: (typeof LEVELS)[number]; blocks: TileGroup[] } {
  const ofRole = (wanted: NodeRecord['role']): Member[] =>
    nodes.flatMap(({ role, id, name = id, zone, rack, host = name }, index) =>
      role === wanted ? { index, path: ['all', zoneName(zone), rack, host, name] } : [],
    );
  const data = ofRole('data');
  const counts = LEVELS.map((_, level) => groupByLevel(data, level).length);
  const tileLevel = counts.findLastIndex((count) => count <= MAX_TILES);
  const blockLevel = counts.findIndex((count) => count > 1 && count <= MAX_BLOCKS && count < (counts[tileLevel] ?? 0));
  const hasZones = tileLevel > 1 && (counts[1] ?? 0) > 1 && (counts[1] ?? 0) <= MAX_BLOCKS;
  const tiles = (members: readonly Member[], level: number) =>
    groupByLevel(members, level).map((part) => ({ name: part.name, nodes: part.members.map(({ index }) => index) }));
  const domains = groupByLevel(data, hasZones ? 1 : Math.max(0, blockLevel));
  const ofLinks = (wanted: string): Member[] =>
    links.flatMap(({ name, role }, i) =>
      role === wanted ? { index: nodes.length + i, path: ['all', '', '', '', name] } : [],
    );
  const others = [
    ...(['gateway', 'metadata', 'client'] as const).map((role) => ({ name: role, members: ofRole(role) })),
    ...['link', 'uplink'].map((role) => ({ name: `${role}s`, members: ofLinks(role) })),
  ].map(({ name, members }) => ({ name, tiles: tiles(members, members.length > MAX_BLOCKS ? 0 : LEVELS.length - 1) }));
  const blocks = domains.map(({ name, members }) => ({
    name: domains.length > 1 ? name : '',
    tiles: tiles(members, tileLevel),
  }));
  return {
    tileOf: LEVELS[tileLevel] ?? 'node',
    blocks: [...blocks, ...others.filter((each) => each.tiles.length > 0)],
  };
}

/** Groups nodes at one topology level. It compares whole paths, because racks in different zones may share a name. */
function groupByLevel(all: readonly Member[], level: number) {
  const parts = Map.groupBy(all, ({ path }) => JSON.stringify(path.slice(0, level + 1)));
  return Array.from(parts.values(), (members) => ({ name: members[0]?.path[level] ?? '', members })).sort((a, b) =>
    naturalOrder(a.name, b.name),
  );
}
