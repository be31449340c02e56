import pc from 'picocolors';
import { unmetBy } from '../../reports/compare/expectations.ts';
import { BaselineError } from '../../reports/gate/baseline.ts';
import { isUserError } from '../experiment/user-error.ts';
import { type CheckResult, isViolated, type RunRecord } from '../record/schema.ts';
import { interruptedCode } from './interrupt.ts';

/** Exit code of the gate for a figure that is worse than its policy allows. */
export const REGRESSED = 1;

/** Exit code for bad usage or input. */
export const BAD_INPUT = 2;

/** Exit codes for violated correctness and liveness checks. */
export const CORRECTNESS_VIOLATED = 3;
export const LIVENESS_VIOLATED = 4;

/** Exit code for an unmet expectation. */
const EXPECTATION_UNMET = 5;

/** Exit code for violated checks, correctness first; 0 where there are none. */
export function exitCodeOf(violated: readonly Pick<CheckResult, 'kind'>[]): number {
  if (violated.some(({ kind }) => kind === 'correctness')) return CORRECTNESS_VIOLATED;
  return violated.length > 0 ? LIVENESS_VIOLATED : 0;
}

/** Exit code for a set of runs: violations first, then unmet expectations. */
export function exitCodeOfRuns(records: readonly RunRecord[]): number {
  const code = exitCodeOf(records.flatMap(({ checks }) => checks.filter(isViolated)));
  return code === 0 && records.some((record) => unmetBy(record).length > 0) ? EXPECTATION_UNMET : code;
}

/** The worse of two exit codes: correctness, then liveness, then expectations. */
export function worseOf(code: number, earlier: number | string | null | undefined): number {
  return typeof earlier === 'number' && earlier >= CORRECTNESS_VIOLATED ? Math.min(code, earlier) : code;
}

/**
 * Prints why a command failed, and returns its exit code. User errors and interrupts get no stack trace; anything else is a defect of
 * evenkeel and keeps it.
 */
export function reportFailure(error: unknown): number {
  if (isUserError(error) || error instanceof BaselineError) {
    process.stderr.write(`${pc.red('error')} ${error.message.replaceAll('\n', `\n${pc.red('error')} `)}\n`);
    return BAD_INPUT;
  }
  if (error instanceof Error && error.name === 'AbortError') {
    process.stderr.write(`${pc.yellow('interrupted')}: there is no result\n`);
    return interruptedCode();
  }
  process.stderr.write(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
  return BAD_INPUT;
}
