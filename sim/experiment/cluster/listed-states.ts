import { InputError } from '../../input/input-error.ts';
import type { Device } from '../../topology/device.ts';
import type { ClusterSpec, ParsedScenarioFault, Scenario } from '../schema/scenario-schema.ts';

/** A run on an imported cluster starts from the states in its listing, and plays them as faults at time 0. */

type NodeState = NonNullable<NonNullable<ClusterSpec['data']['overrides'][string]['listed']>['state']>;

const FAULTS: Readonly<Record<NodeState, ParsedScenarioFault>> = {
  // Peers know that the disk is down, so they must not wait for timeouts as after the crash of a machine.
  down: { kind: 'crash', mode: 'process', diskFailed: true, cause: 'down in the listing' },
  leaving: { kind: 'drain' },
  joining: { kind: 'add-nodes' },
};

/** The state of the data node that has these disks. @throws InputError if they differ */
export function nodeStateOf(disks: readonly Device[]): NodeState | undefined {
  const [state, ...others] = new Set(disks.map(diskStateOf));
  if (others.length === 0) return state;
  throw new InputError(
    `shows only some disks of ${disks[0]?.host} as ${state ?? others[0]}, which one node for each host cannot play; ` +
      'accepted: cluster.import.each: disk',
  );
}

function diskStateOf({ targetState, isJoining }: Device): NodeState | undefined {
  if (isJoining) return 'joining';
  return targetState && (targetState === 'lost' ? 'down' : 'leaving');
}

/** Adds the faults for the listed states. They come last, so that written faults keep their positions. */
export function withListedStates(scenario: Scenario): Scenario {
  const { count, overrides } = scenario.cluster.data;
  const byState = Map.groupBy(Object.keys(overrides), (id) => {
    const state = overrides[id]?.listed?.state;
    // A higher count starts a joining node like any other.
    return state === 'joining' && Number(id.replace('data-', '')) <= count ? undefined : state;
  });
  const listed = [...byState].flatMap(([state, target]) =>
    state ? { ...FAULTS[state], target, at: 0, isListed: true } : [],
  );
  if (listed.length === 0) return scenario;
  // A study may hand back resolved faults.
  return { ...scenario, faults: [...scenario.faults.filter(({ isListed }) => !isListed), ...listed] };
}
