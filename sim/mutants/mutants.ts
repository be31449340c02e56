import { CHECK_MUTANTS } from './check-mutants.ts';
import { COPIES_MUTANTS } from './copies-mutants.ts';
import { DATA_NODE_MUTANTS } from './data-node-mutants.ts';
import { LEASE_MUTANTS } from './lease-mutants.ts';
import { METADATA_MUTANTS } from './metadata-mutants.ts';
import type { Mutant } from './mutant.ts';
import { PATH_MUTANTS } from './path-mutants.ts';
import { PLACEMENT_MUTANTS } from './placement-mutants.ts';
import { RAFT_MUTANTS } from './raft-mutants.ts';
import { SHARD_MUTANTS } from './shard-mutants.ts';

export const MUTANTS: readonly Mutant[] = [
  ...RAFT_MUTANTS,
  ...METADATA_MUTANTS,
  ...LEASE_MUTANTS,
  ...PLACEMENT_MUTANTS,
  ...COPIES_MUTANTS,
  ...DATA_NODE_MUTANTS,
  ...PATH_MUTANTS,
  ...SHARD_MUTANTS,
  ...CHECK_MUTANTS,
];
