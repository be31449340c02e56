import { propertiesOf } from '../../base/collections.ts';
import { UserError } from '../../base/errors.ts';
import type { StoreClient } from '../../store/client/client.ts';
import type { OutcomeHandler } from '../../store/client/outcome.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { ClusterInterceptors } from '../cluster/tap.ts';
import type { Subrun } from '../observation/watcher.ts';
import { simulatedTrafficSpan } from '../real-size.ts';
import { trafficOf } from '../trial.ts';
import type { Trial } from '../trial-input.ts';
import { tracedHost } from '../workload/traced-host.ts';
import { notRepeatableError, type ReplayHooks, ReplayPass } from './pass.ts';
import { RequestTrace } from './request-trace.ts';
import type { CriticalPathStep, PickCall, ReplayResult, SlowestRequest, TimedRequest } from './result.ts';
import { tappedBalancerFactory } from './tapped-balancer.ts';

/** Times every request of a trial, then plays it again and follows the slowest. @throws UserError, PluginError */
export async function replaySlowest(
  trial: Trial,
  toEnd: boolean,
  hooks: ReplayHooks = {},
): Promise<ReplayResult & { request: SlowestRequest }> {
  const { limitMs } = await trafficOf(trial.root, trial.variant, trial.seed);
  const timing = await new TimingPass(simulatedTrafficSpan(trial.variant.scenario, limitMs)).play(trial, hooks);
  if (timing.failure !== undefined) throw timing.failure;
  const { slowest, sent, among, slowestOkMs } = timing.tally;
  if (slowest === undefined)
    throw new UserError('--request: no request ended after the warm-up; accepted: more traffic, or a longer run');
  hooks.onFound?.();
  const { number, ...timed } = slowest;
  const { found, picks, fingerprint } = await new TracingPass(number, toEnd, hooks).play(trial, hooks);
  if (found?.latencyMs !== timed.latencyMs || (toEnd && fingerprint !== timing.fingerprint))
    throw notRepeatableError(trial);
  return {
    fingerprint,
    request: { ...timed, among, unanswered: sent - among, slowestOkMs, picks, steps: found.steps },
  };
}

/** Starts a client operation. `onEnd` is called when the operation ends, just before its own handler. */
type Send = (onEnd?: () => void) => void;

/** Wraps a client so that each operation (a method that takes a handler) goes through `onOperation`. */
function tappedClient(client: StoreClient, onOperation: (send: Send) => void): StoreClient {
  const isHandler = (value: unknown): value is OutcomeHandler => 'onOutcome' in propertiesOf(value);
  return new Proxy(client, {
    get(_client, name) {
      const member: unknown = Reflect.get(client, name);
      if (typeof member !== 'function') return member;
      return (...args: unknown[]) => {
        const handler = args.find(isHandler);
        if (handler === undefined) return member.apply(client, args);
        return onOperation((onEnd) => {
          const onOutcome: OutcomeHandler['onOutcome'] = (tag, outcome) => {
            onEnd?.();
            handler.onOutcome(tag, outcome);
          };
          member.apply(client, args.with(args.indexOf(handler), { onOutcome }));
        });
      };
    },
  });
}

interface Tally {
  sent: number;
  among: number;
  slowestOkMs: number | null;
  slowest?: TimedRequest & { readonly number: number };
}

class TimingPass extends ReplayPass {
  readonly tally: Tally = { sent: 0, among: 0, slowestOkMs: null };
  protected readonly tap: ClusterInterceptors = {
    client: (client) => tappedClient(client, (send) => this.#time(client, send)),
    host: (host) => {
      const emit = (event: StoreEvent) => {
        if (event.kind === 'operation') this.#ended = event;
        host.trace.emit(event);
      };
      return { ...host, trace: { emit }, abort: host.abort.bind(host) };
    },
  };
  readonly #span: ReturnType<typeof simulatedTrafficSpan>;
  #count = 0;
  /** The latest operation event. A client emits it just before it calls the operation's handler. */
  #ended: Extract<StoreEvent, { kind: 'operation' }> | undefined;

  constructor(span: ReturnType<typeof simulatedTrafficSpan>) {
    super();
    this.#span = span;
  }

  #time({ host }: StoreClient, send: Send): void {
    const number = this.#count++;
    const atMs = this.nowMs;
    const tally = this.tally;
    if (atMs === null || atMs < this.#span.warmup || atMs >= this.#span.duration) return send();
    tally.sent++;
    send(() => {
      if (this.nowMs === null || this.#ended === undefined) return;
      const { op, key, status, error } = this.#ended;
      const latencyMs = this.nowMs - atMs;
      tally.among++;
      if (status === 'ok') tally.slowestOkMs = Math.max(tally.slowestOkMs ?? 0, latencyMs);
      if (latencyMs > (tally.slowest?.latencyMs ?? -1))
        tally.slowest = { number, op, key, client: host.id, atMs, latencyMs, status, error };
    });
  }
}

class TracingPass extends ReplayPass {
  found: { readonly latencyMs: number; readonly steps: readonly CriticalPathStep[] } | undefined;
  readonly picks: PickCall[] = [];
  protected readonly tap: ClusterInterceptors;
  readonly #toEnd: boolean;
  #trace: RequestTrace | undefined;

  constructor(wanted: number, toEnd: boolean, hooks: ReplayHooks) {
    super();
    let count = 0;
    this.#toEnd = toEnd;
    this.tap = {
      host: (host) => (this.#trace ? tracedHost(host, this.#trace) : host),
      client: (client) => tappedClient(client, (send) => (count++ === wanted ? this.#follow(client, send) : send())),
      balancer: (definition) =>
        tappedBalancerFactory(definition, this, ({ request, copy, run, code }) => {
          if (this.found !== undefined || this.#trace?.causeOf(request) === undefined) return run();
          this.picks.push(copy());
          return hooks.runRequestedCall ? hooks.runRequestedCall(run, this.subrun, code) : run();
        }),
    };
  }

  protected override onSubrun(next: Subrun | undefined): void {
    this.#trace = next && new RequestTrace(next.kernel);
  }

  protected override onStep(): void {
    if (this.found !== undefined && !this.#toEnd) this.stop();
  }

  #follow({ host }: StoreClient, send: Send): void {
    const trace = this.#trace;
    const atMs = this.nowMs;
    if (trace === undefined || atMs === null) return send();
    const root = trace.root('the request', '');
    const onEnd = () => {
      this.found = { latencyMs: (this.nowMs ?? Infinity) - atMs, steps: trace.stepsOf(root, host.id) };
    };
    trace.workFor(root, () => send(onEnd));
  }
}
