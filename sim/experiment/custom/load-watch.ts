import { pathToFileURL } from 'node:url';
import { isMainThread, Worker } from 'node:worker_threads';
import { TYPESCRIPT_LOADERS } from '../../installation.ts';
import { isDebugged } from './inspector.ts';

/** Wall-clock limit for loading a custom module; generous enough for a busy machine. */
const LOAD_LIMIT_MS = 20_000;

/**
 * The source of the thread that test-loads a module. It is plain JavaScript, since it runs before TypeScript can be
 * loaded. A module that throws counts as loaded here; the real load reports the error.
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
const loadedModules = new Set<string>();

/**
 * Test-loads a custom module on a separate thread, because a module that never finishes loading would block the main
 * thread.
 *
 * @throws Error if loading does not finish within the limit
 */
export async function refuseEndlessLoad(file: string, limitMs = LOAD_LIMIT_MS): Promise<void> {
  // Workers load only modules that the main thread has checked.
  if (!isMainThread || loadedModules.has(file) || isDebugged()) return;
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
    // An exit before the module has loaded means that it awaits a promise that never settles, or has ended its thread.
    worker.once('exit', () => resolve(false));
  });
  clearTimeout(timer);
  await worker.terminate();
  if (!hasEnded) throw new Error('it never finished loading');
  loadedModules.add(file);
}
