import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { z } from 'zod';
import { type ExceededTimeLimit, formatTimeLimit, timeLimit } from '../../experiment/watchdog/time-budget.ts';
import { watchProcess } from '../../experiment/watchdog/watchdog.ts';
import type { FuzzTrial } from '../fuzz-trial.ts';
import type { TrialFailure } from '../judge.ts';

const failureSchema = z.object({ check: z.string(), kind: z.enum(['correctness', 'liveness']), detail: z.string() });
export const failuresSchema = z.array(failureSchema);
/** The output of `child.ts`. */
const answerSchema = z.union([z.object({ failures: failuresSchema }), z.object({ userError: z.string() })]);

interface Running {
  readonly child: ChildProcessByStdio<Writable, Readable, Readable>;
  /** The child's lines of output. The iterator ends when the process does. */
  readonly lines: AsyncIterator<string>;
  stderr: string;
}

/**
 * A bundled store in a child process, which judges trials one after another. The process is killed if a trial hangs.
 */
export class MutantProcess {
  readonly #root: string;
  readonly #script: string;
  readonly #trialLimitMs: number;
  #running: Running | undefined;

  /** @param trialLimitMs - Processor time after which a trial fails as `hang`. */
  constructor(root: string, script: string, trialLimitMs: number) {
    this.#root = root;
    this.#script = script;
    this.#trialLimitMs = trialLimitMs;
  }

  /**
   * The failures of a trial; undefined if it can't be run.
   *
   * @throws Error if the process fails.
   */
  async judge(trial: FuzzTrial): Promise<readonly TrialFailure[] | undefined> {
    this.#running ??= this.#start();
    const { child, lines } = this.#running;
    let hang: ExceededTimeLimit | undefined;
    const unwatch = watchProcess(child.pid, {
      limit: timeLimit(this.#trialLimitMs),
      onHang(overrun) {
        hang = overrun;
        child.kill('SIGKILL');
      },
    });
    child.stdin.write(`${JSON.stringify(trial)}\n`);
    const line = await lines.next();
    unwatch();
    if (line.done !== true) {
      const answer = answerSchema.parse(JSON.parse(line.value));
      return 'failures' in answer ? answer.failures : undefined;
    }
    const { stderr } = this.#running;
    this.#running = undefined;
    if (hang === undefined) throw new Error(`trial ${trial.seed}: ${stderr.trim()}`);
    return [{ check: 'hang', kind: 'liveness', detail: `no end within ${formatTimeLimit(hang)}` }];
  }

  close(): void {
    this.#running?.child.kill('SIGKILL');
    this.#running = undefined;
  }

  #start(): Running {
    const args = ['--enable-source-maps', this.#script];
    const child = spawn(process.execPath, args, { cwd: this.#root, stdio: ['pipe', 'pipe', 'pipe'] });
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const running: Running = { child, lines, stderr: '' };
    child.stderr.on('data', (chunk) => {
      running.stderr = (running.stderr + String(chunk)).slice(-4_000);
    });
    return running;
  }
}
