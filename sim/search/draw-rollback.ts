import type { FaultInput, Scenario } from '../experiment/scenario.ts';
import { Draws } from './draws.ts';
import { named, permanentFault } from './fault-source.ts';

/** A data node goes on from an older copy of its disk. */
export const OLDER_DISK = permanentFault('roll-back-disk', 0, 'forget', 'destroy', ({ draws, leftMs }) => ({
  afterMs: draws.scaled(20, Math.max(20, Math.floor(leftMs * 0.8))),
}));

/** Data nodes learn of commits by heartbeats, so a younger copy of metadata cannot be told from the right one. */
const MIN_AGE_MS = 3_500;

/**
 * All members of metadata run on older disks for a while. Until then only moves and one absent node disturb the
 * cluster, so that some data node surely knows better. The `others` strike afterwards.
 */
export function withOlderMetadata(
  others: readonly FaultInput[],
  seed: number,
  cluster: Scenario['cluster'],
): FaultInput[] {
  const draws = new Draws(seed, 'older-metadata');
  const at = draws.whole(0, 2_000);
  const afterMs = draws.whole(MIN_AGE_MS, 6_000);
  const olderMs = at + afterMs;
  const rightMs = at + afterMs + draws.whole(100, 12_000);
  const [absent = '', weighed = ''] = draws.take(named('data', cluster.data.count), 2);
  const faults: FaultInput[] = [
    { kind: 'roll-back-disk', target: 'role:metadata', at, afterMs, duration: rightMs - at },
    // Gateways may have taken a map of the old copy. An operator restarts them with the rest of the cluster.
    { kind: 'crash', target: 'role:gateway', at: rightMs + 1, duration: 20 },
    ...others.map((fault) => ({ ...fault, at: olderMs + Math.round(Number(fault['at']) / 2) })),
  ];
  if (draws.coin()) faults.push({ kind: 'set-weight', target: weighed, at, weight: draws.pick([0.2, 4]) });
  if (draws.coin()) faults.push({ kind: 'crash', target: 'role:data', at: olderMs, duration: draws.scaled(20, 8_000) });
  if (draws.coin(0.3)) {
    faults.push({ kind: 'crash', target: absent, at: 0, duration: olderMs + 1 });
    // That node may serve the old copy before another one halts it, and then holds this against the right one.
    faults.push({ kind: 'accept-loss', at: rightMs + 1 });
  }
  return faults.sort((a, b) => Number(a['at']) - Number(b['at']));
}
