import { z } from 'zod';
import { jsonIn } from '../../input/embedded-json.ts';
import { accepted, notNegative, positive, text, wholeFromOne } from '../../input/fields.ts';
import { InputError } from '../../input/input-error.ts';
import { naming } from '../../input/notices.ts';
import { deviceOn, type ListingFormat } from '../device.ts';
import { SYSTEMS } from '../systems.ts';

const nodeSchema = z.object({
  name: text,
  role: text,
  zone: text,
  rack: text,
  host: text,
  weight: positive,
  state: text,
  membership: text.nullish(),
  usedBytes: notNegative.nullish(),
  capacityBytes: positive.nullish(),
});

const statusSchema = z.object({
  version: z.literal(1, accepted('1; a later one needs a newer evenkeel')),
  replication: wholeFromOne,
  code: text.nullish(),
  writeQuorum: wholeFromOne,
  partitions: wholeFromOne,
  nodes: z.array(nodeSchema, accepted('a list of nodes')),
});

/** The listing of a cluster that `evenkeel serve` runs. */
export const evenkeel: ListingFormat = {
  name: 'evenkeel status --json',
  system: SYSTEMS.evenkeel,
  signature: /"format"\s*:\s*"evenkeel-status"/,
  lacks: [],
  read(content) {
    const { data, error } = statusSchema.safeParse(jsonIn(content)[0]);
    if (error) throw new InputError(`has a mistake in ${error.issues[0]?.path.join('.')}: ${error.issues[0]?.message}`);
    const { nodes, replication, code, writeQuorum, partitions } = data;
    const staying = nodes.filter(({ role, membership }) => role === 'data' && membership !== 'left');
    const left = nodes.filter(({ membership }) => membership === 'left').map(({ name }) => name);
    return {
      devices: inOwnPositions(staying).map(
        ({ name, zone, rack, host, weight, usedBytes, capacityBytes, state, membership }) =>
          deviceOn(host, {
            name,
            zone,
            rack,
            weight,
            state: state !== 'up' ? state : membership === 'draining' ? membership : undefined,
            usedBytes: usedBytes ?? undefined,
            capacityBytes: capacityBytes ?? undefined,
          }),
      ),
      settings: { replication, code: code ?? undefined, writeQuorum, partitions },
      notices: naming('nodes-left-out', left, { why: 'left' }, 'detail'),
    };
  },
};

/**
 * A run numbers its nodes without gaps. This order gives a node that is called `data-3` that id, and the gaps to the
 * other nodes.
 */
function inOwnPositions<Node extends { readonly name: string }>(nodes: readonly Node[]): Node[] {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const placed = nodes.map((_, at) => byName.get(`data-${at + 1}`));
  const taken = new Set(placed);
  const others = nodes.filter((node) => !taken.has(node));
  return placed.flatMap((node) => node ?? others.shift() ?? []);
}
