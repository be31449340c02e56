import { z } from 'zod';
import { isObject } from '../../input/fields.ts';
import { InputError } from '../../input/input-error.ts';
import type { Bucket } from './bucket-tree.ts';
import { parseCephJson } from './json.ts';

/** A node that `ceph osd tree`, `osd df` and `osd df tree` print with `-f json`. */
const nodeSchema = z.object({
  id: z.number(),
  name: z.string(),
  type: z.string(),
  children: z.array(z.number()).default([]),
  device_class: z.string().optional(),
  crush_weight: z.number().optional(),
  /** The operator's factor on the CRUSH weight; 0 marks the disk out. */
  reweight: z.number().optional(),
  status: z.string().optional(),
  kb: z.number().optional(),
  kb_used: z.number().optional(),
});

/** `ceph osd crush dump`, and within `ceph report`. Weights are fixed point, 65,536 to a TiB. */
const dumpSchema = z.object({
  devices: z.array(z.object({ id: z.number(), name: z.string(), class: z.string().optional() })),
  buckets: z.array(
    z.object({
      id: z.number(),
      name: z.string(),
      type_name: z.string(),
      items: z.array(z.object({ id: z.number(), weight: z.number() })),
    }),
  ),
});

/** `ceph report`, which includes the reweights. */
const reportSchema = z.object({
  crushmap: dumpSchema,
  osdmap: z.object({ osds: z.array(z.object({ osd: z.number(), weight: z.number() })) }).optional(),
});

const ACCEPTED = 'accepted: what ceph osd df tree -f json prints';

/** Parses the hierarchy that Ceph's commands print as JSON. @throws InputError on any other text */
export function cephJson(text: string): Map<string, Bucket> {
  const value = parseCephJson(text);
  const fields = isObject(value) ? value : {};
  const nodes = Array.isArray(value) ? value : fields['nodes'];
  if (nodes !== undefined) return ofTree(parsed(z.array(nodeSchema).min(1), nodes, 'nodes'));
  if (fields['crushmap'] !== undefined) {
    const { crushmap, osdmap } = parsed(reportSchema, value, '');
    return ofDump(crushmap, new Map(osdmap?.osds.map(({ osd, weight }) => [osd, weight])));
  }
  if (fields['buckets'] !== undefined) return ofDump(parsed(dumpSchema, value, ''), new Map());
  throw new InputError(`has neither nodes nor buckets; ${ACCEPTED}`);
}

function parsed<Schema extends z.ZodType>(schema: Schema, value: unknown, place: string): z.output<Schema> {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const path = [place, ...(issue?.path ?? [])].filter((part) => part !== '').join('.');
  throw new InputError(`has a mistake at ${path}: ${issue?.message}; ${ACCEPTED}`);
}

function ofTree(nodes: readonly z.infer<typeof nodeSchema>[]): Map<string, Bucket> {
  const names = new Map(nodes.map(({ id, name }) => [id, name]));
  const buckets = nodes.map((node): [string, Bucket] => [
    node.name,
    {
      name: node.name,
      // Operators may rename the device type, so go by id: devices count up from 0, buckets down from -1.
      type: node.id < 0 ? node.type : 'osd',
      weight: node.status === 'destroyed' ? 0 : (node.crush_weight ?? 0) * (node.reweight ?? 1),
      deviceClass: node.device_class,
      // In output filtered by class, pool or host, buckets still list all their children.
      children: node.children.flatMap((id) => names.get(id) ?? []),
      capacityBytes: node.kb === undefined ? undefined : node.kb * 1024,
      usedBytes: node.kb_used === undefined ? undefined : node.kb_used * 1024,
    },
  ]);
  // Without `tree` the command prints disks alone.
  const isFlat = nodes.every(({ id }) => id >= 0);
  const root: Bucket = { name: 'default', type: 'root', children: [...names.values()] };
  return new Map(isFlat ? [...buckets, ['default', root]] : buckets);
}

function ofDump(
  { devices, buckets }: z.infer<typeof dumpSchema>,
  reweights: ReadonlyMap<number, number>,
): Map<string, Bucket> {
  const names = new Map([...devices, ...buckets].map(({ id, name }) => [id, name]));
  const weights = new Map(buckets.flatMap(({ items }) => items.map(({ id, weight }) => [id, weight / 65_536])));
  return new Map([
    ...devices.map(({ id, name, class: deviceClass }): [string, Bucket] => [
      name,
      { name, type: 'osd', children: [], weight: (weights.get(id) ?? 0) * (reweights.get(id) ?? 1), deviceClass },
    ]),
    ...buckets.map(({ name, type_name, items }): [string, Bucket] => [
      name,
      { name, type: type_name, children: items.map(({ id }) => names.get(id) ?? String(id)) },
    ]),
  ]);
}
