import type { NodeId } from '../../../host.ts';
import type { MetadataReply, MetadataRequest } from '../../../store/messages/metadata.ts';
import type { AdminAccess } from './operator-orders.ts';

export type ReadOnlyAdminRequest = Extract<MetadataRequest, { kind: 'admin.status' | 'admin.plan' | 'admin.trace' }>;

/**
 * The parts of a cluster that operations use. It is narrower than `Cluster`, because the types of scenarios depend on
 * it and must not pull in the whole store.
 */
interface OperatedCluster extends AdminAccess {
  readonly leader: { readonly view: { answer(query: ReadOnlyAdminRequest): MetadataReply | undefined } } | undefined;
  readonly dataNodes: ReadonlyMap<
    NodeId,
    { readonly stay: string; readonly whyKept: string | undefined; leave(): void }
  >;
  readonly gatewayViews: ReadonlyMap<NodeId, readonly { disable(node: NodeId): () => void; reload(): void }[]>;
}

/** The cluster that operations work on; undefined while a scenario is only being checked. */
export type ClusterGetter = () => OperatedCluster | undefined;
