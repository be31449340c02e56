import type { Mutant } from '../../../mutants/mutant.ts';

/** A change that is planted in a copy of the project. */
export type Change = Pick<Mutant, 'id' | 'description' | 'edits'>;

/** A planted change that makes a figure worse, with the scenario and variant in which it shows. */
export interface Regression extends Change {
  readonly scenario: string;
  readonly variant: string;
  readonly figure: string;
}

/** Everyday changes, which alter the events of each run but not its performance. */
export const HARMLESS: readonly Change[] = [
  {
    id: 'extra-draw',
    description: 'each node draws a random number more before its first message',
    edits: [
      {
        file: 'sim/simulator/node.ts',
        find: 'this.disk = new SimulatedDisk(',
        replace: 'this.networkStream.next();\n    this.disk = new SimulatedDisk(',
      },
    ],
  },
  {
    id: 'renamed-nodes',
    description: 'gateways and clients have other names',
    edits: [
      {
        file: 'sim/experiment/cluster/components.ts',
        find: 'weight: 1, standby: false }));',
        replace:
          "weight: 1, standby: false })).map((node) => (/gateway|client/.test(role) ? { ...node, id: node.id.replace('-', '-no-') } : node));",
      },
    ],
  },
  {
    id: 'reordered-start',
    description: 'nodes start in the opposite order',
    edits: [
      {
        file: 'sim/experiment/cluster/cluster.ts',
        find: 'for (const { id, standby } of this.nodes) if',
        replace: 'for (const { id, standby } of [...this.nodes].reverse()) if',
      },
    ],
  },
  {
    id: 'message-field',
    description: 'each message has a field more, of 8 bytes',
    edits: [
      {
        file: 'sim/simulator/fabric.ts',
        find: 'return HEADER_BYTES + (body?.sizeBytes ?? 0)',
        replace: 'return HEADER_BYTES + 8 + (body?.sizeBytes ?? 0)',
      },
    ],
  },
  {
    id: 'record-field',
    description: 'each block has a field more on disk, of 8 bytes',
    edits: [
      {
        file: 'sim/store/datanode/disk/record-format.ts',
        find: 'FIXED_HEADER_BYTES = 40',
        replace: 'FIXED_HEADER_BYTES = 48',
      },
    ],
  },
];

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
        find: '#readBytes = 0;',
        replace: '#readBytes = 0;\n  #again = false;',
      },
    ],
  },
];
