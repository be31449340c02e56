import { SECOND_MS } from '../../base/units.ts';
import { absent, exact, type FigureValue } from '../figure-value.ts';

/** With fewer requests, one failure would pass for an outage. */
const MIN_REQUESTS = 100;

/** Finds the lowest availability in any whole seconds that hold enough requests, by their time of sending. */
export class WorstAvailability {
  readonly #sent: number[] = [];
  readonly #lost: number[] = [];

  add(sentMs: number, requests: number, isLost: boolean): void {
    const second = Math.floor(sentMs / SECOND_MS);
    this.#sent[second] = (this.#sent[second] ?? 0) + requests;
    if (isLost) this.#lost[second] = (this.#lost[second] ?? 0) + requests;
  }

  finish(): FigureValue {
    const all = { sent: this.#sent.reduce((a, b) => a + b, 0), lost: this.#lost.reduce((a, b) => a + b, 0) };
    if (all.sent === 0) return absent('no such operation was measured');
    let worst = all.lost / all.sent;
    for (let from = 0; from < this.#sent.length; from++) {
      const span = { sent: 0, lost: 0 };
      for (let to = from; to < this.#sent.length && span.sent < MIN_REQUESTS; to++) {
        span.sent += this.#sent[to] ?? 0;
        span.lost += this.#lost[to] ?? 0;
      }
      if (span.sent >= MIN_REQUESTS) worst = Math.max(worst, span.lost / span.sent);
    }
    return exact(1 - worst);
  }
}
