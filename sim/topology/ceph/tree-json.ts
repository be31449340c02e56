import { z } from 'zod';
import { sumOf } from '../../base/collections.ts';
import { isObject } from '../../input/fields.ts';
import { InputError } from '../../input/input-error.ts';
import { naming } from '../../input/notices.ts';
import type { Notice } from '../../notices/notice.ts';
import { cutShortError } from '../cut-short.ts';
import type { Listing } from '../device.ts';
import { type Bucket, devicesIn } from './bucket-tree.ts';
import { parseCephJson } from './json.ts';
import { mapsInReport } from './osd-map/dumps.ts';
import { RULES_UNUSED, storageOf } from './pools.ts';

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
  primary_affinity: z.number().optional(),
  kb: z.number().optional(),
  kb_used: z.number().optional(),
  kb_used_data: z.number().optional(),
  kb_used_meta: z.number().optional(),
  kb_used_omap: z.number().optional(),
  pgs: z.number().optional(),
});

const summarySchema = z.object({ total_kb: z.number() });

export type TreeNode = z.infer<typeof nodeSchema>;

/**
 * The output of `ceph osd crush dump`, which is also part of `ceph report`. Weights are fixed point, 65,536 to a TiB.
 */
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

/** The output of `ceph report`, which includes the OSDs' reweights. */
const reportSchema = z.object({
  crushmap: dumpSchema,
  osdmap: z
    .object({ osds: z.array(z.object({ osd: z.number(), weight: z.number(), up: z.number().default(1) })) })
    .optional(),
});

const ACCEPTED = 'accepted: what ceph osd df tree -f json prints';

/** Parses the hierarchy that Ceph's commands print as JSON. @throws InputError on any other text */
export function listingFromCephJson(text: string): Listing {
  const value = parseCephJson(text);
  const fields = isObject(value) ? value : {};
  const nodes = Array.isArray(value) ? value : fields['nodes'];
  if (nodes !== undefined) {
    const strays = z.array(nodeSchema).safeParse(fields['stray']).data ?? [];
    const holders = strays.flatMap(({ name, kb_used }) => (kb_used ? name : []));
    const strayed = naming('nodes-left-out', holders, { why: 'no-bucket' });
    const tree = parseOrThrow(z.array(nodeSchema).min(1), nodes, 'nodes');
    refuseMissingNodes(tree, strays, summarySchema.safeParse(fields['summary']).data?.total_kb);
    return treeListing(tree, strayed);
  }
  if (fields['crushmap'] !== undefined) {
    const { crushmap, osdmap } = parseOrThrow(reportSchema, value, '');
    const maps = mapsInReport(fields);
    return { devices: devicesIn(bucketsFromDump(crushmap, osdmap)), ...(maps ? storageOf(maps) : RULES_UNUSED) };
  }
  if (fields['buckets'] !== undefined)
    return { devices: devicesIn(bucketsFromDump(parseOrThrow(dumpSchema, value, ''))), ...RULES_UNUSED };
  throw new InputError(`has neither nodes nor buckets; ${ACCEPTED}`);
}

/** In filtered output, a bucket names children that are not printed, but its size is that of the printed ones. */
function refuseMissingNodes(nodes: readonly TreeNode[], strays: readonly TreeNode[], totalKb = 0): void {
  const sizes = new Map(nodes.map(({ id, kb = 0 }) => [id, kb]));
  const short = nodes.findLast(
    ({ children, kb = 0 }) => children.some((id) => !sizes.has(id)) && kb > sumOf(children, (id) => sizes.get(id) ?? 0),
  );
  if (short !== undefined) throw missingDisksError(`the ${short.type} ${short.name}`);
  const disks = [...nodes, ...strays].filter(({ id }) => id >= 0);
  // The total may include a disk that is out, which has no size of its own.
  if (disks.every(({ kb }) => kb) && totalKb > sumOf(disks, ({ kb = 0 }) => kb + 1))
    throw missingDisksError('its summary');
}

export function missingDisksError(total: string): InputError {
  return cutShortError(`${total} counts disks that are not listed`, 'ceph osd df tree');
}

function parseOrThrow<Schema extends z.ZodType>(schema: Schema, value: unknown, place: string): z.output<Schema> {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const path = [place, ...(issue?.path ?? [])].filter((part) => part !== '').join('.');
  throw new InputError(`has a mistake at ${path}: ${issue?.message}; ${ACCEPTED}`);
}

export function treeListing(nodes: readonly TreeNode[], notices: readonly Notice[]): Listing {
  const spared = nodes.flatMap(({ name, primary_affinity = 1 }) => (primary_affinity < 1 ? name : []));
  return {
    devices: devicesIn(bucketsFromTree(nodes)),
    notices: [...notices, ...naming('affinity-unused', spared, {}, 'detail')],
  };
}

/** RAW USE includes BlueStore's metadata, and all of a separate DB device. Those bytes never move. */
function otherBytesOf({ kb_used = 0, kb_used_data = 0, kb_used_omap = 0, kb_used_meta }: TreeNode): number {
  // Other object stores report neither.
  return kb_used_data || kb_used_meta ? Math.max(0, Math.round(1024 * (kb_used - kb_used_data - kb_used_omap))) : 0;
}

function stateOf(status = 'up', reweight = 1): string | undefined {
  if (reweight === 0) return 'out';
  return status === 'up' ? undefined : status;
}

function bucketsFromTree(nodes: readonly TreeNode[]): Map<string, Bucket> {
  const names = new Map(nodes.map(({ id, name }) => [id, name]));
  const buckets = nodes.map((node): [string, Bucket] => [
    node.name,
    {
      name: node.name,
      // Operators may rename the device type, so go by id: devices count up from 0, buckets down from -1.
      type: node.id < 0 ? node.type : 'osd',
      weight: node.status === 'destroyed' ? 0 : (node.crush_weight ?? 0) * (node.reweight ?? 1),
      crushWeight: node.crush_weight,
      pgs: node.pgs,
      deviceClass: node.device_class,
      // Before Nautilus, only its size of 0 shows that a disk is down.
      state: stateOf(node.status ?? (node.kb === 0 && node.crush_weight ? 'down' : 'up'), node.reweight),
      // In output filtered by class, pool or host, buckets still list all their children.
      children: node.children.flatMap((id) => names.get(id) ?? []),
      capacityBytes: node.kb === undefined ? undefined : node.kb * 1024,
      usedBytes: node.kb_used === undefined ? undefined : node.kb_used * 1024,
      otherBytes: otherBytesOf(node),
    },
  ]);
  // Plain `ceph osd df` prints only disks and no buckets, so a root is added.
  const isFlat = nodes.every(({ id }) => id >= 0);
  const root: Bucket = { name: 'default', type: 'root', children: [...names.values()] };
  return new Map(isFlat ? [...buckets, ['default', root]] : buckets);
}

export function bucketsFromDump(
  { devices, buckets }: z.infer<typeof dumpSchema>,
  osdmap?: z.infer<typeof reportSchema>['osdmap'],
): Map<string, Bucket> {
  const names = new Map([...devices, ...buckets].map(({ id, name }) => [id, name]));
  const weights = new Map(buckets.flatMap(({ items }) => items.map(({ id, weight }) => [id, weight / 65_536])));
  const osds = new Map(osdmap?.osds.map((each) => [each.osd, each]));
  return new Map([
    ...devices.map(({ id, name, class: deviceClass }): [string, Bucket] => {
      const { weight: reweight = 1, up = 1 } = osds.get(id) ?? {};
      const state = stateOf(up ? 'up' : 'down', reweight);
      const weight = (weights.get(id) ?? 0) * reweight;
      // A disk that is down but in may report no size, and gets one by this weight.
      const former = state === 'down' && { crushWeight: weights.get(id) };
      return [name, { name, type: 'osd', children: [], weight, ...former, deviceClass, state }];
    }),
    ...buckets.map(({ name, type_name, items }): [string, Bucket] => [
      name,
      { name, type: type_name, children: items.map(({ id }) => names.get(id) ?? String(id)) },
    ]),
  ]);
}
