import inspector from 'node:inspector';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { UserError } from '../user-error.ts';

/** A thread does not see the inspector of the process, so it inherits this mark. */
const DEBUGGED = 'evenkeel-debugged';
if (inspector.url() !== undefined) setEnvironmentData(DEBUGGED, true);

/** Whether a debugger may hold custom code for as long as it likes. Then no limit on the wall clock applies. */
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

/** A thread cannot be ended while a debugger is attached to it. */
export function dismissDebugger(): void {
  inspector.close();
}

/** Runs `call`, and stops the attached debugger at the first statement of the function `code`. */
export function stoppingIn<Result>(code: unknown, call: () => Result): Result {
  const session = new inspector.Session();
  session.connect();
  // The pause is the user's to end, also by closing the debugger.
  session.once('Debugger.paused', () => session.post('Debugger.disable'));
  session.post('Debugger.enable');
  // The protocol names a function only by an expression.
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
