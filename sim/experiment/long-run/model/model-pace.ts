import type { MetadataSettings } from '../../../store/metadata/config.ts';
import { MIN_PACE_CHANGE } from '../../../store/metadata/moves/pacing.ts';
import { PACE_STEP_MS } from '../../../store/metadata/moves/transfer-pace.ts';

type Rates = Pick<MetadataSettings['transfers'], 'bytesPerSecond' | 'increaseBytesPerSecond'>;

/**
 * The rate that the latency limit allows each transfer. The store lowers it by halving, which is taken as instant. It
 * raises it only by a fixed amount in each step, so transfers stay slow for a while after the clients have recovered.
 */
export class ModelPace {
  /** Infinity while the limit does not slow the transfers. */
  bytesPerS = Infinity;
  /** While the rate rises: when the store would next send it to the nodes. */
  nextMs = Infinity;
  readonly #rates: Rates;
  #setMs = 0;

  constructor(rates: Rates) {
    this.#rates = rates;
  }

  /** Moves the rate towards the one at which it would settle, if the cluster stayed as it is now. */
  approach(settledBytesPerS: number, nowMs: number): void {
    const { bytesPerSecond, increaseBytesPerSecond } = this.#rates;
    const risePerMs = increaseBytesPerSecond / PACE_STEP_MS;
    const wasRising = this.nextMs < Infinity;
    const risen = this.bytesPerS + (wasRising ? risePerMs * (nowMs - this.#setMs) : 0);
    const isRising = risen < Math.min(settledBytesPerS, bytesPerSecond);
    this.bytesPerS = isRising ? risen : settledBytesPerS;
    this.nextMs = isRising ? nowMs + Math.max(PACE_STEP_MS, (MIN_PACE_CHANGE * risen) / risePerMs) : Infinity;
    this.#setMs = nowMs;
  }
}
