import type { TrafficPlan } from '../../traffic/plan.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';
import type { Trial } from '../trial-input.ts';
import type { ClientTraffic } from './model/client-traffic.ts';
import type { ReadRouting } from './model/read-routing.ts';
import type { Moment } from './moment.ts';
import type { InitialClusterState } from './start/start.ts';

/** The latency limit on transfers. */
export interface Throttle {
  /** It slows nothing before this time. */
  readonly fromMs: number;
  /** The rate to which it slows each transfer of a moment; Infinity if it does not. */
  rateAt(moment: Moment): number;
}

export interface LongRunInput {
  readonly scenario: TrialScenario;
  readonly seed: number;
  readonly start: InitialClusterState;
  /** Set if the start was to be settled, but the rebalancer never rests. */
  readonly isUnsettled?: true;
  /** The window of the traffic that has the most requests. */
  readonly plan: TrafficPlan;
  readonly traffic: ClientTraffic;
  readonly routing: ReadRouting;
  readonly throttle?: Throttle;
  readonly measuresZones?: boolean | undefined;
  readonly hottest?: Trial['hottest'];
  readonly ablation?: Trial['ablation'];
}
