import { FaultRegistry, WORLD_FAULTS } from '../../simulator/faults/registry.ts';
import { disable, reload } from './operations/gateways.ts';
import { acceptLoss, pauseMoves, scrub } from './operations/maintenance.ts';
import {
  addMetadataMember,
  addNodes,
  drain,
  leave,
  removeMetadataMember,
  setWeight,
  transferLeader,
} from './operations/membership.ts';
import type { ClusterGetter } from './operations/operated-cluster.ts';
import { askPlan, askStatus, askTrace } from './operations/queries.ts';

/** All operator actions, in the order of the reference page. A scenario lists them among its faults. */
const OPERATIONS = [
  reload,
  disable,
  addNodes,
  drain,
  setWeight,
  transferLeader,
  leave,
  addMetadataMember,
  removeMetadataMember,
  scrub,
  pauseMoves,
  acceptLoss,
  askStatus,
  askPlan,
  askTrace,
];

export type OperationKind = ReturnType<(typeof OPERATIONS)[number]>;

/** The simulator's faults, together with the operator actions on `cluster`. */
export function faultRegistry(cluster: ClusterGetter): FaultRegistry {
  return new FaultRegistry([...WORLD_FAULTS, ...OPERATIONS.map((define) => define(cluster))]);
}
