import { defineConfig } from 'vitest/config';
import type { Reporter } from 'vitest/node';
import { V8_FLAGS } from './sim/experiment/runner/v8-flags.ts';
import { TIME_LIMIT_MS, WAIT_LIMIT_MS } from './sim/testdata/time-limit.ts';

const files = (ending: string) => [`{sim,reports,scenarios}/**/*.${ending}.ts`];

const LIMITS = { testTimeout: TIME_LIMIT_MS, hookTimeout: TIME_LIMIT_MS, expect: { poll: { timeout: WAIT_LIMIT_MS } } };

/** Test files share their workers, which saves loading the store again for each. */
const SHARED = { isolate: false, execArgv: [...V8_FLAGS] };
/** Real processes keep their time-outs only with the cores to themselves. */
const ALONE = { fileParallelism: false, maxConcurrency: 2 };

/** `npm run test:NAME` runs the files that end in `.NAME.test.ts`. */
const NAMED = {
  slow: SHARED,
  data: SHARED,
  programs: SHARED,
  theory: {},
  pages: {},
  live: ALONE,
  ceph: ALONE,
  docs: ALONE,
  installed: ALONE,
};

/** `npm test` runs `quick`, which has all other tests. */
const SUITES = [
  { name: 'quick', ...SHARED, include: files('test'), exclude: files(`{${Object.keys(NAMED)}}.test`) },
  ...Object.entries(NAMED).map(([name, options]) => ({ name, ...options, include: files(`${name}.test`) })),
];

const tags = [{ name: 'full', description: 'A costly test, which the short run of CI leaves out.' }];

/** A green run says which tests it could not run. */
const skipped: Reporter = {
  onTestRunEnd(modules) {
    const results = modules.flatMap(({ children }) => [...children.allTests()].map((test) => test.result()));
    const notes = results.flatMap((result) => (result.state === 'skipped' && result.note) || []);
    for (const note of new Set(notes.sort()))
      process.stdout.write(`${notes.filter((each) => each === note).length} not run: ${note}\n`);
  },
};

export default defineConfig({
  test: {
    maxWorkers: '100%',
    reporters: ['default', skipped],
    projects: SUITES.map((suite, groupOrder) => ({
      // Compiled modules are kept by their content, for later runs and for the other suites.
      test: { ...suite, ...LIMITS, tags, fsModuleCache: true, sequence: { groupOrder } },
    })),
  },
});
