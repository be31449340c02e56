import { Check } from '../check.ts';

/** Checks that the store answers reads again once the faults are over (part of invariant I8). */
export class PostRunAvailabilityCheck extends Check {
  readonly id = 'I8-answers';
  readonly statement =
    'After the run every read of an acknowledged key is answered, if a gateway, a majority of metadata and W replicas can be reached.';
  override readonly kind = 'liveness';
  #excused = 0;
  #why = '';

  answered(): void {
    this.tally.pass();
  }

  /** Records a read that got no answer. That is a violation unless `why` names something that blocked the read. */
  unanswered(key: string, error: string, why: string | undefined): void {
    if (why === undefined)
      this.tally.fail(`a read of ${key} got no answer (${error})`, { timeMs: null, key, event: 'read-back' });
    else {
      this.#excused++;
      this.#why = why;
    }
  }

  protected details(): [string, string] {
    const excused = this.#excused > 0 ? `${this.#excused} keys could not be read: ${this.#why}` : '';
    return [excused, excused || 'no key was read back'];
  }
}
