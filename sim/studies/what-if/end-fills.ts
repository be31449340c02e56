import { resolve } from 'node:path';
import type { Device } from '../../topology/device.ts';
import { hasCephDumps } from '../../topology/read.ts';
import { assessByRule } from './by-rule/assess.ts';
import { readListing } from './listing/assess.ts';
import { withCrushRule } from './listing/crush-rule.ts';
import { withoutRemovedDisks } from './listing/removed-disks.ts';
import { loadCluster } from './pgs/load.ts';
import { outcomeOf } from './pgs/outcome.ts';
import type { WhatIfQuestion } from './question.ts';
import type { WhatIf } from './result.ts';

export type EndFills = Pick<WhatIf, 'fits' | 'disks' | 'health' | 'fullestRange'>;

/** The fills at the end of a change, if the store's own mapping or rule gives them. @throws UserError */
export async function endFillsOf(
  question: WhatIfQuestion,
  root: string,
  joining: readonly Device[],
): Promise<EndFills | undefined> {
  // CRUSH places by the ids and buckets of new disks, which a scenario does not give.
  const canUseCrush = joining.length === 0;
  if (await hasCephDumps(resolve(root, question.cluster)))
    return canUseCrush ? outcomeOf((await loadCluster(question, root)).cluster) : undefined;
  const listed = await readListing(question, root, 'as listed');
  const topology = canUseCrush ? withCrushRule(listed, question, false) : listed;
  const { balancing } = topology.system;
  // A run fills new nodes, which HDFS leaves to its balancer.
  if (balancing === undefined || (balancing.kind === 'random-blocks' && joining.length > 0)) return undefined;
  const tokens = topology.devices[0]?.tokens;
  const added = joining.map((device) => ({ ...device, tokens }));
  const { outcome } = assessByRule(topology, balancing, question, added);
  const isKnown = outcome.fullestRange || (!outcome.isEstimate && outcome.fits !== null);
  return isKnown ? { ...outcome, ...withoutRemovedDisks(outcome, topology) } : undefined;
}
