import type { TimerHandler, TimerId } from '../../../host.ts';
import type { AttemptVerdict } from '../traffic-window.ts';
import { CIRCUIT_OPEN, type PooledBackend } from './backend-pool.ts';
import type { CircuitBreakerConfig } from './config.ts';
import type { BackendPolicy, PolicyContext } from './policy.ts';

/**
 * One circuit for each backend. Closed: requests pass. Open, when the share of faults or slow calls among the last ones
 * reaches a limit: nothing is sent. Half-open, after a pause: a few probes are judged by the same limits.
 *
 * Sources: Resilience4j's CircuitBreaker, with the count-based window and the automatic transition to half-open; M.
 * Nygard, "Release It!", chapter "Stability patterns", for consecutive faults, which open a closed circuit, too. Unlike
 * Resilience4j, a circuit ignores calls that were sent before its present state began. Otherwise time-outs from before
 * the pause would count as probes and open it again.
 */
export class CircuitBreaker implements BackendPolicy {
  readonly name = 'circuit-breaker';
  readonly #context: PolicyContext;
  readonly #config: CircuitBreakerConfig;
  #circuits = new Map<PooledBackend, Circuit>();

  constructor(context: PolicyContext, config: CircuitBreakerConfig) {
    this.#context = context;
    this.#config = config;
  }

  update(table: readonly PooledBackend[]): void {
    const before = this.#circuits;
    this.#circuits = new Map(
      table.map((backend) => [backend, before.get(backend) ?? new Circuit(this.#context, this.#config, backend)]),
    );
    for (const [backend, circuit] of before) if (!this.#circuits.has(backend)) circuit.forget();
  }

  sent(backend: PooledBackend): void {
    // A write that needs this backend for its quorum is sent though the circuit is open: it is no probe.
    if ((backend.exclusions & CIRCUIT_OPEN) === 0) this.#circuits.get(backend)?.sent();
  }

  ended(backend: PooledBackend, verdict: AttemptVerdict, sentMs: number): void {
    this.#circuits.get(backend)?.ended(verdict, sentMs);
  }
}

const POLICY = 'circuit-breaker';

type CircuitState = 'closed' | 'open' | 'half-open';

/** The circuit to one backend. */
class Circuit implements TimerHandler {
  readonly #context: PolicyContext;
  readonly #config: CircuitBreakerConfig;
  readonly #backend: PooledBackend;
  /** Calls since the circuit closed. */
  readonly #window: CallWindow;
  /** Calls since the circuit became half-open. */
  readonly #probed: CallWindow;
  #state: CircuitState = 'closed';
  #faultsInARow = 0;
  /** Calls sent before this time say nothing about the present state. */
  #sinceMs = 0;
  /** Probes that may still be sent. */
  #permits = 0;
  #timer: TimerId = 0;

  constructor(context: PolicyContext, config: CircuitBreakerConfig, backend: PooledBackend) {
    this.#context = context;
    this.#config = config;
    this.#backend = backend;
    this.#window = new CallWindow(config.windowCalls);
    this.#probed = new CallWindow(config.probes);
  }

  /** A call is sent through this circuit, which lets it pass. */
  sent(): void {
    if (this.#state !== 'half-open') return;
    this.#permits -= 1;
    // This exclusion is not reported, since the probes are still running.
    if (this.#permits === 0) this.#backend.exclusions |= CIRCUIT_OPEN;
  }

  ended(verdict: AttemptVerdict, sentMs: number): void {
    if (this.#state === 'open' || sentMs < this.#sinceMs) return;
    const isSlow = this.#context.clock.nowMs() - sentMs > this.#config.slowMs;
    if (this.#state === 'half-open') this.#judgeProbe(verdict, isSlow);
    else if (verdict !== 'nothing') this.#judgeCall(verdict === 'fault', isSlow);
  }

  /** The pause is over, or the time that probes may take. */
  onTimer(): void {
    if (this.#state === 'half-open') this.#open(`no verdict within ${this.#config.halfOpenMs} ms`);
    else this.#halfOpen();
  }

  /** The backend has left. */
  forget(): void {
    this.#context.timers.cancel(this.#timer);
  }

  #judgeCall(fault: boolean, isSlow: boolean): void {
    const { consecutiveFaults, minimumCalls } = this.#config;
    this.#window.add(fault, isSlow);
    this.#faultsInARow = fault ? this.#faultsInARow + 1 : 0;
    const why =
      consecutiveFaults > 0 && this.#faultsInARow >= consecutiveFaults
        ? `${this.#faultsInARow} faults in a row`
        : this.#faultIn(this.#window, minimumCalls);
    if (why !== undefined) this.#open(why);
  }

  #judgeProbe(verdict: AttemptVerdict, isSlow: boolean): void {
    const { minimumCalls, probes } = this.#config;
    if (verdict === 'nothing') {
      this.#permits = Math.min(probes, this.#permits + 1);
      this.#backend.exclusions &= ~CIRCUIT_OPEN;
      return;
    }
    this.#probed.add(verdict === 'fault', isSlow);
    const enough = Math.min(minimumCalls, probes);
    const why = this.#faultIn(this.#probed, enough);
    if (why !== undefined) this.#open(why);
    else if (this.#probed.calls >= enough) this.#close();
  }

  /** The reason to open after these calls; undefined if there is none, or the calls are too few. */
  #faultIn({ calls, faults, slow }: CallWindow, minimumCalls: number): string | undefined {
    const { failureShare, slowShare, slowMs } = this.#config;
    if (calls < minimumCalls) return undefined;
    if (faults >= failureShare * calls) return `${faults} of the last ${calls} calls failed`;
    if (slow >= slowShare * calls) return `${slow} of the last ${calls} calls took more than ${slowMs} ms`;
    return undefined;
  }

  #open(why: string): void {
    this.#enter('open');
    this.#window.clear();
    this.#faultsInARow = 0;
    this.#setTimer(this.#config.openMs);
    this.#context.metrics.circuitsOpened += 1;
    this.#context.exclude(this.#backend, CIRCUIT_OPEN, POLICY, 'open', why);
  }

  #halfOpen(): void {
    const { openMs, halfOpenMs, probes } = this.#config;
    this.#enter('half-open');
    this.#sinceMs = this.#context.clock.nowMs();
    this.#permits = probes;
    this.#probed.clear();
    this.#setTimer(halfOpenMs);
    this.#context.readmit(this.#backend, CIRCUIT_OPEN, POLICY, 'half-open', `${openMs} ms are over`);
  }

  #close(): void {
    const { calls, faults } = this.#probed;
    this.#enter('closed');
    this.#sinceMs = this.#context.clock.nowMs();
    this.#setTimer(0);
    this.#context.readmit(
      this.#backend,
      CIRCUIT_OPEN,
      POLICY,
      'close',
      `${calls - faults} of ${calls} probes succeeded`,
    );
  }

  #enter(state: CircuitState): void {
    this.#state = state;
    this.#backend.awaitsProbes = state === 'half-open';
  }

  /** @param ms - Until the state changes by itself; 0: it does not. */
  #setTimer(ms: number): void {
    const { timers } = this.#context;
    timers.cancel(this.#timer);
    this.#timer = ms > 0 ? timers.after(ms, this, 0) : 0;
  }
}

const FAULT = 1;
const SLOW = 2;

/**
 * The latest calls, each a fault or not, and slow or not. A ring, so that recording a call is O(1) and allocates
 * nothing.
 */
export class CallWindow {
  readonly #ring: Uint8Array;
  #next = 0;
  calls = 0;
  faults = 0;
  slow = 0;

  /** @param size - At least 1. */
  constructor(size: number) {
    this.#ring = new Uint8Array(size);
  }

  add(fault: boolean, slow: boolean): void {
    const size = this.#ring.length;
    if (this.calls === size) this.#count(this.#ring[this.#next] ?? 0, -1);
    else this.calls += 1;
    const call = (fault ? FAULT : 0) | (slow ? SLOW : 0);
    this.#ring[this.#next] = call;
    this.#count(call, 1);
    this.#next = this.#next + 1 === size ? 0 : this.#next + 1;
  }

  clear(): void {
    this.#next = 0;
    this.calls = 0;
    this.faults = 0;
    this.slow = 0;
  }

  #count(call: number, by: 1 | -1): void {
    if ((call & FAULT) !== 0) this.faults += by;
    if ((call & SLOW) !== 0) this.slow += by;
  }
}
