import { hasTag } from '../../record/schema.ts';
import type { Scenario } from './scenario-schema.ts';

type Script = Pick<Scenario, 'faults'> & { readonly cluster: { readonly replication: number } };

/** A scenario's orders to change the number of copies. `position` is that in `faults`. */
export function copyOrdersOf({ faults }: Pick<Script, 'faults'>) {
  return faults.flatMap(({ kind, copies, writeQuorum }, position) =>
    hasTag(kind, 'sets-copies') && typeof copies === 'number'
      ? { position, copies, writeQuorum: typeof writeQuorum === 'number' ? writeQuorum : undefined }
      : [],
  );
}

/** The most copies or shards that a partition is to have at any time. */
export function mostCopiesOf(scenario: Script): number {
  return Math.max(scenario.cluster.replication, ...copyOrdersOf(scenario).map(({ copies }) => copies));
}
