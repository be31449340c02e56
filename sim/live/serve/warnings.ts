import type { AdminState } from '../../store/messages/admin.ts';
import { type ClusterConfig, copiesOf, withRole } from './config.ts';
import { type CopiesChange, describeCopies, describeCopiesChange } from './monitoring/copies-change.ts';
import { describeFatalLoss, fatalLossIn } from './monitoring/fatal-loss.ts';
import { describeNeededAgain, nodesNeededAgain } from './monitoring/needed-again.ts';

/** Logs the states of the cluster that need an operator, when they begin and when they end. */
export class Warnings {
  isHalted = false;
  readonly #log: (line: string) => void;
  #epoch = 0;
  #fatalLoss = '';
  #neededAgain: readonly string[] = [];
  #copiesChange = '';

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  onState(state: AdminState, config: ClusterConfig): void {
    const { map, nodesAhead = [] } = state;
    const wasHalted = this.isHalted;
    this.isHalted = nodesAhead.length > 0;
    if (this.isHalted !== wasHalted)
      for (const line of this.isHalted ? describeHalt(nodesAhead) : ['metadata serves again']) this.#log(line);
    if (this.isHalted) return;
    this.#reportNeededAgain(nodesNeededAgain(state));
    if (map.epoch === this.#epoch) return;
    this.#epoch = map.epoch;
    const loss = fatalLossIn(map, withRole(config, 'data'));
    const line = loss === null ? '' : `warning: ${describeFatalLoss(loss)}`;
    if (line !== this.#fatalLoss) this.#log(line || 'data is placed to survive the loss of any zone again');
    this.#fatalLoss = line;
  }

  /** Logs what a change of copies waits for, and its end. `status` has the progress between. */
  onCopiesChange(change: CopiesChange | null, config: ClusterConfig): void {
    const stage = change === null ? '' : JSON.stringify({ ...change, partitionsLeft: undefined });
    if (stage === this.#copiesChange) return;
    this.#copiesChange = stage;
    if (change === null) this.#log(`every partition has ${describeCopies(copiesOf(config))}`);
    else if (change.stage !== 'not-ordered') this.#log(describeCopiesChange(change, config.partitions));
  }

  #reportNeededAgain(nodes: readonly string[]): void {
    for (const node of nodes) if (!this.#neededAgain.includes(node)) this.#log(`warning: ${describeNeededAgain(node)}`);
    for (const node of this.#neededAgain)
      if (!nodes.includes(node)) this.#log(`${node} is not needed any more, and has left`);
    this.#neededAgain = nodes;
  }
}

export function describeHalt(nodesAhead: readonly string[]): readonly string[] {
  return [
    `metadata is older than what ${nodesAhead.join(', ')} served. Requests are refused, and nothing is deleted.`,
    'To keep all objects: stop serve on every machine, put the current metadata folders back, and start again.',
    'If they are gone: run evenkeel recover with the cluster file. It says what is lost, and how to accept that.',
  ];
}
