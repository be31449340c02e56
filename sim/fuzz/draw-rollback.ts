import type { ParsedScenarioFault, Scenario } from '../experiment/schema/scenario-schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { nodeIds, permanentFault } from './fault-source.ts';

/** A data node restarts from an older copy of its disk. */
export const OLDER_DISK = permanentFault('roll-back-disk', 0, 'tryLoseLog', 'tryDestroyDisk', ({ random, leftMs }) => ({
  afterMs: random.logUniform(20, Math.max(20, Math.floor(leftMs * 0.8))),
}));

/**
 * The minimum age of a rolled-back copy of metadata. Data nodes learn of commits through heartbeats, so they could not
 * detect a younger copy.
 */
const MIN_AGE_MS = 3_500;

/**
 * Scripts a rollback in which all metadata members run on older disks for a while. Before it, only moves and one absent
 * node disturb the cluster, so some data node is sure to know a newer state. The `others` start after the rollback.
 */
export function withOlderMetadata(
  others: readonly ParsedScenarioFault[],
  seed: number,
  cluster: Scenario['cluster'],
): ParsedScenarioFault[] {
  const random = new RandomChoices(seed, 'older-metadata');
  const at = random.integer(0, 2_000);
  const afterMs = random.integer(MIN_AGE_MS, 6_000);
  const rolledBackMs = at + afterMs;
  const restoredMs = at + afterMs + random.integer(100, 12_000);
  const [absent = '', reweighted = ''] = random.sample(nodeIds('data', cluster.data.count), 2);
  const faults: ParsedScenarioFault[] = [
    { kind: 'roll-back-disk', target: 'role:metadata', at, afterMs, duration: restoredMs - at },
    // Gateways may have taken a map of the old copy. An operator restarts them with the rest of the cluster.
    { kind: 'crash', target: 'role:gateway', at: restoredMs + 1, duration: 20 },
    ...others.map((fault) => ({ ...fault, at: rolledBackMs + Math.round(Number(fault['at']) / 2) })),
  ];
  if (random.flipCoin()) faults.push({ kind: 'set-weight', target: reweighted, at, weight: random.pick([0.2, 4]) });
  if (random.flipCoin())
    faults.push({ kind: 'crash', target: 'role:data', at: rolledBackMs, duration: random.logUniform(20, 8_000) });
  if (random.flipCoin(0.3)) {
    faults.push({ kind: 'crash', target: absent, at: 0, duration: rolledBackMs + 1 });
    // The absent node may follow the rolled-back metadata before another node halts it. It then rejects the restored
    // metadata until an operator accepts the loss.
    faults.push({ kind: 'accept-loss', at: restoredMs + 1 });
  }
  return faults.sort((a, b) => Number(a['at']) - Number(b['at']));
}
