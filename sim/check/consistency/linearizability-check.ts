import type { OperationEvent } from '../../record/operations.ts';
import { Check } from '../check.ts';
import type { KeyHistory } from './key-history.ts';
import { storeOpOf } from './store-model.ts';
import { type KeyChoice, WatchedKeys } from './watched-keys.ts';

/** `sampled`: about 100 to 200 keys and the hottest. `all`: every key, of more than 20,000 an even sample. */
export type LinearizabilityScope = 'sampled' | 'all';

const CHOICES: Readonly<Record<LinearizabilityScope, KeyChoice>> = {
  sampled: { sampled: 200, hottest: 16 },
  all: { sampled: 20_000, hottest: 0 },
};

/**
 * I2 in full: there is one order of the operations on a key, each between its call and its answer, that explains all
 * results. That excludes stale reads and reads of the future, lost writes, deleted keys that come back, and clients
 * that see writes in different orders; no check of single reads can find the last of these.
 */
export class LinearizabilityCheck extends Check {
  readonly id = 'I2-linearizable';
  readonly statement =
    'The operations on each key are linearizable: all took effect at one instant each, between call and answer, in one order that explains all answers.';
  readonly #keys: WatchedKeys;
  #notJudged = 0;
  #unfinished = 0;

  constructor(scope: LinearizabilityScope = 'sampled') {
    super();
    this.#keys = new WatchedKeys(CHOICES[scope], {
      fits: () => this.tally.pass(),
      violated: ({ what, witness }) => this.tally.fail(what, witness),
      notJudged: (operations) => {
        this.#notJudged += operations;
      },
    });
  }

  /** An operation ended. `history`: of its key, if the caller has it. */
  onOperation(event: OperationEvent, calledMs: number, nowMs: number, history?: KeyHistory): void {
    const { op } = event;
    const watch = op === 'list' ? undefined : this.#keys.of(event.key, nowMs, history);
    if (watch === undefined) return;
    if ((op === 'get' || op === 'head') && event.status === 'ok' && !event.missing) {
      if (watch.isPlain(event.generation, event.checksum)) return;
    }
    const reported = storeOpOf(event);
    if (reported !== undefined) watch.report(reported.op, reported.certain, calledMs, nowMs);
  }

  /** A version was stored without an operation. */
  preload(key: string, generation: number, checksum: number): void {
    this.#keys.preload(key, { kind: 'version', generation, exact: true, checksum });
  }

  /** No more operations end. `unfinished` never did, and may have written without a report. */
  close(unfinished: number): void {
    this.#unfinished = unfinished;
    for (const watch of this.#keys.all()) watch.close(unfinished === 0);
  }

  protected details(): [string, string] {
    const skipped = this.#notJudged > 0 ? `; ${this.#notJudged} not judged` : '';
    const open = this.#unfinished > 0 ? ` (${this.#unfinished} operations never ended)` : '';
    return [
      `${this.tally.evaluated} operations on ${this.#keys.size} keys${skipped}${open}`,
      `no operation was judged${skipped}`,
    ];
  }
}
