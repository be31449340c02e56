/** The exit code if the process ends before the command has a result. Bad input has the same code. */
const ENDED_EARLY = 2;

/** How long a timer or a socket that custom code has left open may keep the process alive after the result. */
const LINGER_MS = 2_000;

/** The command's exit code; undefined until the command has ended. */
let finalCode: typeof process.exitCode;

/**
 * Ensures that the process exits with 0 only if the command finished successfully. A user's plugin runs on this thread
 * too, and may call `process.exit(0)` at any time, or await a promise that never settles.
 */
export function failOnPrematureExit(): void {
  process.once('exit', (code) => {
    if (code === 0 && finalCode === undefined)
      process.stderr.write('error the command was ended before its result, as by process.exit in custom code\n');
    finalCode = code || (finalCode ?? ENDED_EARLY);
    process.exitCode = finalCode;
    // The exit handlers of custom code run after this one.
    const { exit } = process;
    process.exit = () => exit(finalCode);
  });
}

/** Records the current exit code as the command's result, and ends the process even if a plugin left a handle open. */
export function lockExitCodeAndScheduleExit(): void {
  finalCode = process.exitCode ?? 0;
  process.once('exit', (code) => {
    process.exitCode = code || finalCode;
  });
  setTimeout(exitAfterOutput, LINGER_MS).unref();
}

/** Exits once stdout and stderr are flushed, so that a slow reader of a pipe gets all of the output. */
function exitAfterOutput(): void {
  process.stdout.write('', () => process.stderr.write('', () => process.exit()));
}
