import type { FaultKindName } from '../../record/schema.ts';
import type { FaultKind } from '../../simulator/faults/fault.ts';
import { FaultRegistry, WORLD_FAULTS } from '../../simulator/faults/registry.ts';
import { defineDisableBackends, defineReloadGateways } from './operations/gateways.ts';
import { defineAcceptMetadataRollback, definePauseMoves, defineScrub } from './operations/maintenance.ts';
import {
  defineAddMetadataMember,
  defineAddNodes,
  defineDrain,
  defineGracefulLeave,
  defineRemoveMetadataMember,
  defineSetReplication,
  defineSetWeight,
  defineTransferLeader,
} from './operations/membership.ts';
import type { ClusterGetter } from './operations/operated-cluster.ts';
import { defineKeyLocationQuery, defineMovePlanQuery, defineStatusQuery } from './operations/queries.ts';

/** All operator actions, in the order of the reference page. A scenario lists them among its faults. */
const OPERATIONS = [
  defineReloadGateways,
  defineDisableBackends,
  defineAddNodes,
  defineDrain,
  defineSetReplication,
  defineSetWeight,
  defineTransferLeader,
  defineGracefulLeave,
  defineAddMetadataMember,
  defineRemoveMetadataMember,
  defineScrub,
  definePauseMoves,
  defineAcceptMetadataRollback,
  defineStatusQuery,
  defineMovePlanQuery,
  defineKeyLocationQuery,
];

export type OperationKind = ReturnType<(typeof OPERATIONS)[number]>;

/** The simulator's faults, together with the operator actions on `cluster`. */
export function faultRegistry(cluster: ClusterGetter): FaultRegistry {
  // A kind does not compile here until it has a row in sim/record/schema/fault-kinds.ts.
  const kinds: readonly (FaultKind & { readonly kind: FaultKindName })[] = [
    ...WORLD_FAULTS,
    ...OPERATIONS.map((define) => define(cluster)),
  ];
  return new FaultRegistry(kinds);
}
