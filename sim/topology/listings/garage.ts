import { InputError } from '../../input/input-error.ts';
import { noticeIf } from '../../input/notices.ts';
import { copies, type Device, deviceOn, type ListingFormat } from '../device.ts';
import { printedBytes } from '../sizes.ts';
import { SYSTEMS } from '../systems.ts';
import { eachLine } from './lines.ts';

/**
 * Matches a node's line: id, tags, zone and capacity. Older versions print a plain weight, and tags without brackets.
 */
const NODE = /^([\da-f]{16})\S*\s+(?:\[(.*)\]\s+|(\S+)\s+)??(\S+)\s+(gateway|[\d.]+ ?[kmgtp]?i?b|\d+$)/i;
/** Matches the share of its capacity that the layout lets a node use. It has more digits than the usable bytes. */
const USABLE = /\(([\d.]+)%\)$/;

/**
 * The listing of Garage, which has no used bytes. A node is named by its id, and its host by a tag that no other node
 * has.
 */
export const garage: ListingFormat = {
  name: 'garage layout show',
  system: SYSTEMS.garage,
  signature: /^\s*ID\s+Tags\s+Zone\s+Capacity/m,
  lacks: [{ what: 'copies', source: 'replication_factor in garage.toml' }],
  read(text) {
    const [current = '', staged] = text.split(/STAGED ROLE CHANGES|NEW CLUSTER LAYOUT/);
    const isPlanned = staged !== undefined && !/^\s*[\da-f]{16}/m.test(current);
    const replication = Number(/(?:are replicated|replication factor) (\d+)/.exec(text)?.[1]);
    const zones = Number(/Zone redundancy: (\d+)/.exec(isPlanned ? text : current)?.[1]);
    const nodes: { readonly device: Device; readonly tags: readonly string[] }[] = [];
    eachLine(isPlanned ? current + staged : current, (line) => {
      if (!/^[\da-f]{16}/.test(line)) return;
      const [, id, bracketed, plain, zone = '', size = ''] = NODE.exec(line) ?? [];
      if (id === undefined) throw new InputError(`found '${line}'; accepted: id, tags, zone and capacity`);
      if (size === 'gateway') return;
      const share = /^\d+$/.test(size) ? { weight: Number(size) } : { capacityBytes: printedBytes(size, 1000) };
      const usable = USABLE.exec(line)?.[1];
      const assigned = usable === undefined ? undefined : ((share.capacityBytes ?? 0) * Number(usable)) / 100;
      nodes.push({
        device: deviceOn(id, { zone, ...share, assigned }),
        tags: (bracketed ?? plain)?.match(/[^\s,]+/g) ?? [],
      });
    });
    const uses = Map.groupBy(
      nodes.flatMap(({ tags }) => [...new Set(tags)]),
      (tag) => tag,
    );
    const isUnique = (tag: string) => uses.get(tag)?.length === 1;
    return {
      devices: nodes.map(({ device, tags }) => ({ ...device, host: tags.find(isUnique) ?? device.host })),
      ...(replication > 0 && { settings: copies(replication) }),
      ...(zones > 0 && { balancing: { ...SYSTEMS.garage.balancing, zoneRedundancy: zones } }),
      notices: [
        ...noticeIf(zones > 0, 'zone-redundancy-unused', { zones }),
        ...noticeIf(staged !== undefined, 'staged-layout', { isRead: isPlanned }),
      ],
    };
  },
};
