import { AlgorithmError } from '../../../algorithms/algorithm.ts';
import { createRebalancer, rebalancers } from '../../../algorithms/rebalancers/registry.ts';
import type { FieldIssue } from '../../../base/errors.ts';
import { externalProgramOf } from '../../custom/fresh-programs.ts';
import { redundancySchemeOf } from '../../schema/cluster-code.ts';
import type { ClusterSpec } from '../../schema/scenario-schema.ts';

type Coded = Pick<ClusterSpec, 'code' | 'replication' | 'writeQuorum' | 'rebalancer'>;

/** Lists the cluster settings that conflict with its erasure code. The paths are relative to the cluster. */
export function* erasureCodeIssues(cluster: Coded, dataNodes: number): Generator<FieldIssue, void> {
  const { writeQuorum, rebalancer } = cluster;
  const { name, striped, dataShards, width } = redundancySchemeOf(cluster);
  if (width > dataNodes) {
    const accepted = `at most ${dataNodes} shards or copies, one for each data node`;
    yield { path: 'code', found: `${name}, which needs ${width} data nodes`, accepted };
  }
  const minQuorum = striped ? dataShards + 1 : 1;
  if (writeQuorum < minQuorum || writeQuorum > width)
    yield { path: 'writeQuorum', found: writeQuorum, advice: `accepted with code ${name}: ${minQuorum} to ${width}` };
  if (striped && needsFullReplicas(rebalancer)) {
    const title = typeof rebalancer.name === 'string' ? rebalancer.name : rebalancer.name.name;
    const cause = 'which chooses the copies that serve reads, and no shard can serve one alone';
    yield {
      path: 'rebalancer',
      found: `${title}, ${cause}`,
      advice: `accepted with code ${name}: ${erasureCodeRebalancers().join(', ')}`,
    };
  }
}

/** The shipped rebalancers that work under an erasure code. */
export function erasureCodeRebalancers(): string[] {
  return [...rebalancers.keys()].filter((name) => !needsFullReplicas({ name, options: {} }));
}

export function needsFullReplicas({ name, options }: Coded['rebalancer']): boolean {
  const program = externalProgramOf({ name });
  if (program !== undefined) return program.peek()?.methods?.includes('serve') === true;
  try {
    return createRebalancer(name, options).serve !== undefined;
  } catch (error) {
    // Unknown names and options are reported by another check.
    if (error instanceof AlgorithmError) return false;
    throw error;
  }
}
