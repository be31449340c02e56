import type { Mutant } from '../../../mutants/mutant.ts';

/** A change that is planted in a copy of the project. */
export type Change = Pick<Mutant, 'id' | 'description' | 'edits'>;

/** A planted change that makes a figure worse, with the scenario and variant in which it shows. */
export interface Regression extends Change {
  readonly scenario: string;
  readonly variant: string;
  readonly figure: string;
}

/**
 * Everyday changes, which alter the events of a run but not its performance. No band was fitted to them, or they would
 * understate the false alarms.
 */
export const HARMLESS: readonly Change[] = [
  {
    id: 'longer-names',
    description: 'the names of disks, clusters and reigns have two digits more',
    edits: [
      {
        file: 'sim/store/unique-name.ts',
        find: 'i < 12;',
        replace: 'i < 14;',
      },
    ],
  },
  {
    id: 'reversed-appends',
    description: 'the leader sends appends to its followers in the opposite order',
    edits: [
      {
        file: 'sim/store/raft/core/leader.ts',
        find: '#broadcastAppends(): void {\n    for (const [node, progress] of this.#progress)',
        replace: '#broadcastAppends(): void {\n    for (const [node, progress] of [...this.#progress].reverse())',
      },
    ],
  },
  {
    id: 'reversed-rotation',
    description: 'clients take turns among their peers in the opposite order',
    edits: [
      {
        file: 'sim/store/peer-rotation.ts',
        find: 'ids.map((id) => new Peer(id));',
        replace: 'ids.map((id) => new Peer(id)).reverse();',
      },
    ],
  },
  {
    id: 'later-reports',
    description: 'gateways wait 2 % longer between reports of health',
    edits: [
      {
        file: 'sim/store/gateway/health/health-reporter.ts',
        find: 'timers.after(this.#everyMs,',
        replace: 'timers.after(this.#everyMs * 1.02,',
      },
    ],
  },
  {
    id: 'whole-pauses',
    description: 'pauses before metadata is asked again are rounded to milliseconds',
    edits: [
      {
        file: 'sim/store/metadata/channel.ts',
        find: 'this.#channel.jitter.next() * ceilingMs',
        replace: 'Math.round(this.#channel.jitter.next() * ceilingMs)',
      },
    ],
  },
].map(withNewDraws);

/**
 * Also renames the store's random streams. Most changes leave its choices of replicas, pauses and leaders as they were,
 * and so would never show a figure that hangs on one lucky draw.
 */
function withNewDraws(change: Change): Change {
  const rename = { file: 'sim/simulator/simulated-host.ts', find: '{purpose}`', replace: `{purpose}/${change.id}\`` };
  return { ...change, edits: [...change.edits, rename] };
}

/** Changes that no gate should let pass. Each makes its figure worse by about 5 %: 4 to 6 when it was chosen. */
export const REGRESSIONS: readonly Regression[] = [
  {
    id: 'slower-disk',
    description: 'disks take 3.5 % longer to find a block',
    scenario: 'gate-busy',
    variant: 'power-of-two',
    figure: 'getP99Ms',
    edits: [
      {
        file: 'sim/experiment/cluster/machines.ts',
        find: 'seekMs: 4,',
        replace: 'seekMs: 4.14,',
      },
    ],
  },
  {
    id: 'blind-picks',
    description: 'the balancer ignores load for a sixth of its picks',
    scenario: 'gate-busy',
    variant: 'power-of-two',
    figure: 'getP99Ms',
    edits: [
      {
        file: 'sim/algorithms/balancers/shared/least-of-few.ts',
        find: 'if (isLessLoaded(other, least)) least = other;',
        replace: 'if (this.#picks++ % 6 !== 0 && isLessLoaded(other, least)) least = other;',
      },
      {
        file: 'sim/algorithms/balancers/shared/least-of-few.ts',
        find: 'readonly #choices: number;',
        replace: 'readonly #choices: number;\n  #picks = 0;',
      },
    ],
  },
  {
    id: 'favoured-node',
    description: 'the balancer sends a fifth of its picks to one node, wherever that has a replica',
    scenario: 'gate-busy',
    variant: 'power-of-two',
    figure: 'peakToMean',
    edits: [
      {
        file: 'sim/algorithms/balancers/shared/least-of-few.ts',
        find: 'if (count === 1) return first;',
        replace:
          "const favourite = eligible.find(({ id }) => id === 'data-1');\n    if (count === 1 || this.#picks++ % 5 === 0) return favourite ?? first;",
      },
      {
        file: 'sim/algorithms/balancers/shared/least-of-few.ts',
        find: 'readonly #choices: number;',
        replace: 'readonly #choices: number;\n  #picks = 0;',
      },
    ],
  },
  {
    id: 'copies-twice',
    description: 'the mover copies one block in twenty twice',
    scenario: 'gate-join',
    variant: 'rendezvous',
    figure: 'bytesMoved',
    edits: [
      {
        file: 'sim/store/datanode/block-fetch.ts',
        find: 'this.#handler.onFetched(body, generation);',
        replace: `if (this.#again || this.#block.checksum % 20 !== 0) return this.#handler.onFetched(body, generation);
    this.#again = true;
    this.#ask();`,
      },
      {
        file: 'sim/store/datanode/block-fetch.ts',
        find: '#senders: NodeId[] = [];',
        replace: '#senders: NodeId[] = [];\n  #again = false;',
      },
    ],
  },
];
