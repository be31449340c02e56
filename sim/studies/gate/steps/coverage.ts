import { type Profiler, Session } from 'node:inspector';

/** The comment with which esbuild begins each source file of a bundle. */
const FILE_COMMENT = /^\/\/ (\S+\.\w+)$/gm;

/**
 * Counts executed steps with V8's block coverage. A function's steps are the runs of its most frequent block, so a loop
 * counts by its rounds. Create it before the bundle is loaded: V8 puts the counters in when it compiles.
 */
export class StepCounter {
  readonly #session = new Session();
  readonly #url: string;
  readonly #files: readonly { readonly offset: number; readonly path: string }[];

  constructor(url: string, bundle: string) {
    this.#url = url;
    this.#files = [...bundle.matchAll(FILE_COMMENT)].map(({ index, 1: path = '' }) => ({ offset: index, path }));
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
      const file = this.#files.findLast(({ offset }) => offset <= start)?.path;
      const count = Math.max(...ranges.map((range) => range.count));
      if (count === 0 || file === undefined || !paths.test(file)) continue;
      const name = `${nameAt(functions, start)} in ${file}`;
      steps[name] = (steps[name] ?? 0) + count;
    }
    return steps;
  }

  #takeCoverage(): readonly Profiler.FunctionCoverage[] {
    let scripts: readonly Profiler.ScriptCoverage[] = [];
    // A session with its own thread answers at once.
    this.#session.post('Profiler.takePreciseCoverage', (error, reply) => {
      if (error === null) scripts = reply.result;
    });
    const script = scripts.find(({ url }) => url === this.#url);
    if (script === undefined) throw new Error(`V8 gave no coverage of ${this.#url}`);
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
