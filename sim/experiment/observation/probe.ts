import type { NodeId, TraceEvent } from '../../host.ts';
import { Buckets } from '../../record/buckets.ts';
import { CLIENT_FIGURES, computeFigures } from '../../record/figures.ts';
import { type OperationEvent, Operations } from '../../record/operations.ts';
import type { RunRecord } from '../../record/schema.ts';
import type { World } from '../../simulator/world.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { Load, TrafficPlan } from '../../traffic/plan.ts';
import type { Trial } from '../trial-input.ts';
import { inTrueTime } from './true-time.ts';

/** The reduced record that a probe leaves: only the clients' figures, and no checks. */
export interface ProbeRecord extends Pick<RunRecord, 'seed' | 'fingerprint' | 'operations' | 'figures' | 'checks'> {
  readonly variant: { readonly name: string };
  /** The figure whose limit ended the probe early. All figures then cover only the time until then. */
  readonly stoppedBy?: string | undefined;
}

/** A rule that ends a probe early, once the bad operations exceed `share` of all operations expected in the run. */
export interface ProbeStop {
  readonly figure: string;
  readonly share: number;
  /**
   * If set, successful operations of this kind that take longer are bad. By default, all unsuccessful operations are.
   */
  readonly slow?: { readonly op: string; readonly overMs: number };
}

/** A safety factor on a stop's threshold, because the number of operations in the whole run is only estimated. */
const STOP_MARGIN = 1.5;

/** A lightweight observer that counts the clients' operations as the recorder does, and nothing else. */
export class Probe {
  readonly #trial: Trial;
  readonly #plan: TrafficPlan;
  readonly #operations: Operations;
  readonly #stops: readonly { readonly stop: ProbeStop; bad: number }[];
  #world: World | undefined;
  #originMs = 0;
  /**
   * The number of requests taken from the traffic. A request may cause several operations, as a multipart upload does.
   */
  #taken = 0;
  #stoppedBy: string | undefined;

  constructor(trial: Trial, plan: TrafficPlan, stops: readonly ProbeStop[]) {
    const { duration } = trial.variant.scenario;
    this.#trial = trial;
    this.#plan = plan;
    this.#operations = new Operations(new Buckets(duration, duration));
    this.#stops = stops.map((stop) => ({ stop, bad: 0 }));
  }

  begin(originMs: number, world: World): void {
    this.#originMs = originMs;
    this.#world = world;
    world.kernel.originMs = originMs;
  }

  watched(loads: readonly Load[]): readonly Load[] {
    return loads.map((load) => ({
      ...load,
      source: {
        next: (nowMs) => {
          this.#taken += 1;
          return load.source.next(nowMs);
        },
      },
    }));
  }

  onEvent(node: NodeId, traced: TraceEvent): void {
    const event = traced as StoreEvent;
    if (event.kind !== 'operation' || this.#world === undefined) return;
    const { nowMs } = this.#world.kernel;
    const operation = inTrueTime(event, this.#world.node(node).drift, nowMs);
    const calledMs = nowMs - this.#originMs - operation.latencyMs;
    const { warmup, duration } = this.#trial.variant.scenario;
    if (calledMs < warmup || calledMs >= duration) return;
    this.#operations.record(operation, true, false);
    for (const each of this.#stops) if (isBad(operation, each.stop)) each.bad += 1;
  }

  /** Whether the probe can end early: a stop's limit is exceeded even if all remaining operations are good. */
  isSettled(sent: number): boolean {
    const expected = Math.max(sent, this.#plan.expectedRequests * Math.max(1, sent / this.#taken));
    this.#stoppedBy = this.#stops.find(({ stop, bad }) => bad > STOP_MARGIN * stop.share * expected)?.stop.figure;
    return this.#stoppedBy !== undefined;
  }

  finish(fingerprint: string, unanswered: number): ProbeRecord {
    const { seed, variant } = this.#trial;
    this.#operations.addUnanswered({ clientEnded: 0, stillOpen: Math.max(0, unanswered), byOp: {} });
    const operations = this.#operations.finish();
    const { warmup: warmupMs, duration: durationMs } = variant.scenario;
    const figures = computeFigures(CLIENT_FIGURES, { operations, warmupMs, durationMs });
    return {
      variant: { name: variant.name },
      seed,
      fingerprint,
      operations,
      figures,
      checks: [],
      stoppedBy: this.#stoppedBy,
    };
  }
}

function isBad({ op, status, latencyMs }: OperationEvent, { slow }: ProbeStop): boolean {
  if (slow === undefined) return status !== 'ok';
  return status === 'ok' && latencyMs > slow.overMs && (slow.op === op || slow.op === 'all');
}
