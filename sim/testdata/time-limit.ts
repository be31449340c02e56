/** The limit on every test and hook. It only ends what hangs: a busy machine is no failure. */
export const TIME_LIMIT_MS = 900_000;

/** A wait gives up before its test does, so that the failure shows what it waited for. */
export const WAIT_LIMIT_MS = TIME_LIMIT_MS / 3;
