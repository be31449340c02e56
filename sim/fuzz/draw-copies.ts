import { type ParsedScenarioFault, type Scenario, type ScenarioInput, scenarioSchema } from '../experiment/schema/scenario-schema.ts';
import { hasTag } from '../record/schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { drawFaults } from './draw-faults.ts';
import type { FaultSource, Mode } from './fault-source.ts';
import { sourcesOfKinds } from './focus-faults.ts';
import { asSmallTrial, withCluster, withManyKeys, withTraffic } from './focus-shapes.ts';
import { CHANGE_OF_COPIES_MS, withinTolerance } from './tolerance.ts';

const MAX_COPIES = 4;
/** A change that the tolerance refuses is drawn again, up to this many times. */
const TRIES = 8;
/** The time for faults after an undisturbed change. */
const FAULTY_MS = 6_000;

/**
 * Adds one to three changes of the number of copies to a trial, as far as its other faults allow. It has a random stream
 * of its own, so these faults stay as they are.
 */
export function withCopyChanges(input: ScenarioInput, seed: number, mode: Mode): ScenarioInput {
  const random = new RandomChoices(seed, 'copy-changes');
  const { cluster, duration, faults: others } = scenarioSchema.parse(input);
  // A trial of safety may lose any number of disks, but no more to silent damage than the store must survive.
  const limited = mode === 'all' ? others : others.filter(damagesSilently);
  const times = Array.from({ length: random.pick([1, 1, 2, 2, 3]) }, () => random.integer(0, 0.75 * duration));
  const counts = Array.from({ length: Math.min(MAX_COPIES, cluster.data.count) }, (_, i) => i + 1);
  const changes: ParsedScenarioFault[] = [];
  for (const at of times.sort((a, b) => a - b)) {
    const current = changes.at(-1)?.['copies'] ?? cluster.replication;
    const candidates = Array.from({ length: TRIES }, () => {
      const [copies = 1] = random.sample(counts.filter((count) => count !== current), 1);
      return { kind: 'set-replication', copies, ...(random.flipCoin() && { writeQuorum: random.integer(1, copies) }), at };
    });
    const change = candidates.find((each) => withinTolerance({ ...input, faults: inOrder([...limited, ...changes, each]) }));
    if (change !== undefined) changes.push(change);
  }
  return { ...input, faults: inOrder([...(input.faults ?? []), ...changes]) };
}

/** A single copy of keys that are seldom written, and time for faults after a change of copies. */
export function asMoreCopiesTrial(input: ScenarioInput): ScenarioInput {
  const single = withCluster(asSmallTrial(input), { replication: 1, writeQuorum: 1 });
  return withTraffic({ ...withManyKeys(single), duration: CHANGE_OF_COPIES_MS + FAULTY_MS }, { rate: 20 });
}

const AFTER_MORE_COPIES = sourcesOfKinds('wipe-disk', 'replace-machine', 'bit-rot', 'crash', 'read-errors', 'drain');

/** Orders three copies at the start. The faults come when they are made, and are drawn for the new quorum. */
export function withMoreCopiesFirst(
  _drawn: readonly ParsedScenarioFault[],
  seed: number,
  cluster: Scenario['cluster'],
): ParsedScenarioFault[] {
  const writeQuorum = new RandomChoices(seed, 'more-copies').pick([2, 2, 3]);
  const faults = drawFaults(seed, { ...cluster, replication: 3, writeQuorum }, FAULTY_MS, 'all', AFTER_MORE_COPIES);
  return [
    { kind: 'set-replication', copies: 3, writeQuorum, at: 0 },
    ...faults.map((fault) => ({ ...fault, at: CHANGE_OF_COPIES_MS + Number(fault['at']) })),
  ];
}

/** A node misses writes while repairs are paused, and fewer copies are ordered when it is back. */
export const TRIM_AFTER_MISSED_WRITES: FaultSource = {
  kind: 'set-replication',
  draw: ({ random, tolerance, leftMs }) => {
    const copies = random.pick([1, 2]);
    if (!tolerance.tryChangeCopies(copies, undefined, false)) return undefined;
    const awayMs = random.logUniform(100, Math.max(100, leftMs >> 2));
    return [
      { kind: 'pause-moves', what: 'repair', duration: leftMs },
      { kind: random.pick(['isolate', 'crash']), target: random.sample(tolerance.dataNodes, 1), duration: awayMs },
      { kind: 'set-replication', copies, at: random.integer(awayMs, Math.max(awayMs, leftMs >> 1)) },
    ];
  },
};

function damagesSilently({ kind, duration }: ParsedScenarioFault): boolean {
  return hasTag(kind, 'corrupts') || kind === 'lying-sync' || (kind === 'bad-sectors' && duration === undefined);
}

function inOrder<Fault extends Readonly<Record<string, unknown>>>(faults: Fault[]): Fault[] {
  return faults.sort((a, b) => Number(a['at']) - Number(b['at']));
}
