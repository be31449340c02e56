import { existsSync } from 'node:fs';
import { beforeEach, type TestContext } from 'vitest';

/** Data sets that are not part of the project lie beside it. `README.md` in this folder says where each comes from. */
const SHARED = '../shared';

/** The path of a data set. Where it is missing, the test is skipped and the run names the set. */
export function sharedData(context: TestContext, path: string): string {
  skipWithout(context, `data/${path}`);
  return `${SHARED}/data/${path}`;
}

/** The same for all tests of a file. `path` begins with `data/` or `external/`. */
export function needsShared(path: string): string {
  beforeEach((context) => skipWithout(context, path));
  return `${SHARED}/${path}`;
}

function skipWithout(context: TestContext, path: string): void {
  context.skip(!existsSync(`${SHARED}/${path}`), `${SHARED}/${path.split('/', 2).join('/')} is missing or incomplete`);
}
