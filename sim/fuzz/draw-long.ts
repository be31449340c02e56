import type { ParsedScenarioFault, ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { withDrawnCode } from './draw-code.ts';
import { withCluster, withTraffic } from './focus-shapes.ts';

/** Longer than the longest hold-down of a node, 320 s. */
const DURATION_MS = 400_000;
const MIN_UP_MS = 2_000;

/** Few requests over minutes, with every setting at its default. So a new timer needs no entry in the search. */
export function asLongTrial(input: ScenarioInput, seed: number): ScenarioInput {
  const random = new RandomChoices(seed, 'long');
  const data = { ...input.cluster.data, count: random.integer(3, 6), overrides: {} };
  // The heartbeats of a Raft group cost more than all the requests.
  const small = withCluster(input, { data, partitions: 8, metadata: { count: random.pick([1, 1, 1, 3]) } });
  const plain = withCluster(random.flipCoin(0.3) ? withDrawnCode(small, seed) : small, { settings: {} });
  const traffic = { rate: 1, keys: { count: 60 }, sizes: { kind: 'fixed', bytes: 4_000 } };
  return withTraffic({ ...plain, duration: DURATION_MS, checks: {} }, traffic);
}

/** Most drawn faults are short. This lets half of them last for most of the remaining trial. */
export function withLongFaults(drawn: readonly ParsedScenarioFault[], seed: number): ParsedScenarioFault[] {
  const random = new RandomChoices(seed, 'long faults');
  return drawn.map(withFewerRestarts).map((fault) => {
    if (typeof fault['duration'] !== 'number' || random.flipCoin()) return fault;
    const leftMs = DURATION_MS - Number(fault['at']);
    return { ...fault, duration: Math.max(fault['duration'], random.integer(leftMs >> 1, leftMs)) };
  });
}

/** Metadata replays its log at each start, so thousands of restarts would exceed the time limit of a trial. */
function withFewerRestarts(fault: ParsedScenarioFault): ParsedScenarioFault {
  return fault.kind === 'restart-storm' ? { ...fault, upMs: Math.max(MIN_UP_MS, Number(fault['upMs'])) } : fault;
}
