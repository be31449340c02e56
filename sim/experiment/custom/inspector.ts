import inspector from 'node:inspector';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { UserError } from '../../base/errors.ts';

/**
 * Worker threads cannot see the process's inspector, so they learn of it from this inherited key of environment data.
 */
const DEBUGGED = 'evenkeel-debugged';
if (inspector.url() !== undefined) setEnvironmentData(DEBUGGED, true);

/**
 * Whether a debugger may be attached. Time limits are then off, since the user may pause for any length of time.
 */
export function isDebugged(): boolean {
  return getEnvironmentData(DEBUGGED) === true || inspector.url() !== undefined;
}

/** Opens an inspector for this thread, and blocks until a debugger has attached. @throws UserError */
export function waitForDebugger(port: number): void {
  inspector.open(port, '127.0.0.1');
  if (inspector.url() === undefined)
    throw new UserError(`--inspect-port: cannot listen on 127.0.0.1:${port}; accepted: a free port, or 0 for any`);
  inspector.waitForDebugger();
}

/** Closes the inspector, because a thread cannot be terminated while a debugger is attached. */
export function closeInspector(): void {
  inspector.close();
}

/** Runs `call`, and stops the attached debugger at the first statement of the function `code`. */
export function runWithBreakpoint<Result>(code: unknown, call: () => Result): Result {
  const session = new inspector.Session();
  session.connect();
  // Only the user's debugger may hold the pause, so that closing it resumes the run.
  session.once('Debugger.paused', () => session.post('Debugger.disable'));
  session.post('Debugger.enable');
  // The inspector protocol can refer to a function only through an expression, so the function is made a global.
  Reflect.set(globalThis, DEBUGGED, code);
  session.post('Runtime.evaluate', { expression: `globalThis['${DEBUGGED}']` }, (_error, { result: { objectId } }) =>
    session.post('Debugger.setBreakpointOnFunctionCall', { objectId }),
  );
  Reflect.deleteProperty(globalThis, DEBUGGED);
  try {
    return call();
  } finally {
    session.disconnect();
  }
}

const TERMINABLE = 'evenkeel-terminable';

/**
 * Runs `work` inside an evaluation of the inspector, which is as far as `Runtime.terminateExecution` unwinds the stack.
 * Returns undefined if the work was terminated.
 */
export function runTerminable<Result>(work: () => Result): { result: Result } | undefined {
  let outcome: { result: Result } | { error: unknown } | undefined;
  Reflect.set(globalThis, TERMINABLE, () => {
    try {
      outcome = { result: work() };
    } catch (error) {
      outcome = { error };
    }
  });
  const session = new inspector.Session();
  session.connect();
  session.post('Runtime.evaluate', { expression: `globalThis['${TERMINABLE}']()` });
  session.disconnect();
  Reflect.deleteProperty(globalThis, TERMINABLE);
  if (outcome !== undefined && 'error' in outcome) throw outcome.error;
  return outcome;
}
