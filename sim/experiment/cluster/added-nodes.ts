import { z } from 'zod';
import { FieldError } from '../../base/errors.ts';
import { isObject, show } from '../../input/fields.ts';
import { MAX_DISKS } from '../../topology/too-large.ts';
import { targetsIn } from './fault-targets.ts';

/** The parts of an unvalidated scenario that say which data nodes are added. */
const partsSchema = z.looseObject({
  cluster: z.looseObject({ data: z.looseObject({ count: z.int().min(1), standby: z.int().min(0).default(0) }) }),
  faults: z.array(z.looseObject({})),
});

export const addedCountSchema = z
  .int()
  .min(1)
  .max(MAX_DISKS)
  .describe('so many new nodes, in place of `target`; it needs no `cluster.data.standby`');

export function addsByCount(fault: unknown): boolean {
  return isObject(fault) && fault['kind'] === 'add-nodes' && (fault['count'] ?? fault['hosts']) !== undefined;
}

/** The standby nodes that these unvalidated faults need, if any of them adds nodes by count; otherwise 0. */
export function standbyNeededBy(written: unknown): number {
  const adding = partsSchema.shape.faults.safeParse(written).data?.filter(({ kind }) => kind === 'add-nodes') ?? [];
  const counts = adding.map(({ count }) => addedCountSchema.safeParse(count).data ?? 0);
  const counted = counts.reduce((sum, count) => sum + count, 0);
  return counted && counted + new Set(targetsIn(adding)).size;
}

/**
 * Gives each `add-nodes` with a `count` its targets: the next standby nodes that no other one names. The cluster gets
 * as many standby nodes as that takes.
 *
 * @throws UserError if a count is invalid, or stands beside a target
 */
export function withAddedNodesNamed(raw: unknown, file: string): unknown {
  const scenario = partsSchema.safeParse(raw).data;
  if (scenario === undefined || !scenario.faults.some(addsByCount)) return raw;
  const { data } = scenario.cluster;
  const standby = Math.max(data.standby, standbyNeededBy(scenario.faults));
  const named = new Set(targetsIn(scenario.faults.filter(({ kind }) => kind === 'add-nodes')));
  const free = Array.from({ length: standby }, (_, i) => `data-${data.count + i + 1}`).filter((id) => !named.has(id));
  const faults = scenario.faults.map((fault, position) => {
    if (!addsByCount(fault)) return fault;
    const { count, ...rest } = fault;
    const wanted = addedCountSchema.safeParse(count).data;
    const path = `faults.${position}.count`;
    if (wanted === undefined)
      throw new FieldError([{ file, path, found: show(count), accepted: `a whole number from 1 to ${MAX_DISKS}` }]);
    if (rest['target'] !== undefined)
      throw new FieldError([{ file, path, found: 'a target too', accepted: 'one of the two' }]);
    return { ...rest, target: free.splice(0, wanted) };
  });
  return { ...scenario, cluster: { ...scenario.cluster, data: { ...data, standby } }, faults };
}
