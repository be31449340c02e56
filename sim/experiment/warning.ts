import type { Comparison } from '../record/schema.ts';
import type { Demand } from './demand.ts';
import type { ResolvedVariant } from './load.ts';
import type { Scenario } from './scenario.ts';

/** A setting that is valid but probably unintended. */
export interface Warning {
  /** Where in the scenario: `traffic`, `faults.0.at`. */
  readonly path: string;
  /** The problem and its remedy. */
  readonly message: string;
}

/** A variant with its estimated load. */
export interface LintedVariant extends ResolvedVariant {
  readonly demand: Demand;
  /** Set if the traffic is a single recorded trace. */
  readonly replay?: Comparison['replay'];
  /** Assumptions about its recorded traffic. */
  readonly notes: readonly string[];
}

/**
 * Detects one kind of mistake. A rule stays silent if the setting may be intended, because false warnings get ignored. `written` is
 * the scenario before defaults.
 */
export type Rule = (scenario: Scenario, variants: readonly LintedVariant[], written: unknown) => readonly Warning[];
