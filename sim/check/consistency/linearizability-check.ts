import type { OperationEndEvent } from '../../record/operations.ts';
import { Check } from '../check.ts';
import type { ObservedKeyHistory } from './key-history.ts';
import { type KeySampleSizes, MonitoredKeys } from './monitored-keys.ts';
import { storeOpOf } from './store-model.ts';

/**
 * Which keys are checked for linearizability: `sampled` is about 100 to 200 keys plus the hottest, and `all` is every
 * key, or a uniform sample if there are more than 20,000.
 */
export type LinearizabilityScope = 'sampled' | 'all';

const CHOICES: Readonly<Record<LinearizabilityScope, KeySampleSizes>> = {
  sampled: { sampled: 200, hottest: 16 },
  all: { sampled: 20_000, hottest: 0 },
};

/**
 * Checks invariant I2 in full: there is one order of the operations on a key, each between its call and its answer,
 * that explains all results. That excludes stale reads and reads of the future, lost writes, deleted keys that come
 * back, and clients that see writes in different orders; no check of single reads can find the last of these.
 */
export class LinearizabilityCheck extends Check {
  readonly id = 'I2-linearizable';
  readonly statement =
    'The operations on each key are linearizable: all took effect at one instant each, between call and answer, in one order that explains all answers.';
  readonly #keys: MonitoredKeys;
  #notJudged = 0;
  #unfinished = 0;

  constructor(scope: LinearizabilityScope = 'sampled') {
    super();
    this.#keys = new MonitoredKeys(CHOICES[scope], {
      fits: () => this.tally.pass(),
      violated: ({ what, witness }) => this.tally.fail(what, witness),
      notJudged: (operations) => {
        this.#notJudged += operations;
      },
    });
  }

  /** Checks a finished operation. Passing the key's `history` saves a lookup. */
  onOperation(event: OperationEndEvent, calledMs: number, nowMs: number, history?: ObservedKeyHistory): void {
    const { op } = event;
    const monitor = op === 'list' ? undefined : this.#keys.of(event.key, nowMs, history);
    if (monitor === undefined) return;
    if ((op === 'get' || op === 'head') && event.status === 'ok' && !event.missing) {
      if (monitor.isPlain(event.generation, event.checksum)) return;
    }
    const reported = storeOpOf(event);
    if (reported !== undefined) monitor.report(reported.op, reported.certain, calledMs, nowMs);
  }

  /** Records an object version that was loaded into the store directly, without a client operation. */
  preload(key: string, generation: number, checksum: number): void {
    this.#keys.preload(key, { kind: 'version', generation, exact: true, checksum });
  }

  /** Finishes the check at the end of the run. The `unfinished` operations may have written without a report. */
  close(unfinished: number): void {
    this.#unfinished = unfinished;
    for (const monitor of this.#keys.all()) monitor.close(unfinished === 0);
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
