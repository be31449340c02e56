import type { Notice } from '../../../notices/notice.ts';
import type { Comparison } from '../../../record/schema.ts';
import type { UtilisationEstimate } from '../../demand/demand.ts';
import type { Scenario } from '../../schema/scenario-schema.ts';
import type { Warning } from '../../warning.ts';
import type { ResolvedVariant } from '../loaded-scenario.ts';
import type { KeyRangeTrafficSummary } from './range-traffic.ts';
import type { HasRequestPredicate } from './sent-requests.ts';

/** A variant with its estimated load. */
export interface VariantWithLoadEstimate extends ResolvedVariant {
  readonly demand: UtilisationEstimate;
  /** About how many requests a trial plays, or each window of a long run. */
  readonly requests: number;
  readonly sends: HasRequestPredicate;
  /** 0 in a long run, which may have too many to count. */
  readonly keyCount: number;
  /** The mean bytes that a data node stores; computed only if data nodes have caches. */
  readonly bytesPerNode: number;
  /** Whether the first part of a log warms the caches. */
  readonly hasSplitLog: boolean;
  /** How the traffic is distributed over key ranges; set only if keys are ordered. */
  readonly ranges?: KeyRangeTrafficSummary | undefined;
  /** How the trace is replayed; set only if the traffic is a single recorded trace. */
  readonly replay?: Comparison['replay'];
  /** Assumptions that were made in reading the variant's recorded traffic. */
  readonly notices: readonly Notice[];
}

/**
 * A lint rule, which detects one kind of problem. A rule stays silent if the setting may be intended, because false
 * warnings get ignored. `written` is the scenario before defaults.
 */
export type Rule = (
  scenario: Scenario,
  variants: readonly VariantWithLoadEstimate[],
  written: unknown,
) => readonly Warning[];
