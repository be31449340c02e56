import type { ParsedScenarioFault, Scenario } from '../experiment/schema/scenario-schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { OLDER_DISK } from './draw-rollback.ts';
import type { FaultSource, Mode } from './fault-source.ts';
import { CHANGED_WEIGHT, FAULT_SOURCES } from './fault-sources.ts';
import { Tolerance } from './tolerance.ts';

const MAX_FAULTS = 12;
/** Faults start between these two shares of the trial's duration. Temporary faults end within the trial. */
const MIN_START_SHARE = 0.05;
const MAX_START_SHARE = 0.75;
/** The shares of the trials without a focus that get a change of weight, and a rolled-back disk. */
const WEIGHT_CHANGE_SHARE = 0.4;
const OLDER_DISK_SHARE = 0.2;

/**
 * The faults of a trial, in order of time. About half of the kinds are left out altogether (swarm testing, as in
 * {@link drawCluster}), so that some trials are only crashes, or only network partitions.
 *
 * @param only - The kinds to draw from, in place of a random half of all kinds.
 */
export function drawFaults(
  seed: number,
  cluster: Scenario['cluster'],
  durationMs: number,
  mode: Mode,
  only?: readonly FaultSource[],
): ParsedScenarioFault[] {
  const random = new RandomChoices(seed, 'faults');
  const sources = only ?? random.subset(FAULT_SOURCES);
  const mayBePermanent = mode === 'safety' && random.flipCoin();
  const tolerance = new Tolerance(cluster, mode === 'all' ? 'promise' : mayBePermanent ? 'nothing' : 'no limit');
  const count = random.flipCoin(0.1) ? 0 : random.integer(1, MAX_FAULTS);
  const times = Array.from({ length: count }, () =>
    Math.round(
      (random.integer(0, 1_000) / 1_000) * (MAX_START_SHARE - MIN_START_SHARE) * durationMs +
        MIN_START_SHARE * durationMs,
    ),
  );
  const faults: ParsedScenarioFault[] = [];
  const context = { random, cluster, tolerance, mayBePermanent };
  // Few faults cause rebalancing, but a change of weight does.
  const weightChange =
    only === undefined && random.flipCoin(WEIGHT_CHANGE_SHARE)
      ? CHANGED_WEIGHT.draw({ ...context, leftMs: durationMs })
      : [];
  for (const fault of [weightChange ?? []].flat()) faults.push({ ...fault, at: 0 });
  for (const at of times.sort((a, b) => a - b)) {
    const [source] = random.sample(sources, 1);
    const drawn = source?.draw({ ...context, leftMs: durationMs - at }) ?? [];
    for (const fault of [drawn].flat())
      faults.push({ ...withEndOnDataNodes(fault, durationMs - at), at: at + Number(fault['at'] ?? 0) });
  }
  if (only === undefined && random.flipCoin(OLDER_DISK_SHARE)) {
    const at = random.integer(0, Math.floor(MAX_START_SHARE * durationMs));
    for (const fault of [OLDER_DISK.draw({ ...context, leftMs: durationMs - at }) ?? []].flat())
      faults.push({ ...fault, at });
  }
  return faults.sort((a, b) => Number(a['at']) - Number(b['at']));
}

/**
 * Faults on data nodes always end. If W replicas stay unreachable, the store must give them up, and the checks cannot
 * distinguish that from data loss.
 */
function withEndOnDataNodes(fault: ParsedScenarioFault, leftMs: number): ParsedScenarioFault {
  if (!('duration' in fault) || fault['duration'] !== undefined) return fault;
  const targets: readonly unknown[] = [fault['target'], fault['other']].flat();
  const isService = (target: unknown) => /^(role:)?(metadata|gateway)|^leader$/.test(String(target ?? 'leader'));
  return targets.every(isService) ? fault : { ...fault, duration: leftMs };
}
