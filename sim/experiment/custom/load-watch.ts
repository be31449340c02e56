import { pathToFileURL } from 'node:url';
import { isMainThread, Worker } from 'node:worker_threads';
import { TYPESCRIPT_LOADERS } from '../../installation.ts';
import { isDebugged } from './inspector.ts';

/** Wall-clock limit for loading a custom module; generous enough for a busy machine. */
const LOAD_LIMIT_MS = 20_000;

/**
 * Plain JavaScript, since it runs before TypeScript can be loaded. A module that throws counts as loaded here; loading
 * it again reports the error.
 */
const LOADER = `
  const { parentPort, workerData } = require('node:worker_threads');
  const ended = () => parentPort.postMessage('ended');
  import(workerData.loaders)
    .then(() => parentPort.postMessage('begins'))
    .then(() => import(workerData.module))
    .then(ended, ended);
`;

/** Modules known to finish loading. */
const ended = new Set<string>();

/**
 * Loads a custom module on a thread of its own first. A module that never finishes loading would block the main thread.
 *
 * @throws Error if it does not finish within the limit
 */
export async function refuseEndlessLoad(file: string, limitMs = LOAD_LIMIT_MS): Promise<void> {
  // Workers load only modules that the main thread has checked.
  if (!isMainThread || ended.has(file) || isDebugged()) return;
  const worker = new Worker(LOADER, {
    eval: true,
    execArgv: [],
    stdout: true,
    stderr: true,
    workerData: {
      loaders: TYPESCRIPT_LOADERS,
      module: pathToFileURL(file).href,
    },
  });
  let timer: NodeJS.Timeout | undefined;
  const hasEnded = await new Promise<boolean>((resolve) => {
    worker.on('message', (message) => {
      if (message === 'ended') resolve(true);
      else timer = setTimeout(resolve, limitMs, false);
    });
    worker.once('error', () => resolve(true));
    // The module awaits a promise that never settles, or has exited its thread.
    worker.once('exit', () => resolve(false));
  });
  clearTimeout(timer);
  await worker.terminate();
  if (!hasEnded) throw new Error('it never finished loading');
  ended.add(file);
}
