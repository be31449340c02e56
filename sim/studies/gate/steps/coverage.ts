import { type Profiler, Session } from 'node:inspector';
import type { BundleSourceMap } from './bundle.ts';

/**
 * Counts executed steps with V8's block coverage. A function's steps are the runs of its most frequent block, so a loop
 * counts by its rounds. Create it before the bundle is loaded: V8 puts the counters in when it compiles.
 */
export class StepCounter {
  readonly #session = new Session();
  readonly #bundle: BundleSourceMap;

  constructor(bundle: BundleSourceMap) {
    this.#bundle = bundle;
    this.#session.connect();
    this.#session.post('Profiler.enable');
    this.#session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  }

  /** The steps since the last call, by function, of the files whose paths match. */
  take(paths: RegExp): Record<string, number> {
    const steps: Record<string, number> = {};
    const functions = this.#takeCoverage();
    for (const { ranges } of functions) {
      const start = ranges[0]?.startOffset ?? 0;
      const file = this.#bundle.fileAt(start);
      const count = Math.max(...ranges.map((range) => range.count));
      if (count === 0 || !paths.test(file)) continue;
      const name = `${nameAt(functions, start)} in ${file}`;
      steps[name] = (steps[name] ?? 0) + count;
    }
    return steps;
  }

  reset(): void {
    this.#session.post('Profiler.takePreciseCoverage');
  }

  stop(): void {
    this.#session.post('Profiler.stopPreciseCoverage');
  }

  #takeCoverage(): readonly Profiler.FunctionCoverage[] {
    let scripts: readonly Profiler.ScriptCoverage[] = [];
    // A session with its own thread answers at once.
    this.#session.post('Profiler.takePreciseCoverage', (error, reply) => {
      if (error === null) scripts = reply.result;
    });
    const script = scripts.find(({ url }) => url === this.#bundle.url);
    if (script === undefined) throw new Error(`V8 gave no coverage of ${this.#bundle.url}`);
    return script.functions;
  }
}

/** The innermost named function around an offset, so that a callback counts for the function that holds it. */
function nameAt(functions: readonly Profiler.FunctionCoverage[], offset: number): string {
  const around = functions.findLast(
    ({ functionName, ranges: [whole] }) =>
      functionName !== '' && whole && whole.startOffset <= offset && offset < whole.endOffset,
  );
  return around?.functionName ?? 'a callback';
}
