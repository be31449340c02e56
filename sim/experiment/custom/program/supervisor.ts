/** Marker bytes that the supervisor process inserts into the program's output. Neither byte occurs in UTF-8. */
export const TICK_MARKER = '\xff';
export const EXIT_MARKER = '\xfe';
export const TICK_MS = 100;

/**
 * The source of the process that stands between a thread and a program. A trial never yields, so its thread can neither
 * run a timer nor hear of an exit, and it may be terminated at any time. The supervisor therefore
 *
 * - marks the program's output at each tick, which wakes a blocked read;
 * - kills the program's process group when its own input closes, however the thread or its process has ended;
 * - prints how the program ended, if it did so by itself.
 *
 * Descriptors 3 to 5 are the program's standard streams, so calls do not pass through here. 6 takes the marks.
 */
export const SUPERVISOR_SOURCE = `
  const { closeSync, writeSync } = require('node:fs');
  const [, file, NODE_OPTIONS] = process.argv;
  let hasEnded = false;
  let isStopping = false;
  const attempt = (work) => { try { work(); } catch {} };
  const mark = () =>
    attempt(() => writeSync(6, Buffer.of(hasEnded ? ${EXIT_MARKER.charCodeAt(0)} : ${TICK_MARKER.charCodeAt(0)})));
  const kill = () => attempt(() => process.kill(-program.pid, 'SIGKILL'));
  const stop = () => {
    if (hasEnded) process.exit();
    isStopping = true;
    kill();
  };
  const onEnd = (how) => {
    kill();
    if (isStopping) process.exit();
    hasEnded = true;
    attempt(() => writeSync(1, how));
    mark();
  };
  const onError = ({ code }) =>
    onEnd(code === 'ENOENT' ? 'could not be started: its interpreter is missing' : 'could not be started: ' + code);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, stop);
  let program;
  try {
    const env = { ...process.env, NODE_OPTIONS };
    program = require('node:child_process').spawn(file, { stdio: [3, 4, 5], detached: true, env });
    program.on('exit', (code, signal) => onEnd(signal ? 'was ended by ' + signal : 'exited with code ' + code));
    program.on('error', onError);
  } catch (error) {
    onError(error);
  }
  closeSync(3);
  process.stdin.on('close', stop).resume();
  setInterval(mark, ${TICK_MS});
`;
