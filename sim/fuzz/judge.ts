import { UserError } from '../base/errors.ts';
import { checkTrial, runTrial } from '../experiment/trial.ts';
import type { RunRecord } from '../record/schema.ts';
import { type FuzzTrial, resolveTrial } from './fuzz-trial.ts';

/** One way in which a trial failed. Two trials fail the same way if check and kind agree. */
export interface TrialFailure {
  /**
   * Id of the check; `exception` if the store's code threw, `start` if the store never came up or could not be filled.
   */
  readonly check: string;
  readonly kind: 'correctness' | 'liveness';
  readonly detail: string;
  /** The scenario that reproduces the failure, if it needs more than the trial's own, such as a second variant. */
  readonly input?: FuzzTrial['input'];
}

export interface TrialVerdict {
  readonly failures: readonly TrialFailure[];
  readonly requests: number;
  /** Faults that took effect, by kind. */
  readonly faults: Readonly<Record<string, number>>;
  /** Checks that held, were violated, or had nothing to judge, by id. */
  readonly checks: Readonly<Record<string, RunRecord['checks'][number]['verdict']>>;
  readonly fingerprint: string;
}

/**
 * The search ignores this check, because it judges the script and not the store: a drawn fault may find its target down
 * already.
 */
export const SCRIPT_CHECK = 'faults-fired';

/**
 * Runs a trial and judges it by all checks; in mode `safety`, only by the checks of correctness.
 *
 * @throws UserError if the trial's scenario can't be run.
 */
export async function judgeTrial(root: string, trial: FuzzTrial): Promise<TrialVerdict> {
  const variant = resolveTrial(trial);
  // An invalid scenario throws here. Any later error is a failure of the store.
  await checkTrial(root, variant);
  try {
    return verdictOf(await runTrial({ root, variant, seed: trial.seed, command: '' }), trial);
  } catch (error) {
    if (error instanceof UserError)
      return abortedVerdict(trial, { check: 'start', kind: 'liveness', detail: error.message });
    return abortedVerdict(trial, { check: 'exception', kind: 'correctness', detail: describeError(error) });
  }
}

function abortedVerdict({ mode }: FuzzTrial, failure: TrialFailure): TrialVerdict {
  return verdictWithoutRecord(mode === 'all' || failure.kind === 'correctness' ? [failure] : []);
}

/** The verdict on a trial that did not run to its end. */
export function verdictWithoutRecord(failures: readonly TrialFailure[]): TrialVerdict {
  return { failures, requests: 0, faults: {}, checks: {}, fingerprint: '' };
}

function verdictOf({ checks, faults, operations, fingerprint }: RunRecord, { mode }: FuzzTrial): TrialVerdict {
  const counted = checks.filter(({ id, kind }) => id !== SCRIPT_CHECK && (mode === 'all' || kind === 'correctness'));
  const countsByKind: Record<string, number> = {};
  for (const { kind, effects } of faults) if (effects > 0) countsByKind[kind] = (countsByKind[kind] ?? 0) + 1;
  return {
    failures: counted.flatMap(({ id, kind, verdict, detail }) =>
      verdict === 'violated' ? [{ check: id, kind, detail }] : [],
    ),
    requests: operations.find(({ op }) => op === 'all')?.requests ?? 0,
    faults: countsByKind,
    checks: Object.fromEntries(counted.map(({ id, verdict }) => [id, verdict])),
    fingerprint,
  };
}

/** The error's message and the innermost stack frame within the project. */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const place = /\(?[^\s(]*\/(sim\/[^)\n]+)\)?/.exec(error.stack ?? '')?.[1];
  return place === undefined ? error.message : `${error.message} at ${place}`;
}
