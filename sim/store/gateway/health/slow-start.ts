import { exp, ln } from '../../../base/math.ts';
import type { TimerHandler } from '../../../host.ts';
import type { BackendHealth, PooledBackend } from './backend-pool.ts';
import type { SlowStartConfig } from './config.ts';
import type { BackendPolicy, PolicyContext } from './policy.ts';

/** The number of weight updates during a ramp. */
const STEPS = 20;

/**
 * Raises the weight of a backend that joins or returns little by little. Its caches are cold, and balancers that count
 * open requests would send it everything at once. Balancers that ignore weights are not affected. The time begins when
 * the backend may be picked.
 *
 * Source: Envoy's slow start: weight × max(minimum, (time ÷ window)^(1 ÷ aggression)). In Envoy an ejected backend
 * returns at full weight; here it starts slowly, as in nginx and HAProxy.
 */
export class SlowStart implements BackendPolicy, TimerHandler {
  readonly name = 'slow-start';
  readonly #context: PolicyContext;
  readonly #config: SlowStartConfig;
  /** Each backend's health in the last map. Empty before the first map, whose backends all start without a ramp. */
  #lastHealth = new Map<PooledBackend, BackendHealth>();
  /** The start time of each backend that is ramping up. */
  readonly #starts = new Map<PooledBackend, number>();
  #ticking = false;

  constructor(context: PolicyContext, config: SlowStartConfig) {
    this.#context = context;
    this.#config = config;
  }

  update(table: readonly PooledBackend[]): void {
    const before = this.#lastHealth;
    this.#lastHealth = new Map(table.map((backend) => [backend, backend.health]));
    for (const backend of [...this.#starts.keys()]) if (!this.#lastHealth.has(backend)) this.#starts.delete(backend);
    if (before.size === 0) return;
    for (const backend of table)
      if (backend.health === 'healthy' && before.get(backend) !== 'healthy') this.#start(backend, 'it has come up');
  }

  returned(backend: PooledBackend): void {
    this.#start(backend, 'it is no longer left out');
    this.#context.reweigh();
  }

  onTimer(): void {
    this.#ticking = false;
    const nowMs = this.#context.clock.nowMs();
    for (const [backend, sinceMs] of [...this.#starts]) {
      // The map lists it as up, but passive health still leaves it out. Its slow start begins when that is over.
      const startMs = this.#context.isLeftOut(backend) ? nowMs : sinceMs;
      this.#starts.set(backend, startMs);
      backend.ramp = rampOf(nowMs - startMs, this.#config);
      if (backend.ramp === 1) this.#starts.delete(backend);
    }
    this.#context.reweigh();
    this.#tick();
  }

  #start(backend: PooledBackend, why: string): void {
    backend.ramp = rampOf(0, this.#config);
    this.#starts.set(backend, this.#context.clock.nowMs());
    this.#context.decide(this.name, backend.id, 'slow-start', `${why}: full weight in ${this.#config.windowMs} ms`);
    this.#tick();
  }

  #tick(): void {
    if (this.#ticking || this.#starts.size === 0) return;
    this.#ticking = true;
    this.#context.timers.after(this.#config.windowMs / STEPS, this, 0);
  }
}

/** Share of its weight that a backend has `elapsedMs` after its start: 1 from the end of the window on. */
export function rampOf(elapsedMs: number, { windowMs, aggression, minWeightShare }: SlowStartConfig): number {
  if (elapsedMs >= windowMs) return 1;
  const share = elapsedMs <= 0 ? 0 : exp(ln(elapsedMs / windowMs) / aggression);
  return Math.max(minWeightShare, share);
}
