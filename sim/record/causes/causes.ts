import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { ExplainingEvent } from '../../store/interventions.ts';
import type { TimeBuckets } from '../buckets.ts';
import type { TrackedNodes } from '../cluster/node-table.ts';
import type { RunRecord } from '../schema.ts';
import { findDomainForcedSkew } from './forced-spread.ts';
import { HarmCauseTracker } from './harmed-operations.ts';
import { SafeguardTriggerCounter } from './interventions.ts';

/** Records the causes behind a run's figures: what harmed requests, and when the store's policies intervened. */
export class CauseRecorder {
  readonly harmed: HarmCauseTracker;
  /** Data nodes that clients cannot reach over the network. */
  cutOff: ReadonlySet<NodeId> = new Set();
  readonly #interventions = new SafeguardTriggerCounter();
  readonly #scenario: RunRecord['scenario'];
  readonly #table: TrackedNodes;

  constructor(
    scenario: RunRecord['scenario'],
    table: TrackedNodes,
    buckets: TimeBuckets,
    timeoutsMs: readonly number[],
  ) {
    this.#scenario = scenario;
    this.#table = table;
    this.harmed = new HarmCauseTracker(scenario, buckets, timeoutsMs);
  }

  onEvent(event: ExplainingEvent, nowMs: number): void {
    if (event.kind === 'gateway-silent') return this.harmed.attempts.onGatewaySilent(event, nowMs);
    const { what, node } = event;
    // Keeping reads from a node that could not answer them changes no outcome.
    if (node !== '' && (!this.#table.get(node).live || this.cutOff.has(node))) return;
    if (nowMs >= this.#scenario.warmupMs && nowMs < this.#scenario.durationMs)
      this.#interventions.add(what, node, nowMs);
  }

  finish(
    map: ClusterMap | undefined,
    setsPassiveHealth = false,
  ): Pick<RunRecord, 'harmed' | 'interventions' | 'forcedSpread'> {
    const harmed = this.harmed.finish();
    const interventions = this.#interventions.finish(setsPassiveHealth);
    const forcedSpread = map && findDomainForcedSkew(map);
    return {
      ...(harmed.length > 0 && { harmed }),
      ...(interventions.length > 0 && { interventions }),
      ...(forcedSpread && { forcedSpread }),
    };
  }
}
