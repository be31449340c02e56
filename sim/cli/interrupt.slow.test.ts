import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

/** The output and exit code of a process that signals itself. */
function signalled(signal: string, program: string): Promise<[code: unknown, stdout: string]> {
  const file = JSON.stringify(join(import.meta.dirname, 'interrupt.ts'));
  const text = `import(${file}).then(async ({ exitOnSignals, interruptExitCode, interruptible }) => {
    exitOnSignals();
    // Temporary folders are removed at this event, which a process that a signal kills never has.
    process.on('exit', () => console.log('tidied'));
    const send = () => process.kill(process.pid, '${signal}');
    const forever = setInterval(() => {}, 1_000);
    ${program}
  })`;
  return new Promise((resolve) => {
    execFile(process.execPath, ['--import', 'tsx', '--eval', text], (error, stdout) =>
      resolve([error?.code ?? 0, stdout]),
    );
  });
}

it.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
])('%s stops work gracefully, or at once if nothing handles it or it is repeated, with %i', async (signal, code) => {
  const orderly = `await interruptible((interrupt) => new Promise((resolve) => {
      interrupt.addEventListener('abort', resolve);
      send();
    }));
    console.log('ended');
    process.exit(interruptExitCode());`;
  const stubborn = `await interruptible((interrupt) => new Promise(() => {
      interrupt.addEventListener('abort', send);
      send();
    }));`;
  expect(await Promise.all([orderly, 'send();', stubborn].map((program) => signalled(signal, program)))).toEqual([
    [code, 'ended\ntidied\n'],
    [code, 'tidied\n'],
    [code, 'tidied\n'],
  ]);
});
