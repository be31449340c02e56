import type { UsualNode } from './layout.ts';

/** Where an imported cluster came from, and how it was read. */
export interface ClusterSource {
  readonly path: string;
  readonly deviceClass: string | undefined;
  /** The size of a disk of mean weight, if the user gave it. */
  readonly capacity: number | undefined;
  readonly hasPools: boolean;
  /** The erasure code or number of replicas that the file gives; '' if it gives none. */
  readonly code: string;
  /** The data nodes as the file lists them, by id: the overrides before the scenario's own are merged in. */
  readonly nodes: Readonly<Record<string, object>>;
  readonly usualNode: UsualNode;
  /** What the scenario writes under `cluster.data` for this cluster, and not for one that it replaces. */
  readonly written: object;
}
