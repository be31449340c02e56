import { resolveVariant } from '../../experiment/load.ts';
import { type ScenarioInput, scenarioSchema, type TrialScenario } from '../../experiment/scenario.ts';
import { runTrial } from '../../experiment/trial.ts';
import type { Reading } from '../../record/reading.ts';
import type { RunRecord } from '../../record/schema.ts';
import type { Draws } from '../draws.ts';
import { type Truth, TruthWatcher } from './truth.ts';

/** A trial, what its record says, and what really happened. */
export interface Run {
  readonly scenario: TrialScenario;
  readonly record: RunRecord;
  readonly truth: Truth;
}

/** A drawn scenario under audit. */
export interface Subject extends Run {
  readonly input: ScenarioInput;
  readonly draws: Draws;
  /** Plays it again, as a second variant with these settings. */
  twin(set: Readonly<Record<string, unknown>>): Promise<Run>;
}

/** Each text is a violation. Undefined if a precondition does not hold. */
export type Findings = readonly (string | false)[] | undefined;

export interface Law {
  readonly name: string;
  /** The share of the draws that it judges, if it needs further runs. */
  readonly share?: number;
  judge(subject: Subject): Findings | Promise<Findings>;
}

export async function playWithTruth(root: string, input: ScenarioInput, name: string, seed: number): Promise<Run> {
  const scenario = scenarioSchema.parse(input);
  const variant = resolveVariant({ file: scenario.name, scenario, raw: input, overrides: [] }, name);
  const watcher = new TruthWatcher();
  const record = await runTrial({ root, variant, seed, command: '' }, watcher);
  return { scenario: variant.scenario, record, truth: watcher.truth };
}

/** What a figure claims. Its explanation is left out, so that no wording can excuse it from a law. */
export function readingOf({ record }: Pick<Run, 'record'>, name: string): Omit<Reading, 'why'> {
  return record.figures[name] ?? { value: null };
}

/** NaN if there is none, which no comparison passes. */
export function figureValue(run: Pick<Run, 'record'>, name: string): number {
  return readingOf(run, name).value ?? Number.NaN;
}

export function isExact(run: Run, name: string): boolean {
  return readingOf(run, name).value !== null && !readingOf(run, name).atLeast;
}

/** Records keep six digits. */
const ROUNDING_TOLERANCE = 2e-5;

export function checkAtLeast(what: string, found: number, least: number, slack = 0): string | false {
  return !(found >= least - ROUNDING_TOLERANCE * Math.abs(least) - slack) && `${what}: ${found} is less than ${least}`;
}

export function checkEqual(what: string, found: number, expected: number, slack = 0): string | false {
  const isNear = Math.abs(found - expected) <= ROUNDING_TOLERANCE * Math.abs(expected) + slack;
  return !isNear && `${what}: found ${found}, expected ${expected}`;
}

export function checkSame(what: string, one: unknown, other: unknown): string | false {
  const a = JSON.stringify(one) ?? '';
  const b = JSON.stringify(other) ?? '';
  return a !== b && `${what}: ${a.slice(0, 200)} against ${b.slice(0, 200)}`;
}

/** Writes reach new owners without a move, and change what there is to move. A long run's data is constant. */
export function hasWrites({ record }: Run): boolean {
  return record.longRun === undefined && record.operations.some(({ op }) => op === 'put');
}

/** Whether the rebalancer moves data only when the placement's choice changes. */
export function followsPlacement({ scenario }: Run): boolean {
  return scenario.cluster.rebalancer.name === 'placement-target';
}
