import type { Balancer } from '../../algorithms/balancers/balancer.ts';
import type { Code } from '../../algorithms/codes/code.ts';
import type { RandomStream } from '../../host.ts';
import type { PassiveHealth } from '../passive-health.ts';
import type { Stepwise } from '../stripes/stepwise.ts';
import type { AttemptCounters, Attempts } from './attempts.ts';
import type { PooledBackend } from './health/backend-pool.ts';
import type { ReplicaSelector } from './health/replica-selector.ts';
import type { StragglerReporter } from './health/straggler-reporter.ts';
import type { MapSource } from './map-refresh.ts';

/** What the reads and writes of one gateway share. */
export interface GatewayContext extends AttemptCounters, MapSource {
  readonly balancer: Balancer;
  nextPickId: number;
  readonly replicaSelector: ReplicaSelector;
  readonly health: PassiveHealth<PooledBackend>;
  readonly attempts: Attempts;
  readonly stragglers: StragglerReporter;
  readonly jitter: RandomStream;
  readonly coding: Stepwise;
  readonly code: Code;
  noticeEpoch(epoch: number): void;
}
