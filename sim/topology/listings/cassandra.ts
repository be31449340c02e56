import { groupBy, meanOf } from '../../collections.ts';
import { InputError } from '../../input/input-error.ts';
import { type Device, deviceOn, type ListingFormat } from '../device.ts';
import { printedBytes } from '../sizes.ts';
import { eachLine } from './lines.ts';

const STATE = /^[UDX?][NLJMS]\s/;
/** Address, load, tokens and rack. A cluster with one token a node has no column of tokens. */
const NODE = /^\S+\s+(\S+)\s+(\?|[\d.,]+\s?[a-z]+)\s+(?:(\d+)\s)?\s*\S+\s+\S.*\s(\S+)$/i;

/** Cassandra and ScyllaDB. A datacenter is a zone, and a node weighs its tokens over the mean of its datacenter. */
export const cassandra: ListingFormat = {
  name: 'nodetool status',
  signature: /^\s*--\s+Address\s+Load\s/m,
  read(text) {
    const nodes: Device[] = [];
    let zone = '';
    eachLine(text, (line) => {
      zone = /^Datacenter:\s*(.*)/.exec(line)?.[1] ?? zone;
      if (!STATE.test(line)) return;
      const [, host, load = '?', tokens = '1', rack = ''] = NODE.exec(line) ?? [];
      if (host === undefined)
        throw new InputError(`found '${line}'; accepted: state, address, load, tokens, owns, host ID and rack`);
      const usedBytes = load === '?' ? undefined : printedBytes(load, 1024);
      nodes.push(deviceOn(host, { zone, rack, weight: Number(tokens), usedBytes }));
    });
    const devices = [...groupBy(nodes, (node) => node.zone).values()].flatMap((peers) => {
      const tokens = meanOf(peers.map(({ weight }) => weight)) || 1;
      return peers.map((node) => ({ ...node, weight: node.weight / tokens }));
    });
    const unknown = devices.filter(({ usedBytes }) => usedBytes === undefined).map(({ name }) => name);
    return { devices, warnings: unknown.map((name) => `${name} reports no load, and counts as empty`) };
  },
};
