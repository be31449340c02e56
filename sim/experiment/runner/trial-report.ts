import { isUnexpectedViolation, type RunRecord } from '../../record/schema.ts';
import type { ObservedImport } from '../custom/modules/observed-imports.ts';
import type { ExternalRead } from '../custom/modules/observed-reads.ts';
import type { ProbeRecord } from '../observation/probe.ts';

/** The summary of a finished trial. Its record stays on disk. */
export interface FinishedTrialSummary {
  readonly variant: string;
  readonly seed: number;
  /** The record's path, relative to the comparison's folder. */
  readonly file: string;
  readonly fingerprint: string;
  readonly requests: number;
  readonly violated: readonly string[];
  /** Whether custom code printed something. Such a trial is not cached, so that its output appears on every run. */
  readonly hasPrinted?: boolean;
  /** The files and variables that custom code has read on the trial's thread so far. */
  readonly reads?: readonly ExternalRead[];
  /** The modules that the trial's thread has imported so far. */
  readonly imports?: readonly ObservedImport[];
}

export function summariseFinishedTrial(record: ProbeRecord, file: string): FinishedTrialSummary {
  return {
    variant: record.variant.name,
    seed: record.seed,
    file,
    fingerprint: record.fingerprint,
    requests: record.operations.find(({ op }) => op === 'all')?.requests ?? 0,
    violated: record.checks.filter(isUnexpectedViolation).map(({ id }) => id),
  };
}

/** An error message if no trial of a comparison measured a request; otherwise undefined. */
export function describeEmptyResult(
  trials: readonly Pick<FinishedTrialSummary, 'requests'>[],
  { name, warmupMs, durationMs }: Pick<RunRecord['scenario'], 'name' | 'warmupMs' | 'durationMs'>,
): string | undefined {
  if (trials.some(({ requests }) => requests > 0)) return undefined;
  return `${name}: no request was measured from ${warmupMs / 1_000} s, when the warm-up ends, to ${durationMs / 1_000} s, so there is no result; accepted: more traffic (traffic.rate), or a longer run (duration)`;
}
