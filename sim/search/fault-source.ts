import type { FaultInput, Scenario } from '../experiment/scenario.ts';
import type { Draws } from './draws.ts';
import type { Tolerance } from './tolerance.ts';

/**
 * `all`: the faults stay within what the store promises to survive, so it must give right answers and heal. `safety`: they
 * may go beyond; then only wrong answers count against it.
 */
export type Mode = 'all' | 'safety';

/** The trial that a fault is drawn for. */
export interface DrawContext {
  readonly draws: Draws;
  readonly cluster: Scenario['cluster'];
  readonly tolerance: Tolerance;
  /** Time from the start of the fault to the end of the trial. */
  readonly leftMs: number;
  /** Whether the fault may be permanent. */
  readonly mayLast: boolean;
}

/**
 * Draws faults of one kind; undefined if the trial cannot take one. It draws several where the harm needs a sequence; `at` is then
 * relative to the first.
 */
export interface FaultSource {
  readonly kind: string;
  draw(context: DrawContext): FaultInput | readonly FaultInput[] | undefined;
}
