import { z } from 'zod';
import { meanOf } from '../../base/collections.ts';
import { RESOURCES, type Resource, ROLES } from '../../notices/resources.ts';
import { series } from './fields.ts';

/** Below this utilisation, requests seldom queue. */
export const QUEUEING_UTILISATION = 0.5;
/** From this utilisation on, queues grow quickly. */
const HIGH_UTILISATION = 0.85;
/** Above this utilisation, a resource is saturated. */
export const SATURATED_UTILISATION = 0.95;

/** How busy one processor, one disk, or one direction of a link was. */
export const resourceRecordSchema = z.strictObject({
  resource: z.enum(RESOURCES),
  direction: z.enum(['out', 'in']).optional().describe('of a link or an uplink'),
  owner: z.string().describe('the node, host or rack, by the user’s name'),
  role: z.enum(ROLES).nullable().describe('null for an uplink, and for a link that several roles share'),
  owners: z.number().describe('how many of that role have this resource'),
  nodes: z.array(z.string()).describe('the ids of the nodes that share it'),
  isMostlySyncing: z.literal(true).optional().describe('of a disk: syncs took most of its busy time'),
  utilisation: series,
});

export type ResourceRecord = z.infer<typeof resourceRecordSchema>;

/** A range of time buckets. `from` is included, and `to` is not. */
export interface BucketSpan {
  readonly from: number;
  readonly to: number;
}

export function meanUtilisationOver(
  { utilisation }: Pick<ResourceRecord, 'utilisation'>,
  { from, to }: BucketSpan,
): number {
  return meanOf(utilisation.slice(from, to)) ?? 0;
}

/** Looks up the resources of a run by the nodes that use them. */
export class ResourcesByNode {
  readonly #byNode: ReadonlyMap<string, readonly { readonly record: ResourceRecord }[]>;

  constructor(resources: readonly ResourceRecord[] = []) {
    const uses = resources.flatMap((record) => record.nodes.map((id) => ({ id, record })));
    this.#byNode = Map.groupBy(uses, ({ id }) => id);
  }

  /** Returns the records of a node's resource. A link has one for each direction, and an idle resource has none. */
  of(id: string, resource: Resource): ResourceRecord[] {
    return (this.#byNode.get(id) ?? []).flatMap(({ record }) => (record.resource === resource ? record : []));
  }

  /** The mean utilisation of these nodes' resource. A link counts in its busier direction. */
  busyShare(ids: readonly string[], resource: Resource, span: BucketSpan): number {
    return (
      meanOf(ids.map((id) => Math.max(0, ...this.of(id, resource).map((each) => meanUtilisationOver(each, span))))) ?? 0
    );
  }

  /**
   * Returns the bottleneck resource of these nodes; undefined if none is busy. A nearly saturated CPU or disk outranks
   * a link, which neighbours on the host may have filled.
   */
  busiest(ids: readonly string[], span: BucketSpan): Exclude<Resource, 'uplink'> | undefined {
    const own = this.busiestOwn(ids, span);
    const ownShare = own ? this.busyShare(ids, own, span) : 0;
    const link = this.busyShare(ids, 'link', span);
    return link >= QUEUEING_UTILISATION && link > ownShare && ownShare < HIGH_UTILISATION ? 'link' : own;
  }

  /** The busier of these nodes' processors and disks; undefined if neither is busy. */
  busiestOwn(ids: readonly string[], span: BucketSpan): 'cpu' | 'disk' | undefined {
    const cpu = this.busyShare(ids, 'cpu', span);
    const disk = this.busyShare(ids, 'disk', span);
    if (Math.max(cpu, disk) < QUEUEING_UTILISATION) return undefined;
    return cpu > disk ? 'cpu' : 'disk';
  }
}

/** Returns the spans of consecutive buckets whose mark is not 0. */
export function nonZeroSpans(marks: readonly number[]): BucketSpan[] {
  return marks.flatMap((mark, from) => (mark && !marks[from - 1] ? { from, to: [...marks, 0].indexOf(0, from) } : []));
}
