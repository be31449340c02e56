/**
 * The public API: what scenarios and custom parts import as `evenkeel`. The suites that hold an algorithm to its
 * contract are `evenkeel/conformance`; `evenkeel/compare` and `evenkeel/studies` answer questions from a program.
 */

export { type AlgorithmInfo, z } from './algorithms/algorithm.ts';
export type * from './algorithms/balancers/balancer.ts';
export type * from './algorithms/cluster-map.ts';
export { murmur3, murmur3Word } from './algorithms/hashes/hash.ts';
export type * from './algorithms/placements/placement.ts';
export { hashFraction, placementByScore } from './algorithms/placements/shared/by-score.ts';
export type * from './algorithms/rebalancers/rebalancer.ts';
export { type DraftPlan, planMoves } from './algorithms/rebalancers/shared/plan-moves.ts';
export { atan, cbrt, cos, exp, expm1, ln, log1p, log2, pow, sin } from './base/math.ts';
export type { Config } from './experiment/scenario/file/config.ts';
export type * from './experiment/schema/custom-parts.ts';
export { defineScenario, type ScenarioDefinition } from './experiment/schema/define-scenario.ts';
export type { Scenario, ScenarioInput } from './experiment/schema/scenario-schema.ts';
export type { WithUnits } from './experiment/schema/with-units.ts';
export { at, clients, dataNodes, gateways, metadataNodes, some } from './experiment/time-line.ts';
export type { NodeId, RandomStream } from './host.ts';
export type { RunRecord } from './record/schema.ts';
export type { StoreEvent } from './store/events.ts';
export type { LayerContext, Middleware, Next } from './store/gateway/middleware.ts';
export type { RequestContext } from './store/gateway/request-context.ts';
export type { GatewayError, GatewayReply, GatewayRequest } from './store/messages/gateway.ts';
export type { TraceRecord } from './traffic/readers/format.ts';
