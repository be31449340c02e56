import nodeCrypto from 'node:crypto';
import { once } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';
import { replaceProperty } from '../deterministic-globals.ts';
import { isInNodeModules, userModuleBeingLoaded } from './call-stack.ts';
import { importOnThisThread } from './import-directly.ts';
import { type ObservedImport, observedImports } from './observed-imports.ts';
import { setCodeVersion } from './reload.ts';

/** Entry point of the thread that loads one module, and reports what that took. It may get further versions of it. */

export interface ModuleLoadReport {
  /** Whether the module loaded without an error. */
  readonly hasLoaded: boolean;
  readonly imports: readonly ObservedImport[];
  /** The first randomness without a seed that one of the project's own modules drew while it loaded. */
  readonly unseeded?: { readonly what: string; readonly file: string } | undefined;
}

let unseeded: ModuleLoadReport['unseeded'];

function noteDraws(holder: object, names: readonly string[]): void {
  for (const name of names) {
    const noting = new Proxy(Reflect.get(holder, name), {
      apply(target, self, args) {
        const file = userModuleBeingLoaded();
        if (file !== undefined && !isInNodeModules(file)) unseeded ??= { what: `crypto.${name}`, file };
        return Reflect.apply(target, self, args);
      },
    });
    replaceProperty(holder, name, noting);
  }
}

noteDraws(crypto, ['getRandomValues', 'randomUUID']);
noteDraws(nodeCrypto, ['randomBytes', 'randomFillSync', 'randomInt', 'randomUUID']);
syncBuiltinESMExports();

while (parentPort !== null) {
  parentPort.postMessage('begins');
  const hasLoaded = await importOnThisThread(workerData.file).then(
    () => true,
    () => false,
  );
  parentPort.postMessage({ hasLoaded, imports: observedImports(), unseeded } satisfies ModuleLoadReport);
  const [version] = await once(parentPort, 'message');
  unseeded = undefined;
  setCodeVersion(version);
}
