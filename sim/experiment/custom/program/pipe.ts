import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { ScratchFolder } from '../../../base/files.ts';
import { processTreeCpuMeter } from '../../watchdog/processor-time.ts';
import { type ExceededTimeLimit, TimeBudget, type TimeLimit, tickMsOf } from '../../watchdog/time-budget.ts';
import { kickWatchdog } from '../call-guard.ts';
import { EXIT_MARKER, SUPERVISOR_SOURCE, TICK_MARKER, TICK_MS } from './supervisor.ts';

/** A line of the program's output, or the reason why no line arrived. */
export type PipeReadResult =
  | { readonly kind: 'line'; readonly text: string }
  | { readonly kind: 'ended' | 'too-long'; readonly unfinished: string }
  | { readonly kind: 'late'; readonly unfinished: string; readonly overrun: ExceededTimeLimit };

export const MAX_LINE_BYTES = 64e6;
/** Only this many bytes are kept from the end of one call's error output. */
const MAX_ERROR_BYTES = 65_536;
const RETRY_MS = 0.1;
const SLEEPER = new Int32Array(new SharedArrayBuffer(4));

/**
 * These are taken before a worker thread wraps the functions of `fs` to observe what custom code reads. The wrappers
 * capture a call stack, which takes several times as long as the whole call of a program.
 */
const { readSync, writeSync } = fs;

/**
 * A synchronous, line-based connection to one process of a program. It uses named pipes, which Node can read
 * synchronously.
 */
export class Pipe {
  readonly #supervisor: ChildProcess;
  readonly #ends: ReturnType<typeof openPipes>['ours'];
  readonly #buffer = Buffer.allocUnsafe(65_536);
  /** Unconsumed output, as one character per byte, since a read may end within a UTF-8 character. */
  #output = '';
  #hasLine = false;
  #hasEnded = false;
  #waitedMs = 0;
  #errors = Buffer.alloc(0);
  #errorPosition = 0;

  constructor(file: string) {
    const { ours, theirs } = openPipes();
    const { NODE_OPTIONS = '', ...env } = process.env;
    this.#ends = ours;
    this.#supervisor = spawn(process.execPath, ['-e', SUPERVISOR_SOURCE, file, NODE_OPTIONS], {
      cwd: dirname(file),
      env,
      stdio: ['pipe', theirs.ending, ours.errors, theirs.input, theirs.output, ours.errors, theirs.marks],
      // Ctrl-C must not reach the program first, or an interrupt would read as its failure.
      detached: true,
    });
    // If the supervisor fails to start, the reader sees the end of the output, so the error needs no handling here.
    this.#supervisor.on('error', () => {}).unref();
    for (const end of Object.values(theirs)) fs.closeSync(end);
  }

  /** Sends lines to the program, and blocks until it answers with one line. */
  exchange(lines: string, limit: TimeLimit): PipeReadResult {
    const budget = new TimeBudget(limit);
    const meter = processTreeCpuMeter(this.#supervisor.pid);
    this.#waitedMs = 0;
    let unsent: Buffer = Buffer.from(lines);
    while (!this.#hasLine) {
      const unfinished = this.#output;
      if (this.#hasEnded) return { kind: 'ended', unfinished };
      if (this.#waitedMs >= tickMsOf(limit)) {
        const overrun = budget.charge(this.#waitedMs, meter());
        if (overrun !== undefined) return { kind: 'late', unfinished, overrun };
        this.#waitedMs = 0;
      }
      if (unfinished.length > MAX_LINE_BYTES) return { kind: 'too-long', unfinished };
      unsent = this.#write(unsent);
      this.#read();
    }
    const end = this.#output.indexOf('\n');
    const text = Buffer.from(this.#output.slice(0, end), 'latin1').toString();
    this.#output = this.#output.slice(end + 1);
    this.#hasLine = this.#output.includes('\n');
    return { kind: 'line', text: text.trim() };
  }

  /** Returns the program's error output since the previous call. */
  takeErrors(): string {
    this.#readErrors();
    if (this.#errors.length === 0) return '';
    const text = this.#errors.toString();
    this.#errors = Buffer.alloc(0);
    return text;
  }

  /**
   * Closes the program's input, kills the program after `graceMs`, and returns once it has exited.
   *
   * @returns How the program ended; empty if it had to be killed.
   */
  close(graceMs: number): string {
    const { input, output, ending, errors } = this.#ends;
    fs.closeSync(input);
    this.#waitedMs = 0;
    while (!this.#hasEnded && this.#waitedMs < graceMs && this.#output.length < MAX_LINE_BYTES) this.#read();
    this.#supervisor.stdin?.destroy();
    const how = fs.readFileSync(ending, 'utf8');
    for (const end of [output, ending, errors]) fs.closeSync(end);
    return how;
  }

  /** Writes to the program's input, and returns the unsent bytes if the program stops reading for half a tick. */
  #write(bytes: Buffer): Buffer {
    let sent = 0;
    for (let stalledMs = 0; sent < bytes.length && stalledMs < TICK_MS / 2;) {
      try {
        sent += writeSync(this.#ends.input, bytes, sent);
        stalledMs = 0;
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        if (code === 'EPIPE') break;
        if (code !== 'EAGAIN') throw error;
        Atomics.wait(SLEEPER, 0, 0, RETRY_MS);
        stalledMs += RETRY_MS;
      }
    }
    return bytes.subarray(sent);
  }

  /** Reads the program's output. Blocks for at most one tick, since the supervisor writes a marker at every tick. */
  #read(): void {
    let text = this.#buffer.toString('latin1', 0, readSync(this.#ends.output, this.#buffer));
    if (text === '' || text.includes(EXIT_MARKER)) this.#hasEnded = true;
    if (this.#hasEnded || text.includes(TICK_MARKER)) {
      text = text.replaceAll(TICK_MARKER, '').replaceAll(EXIT_MARKER, '');
      // Ticks that have piled up count as one: they passed before this call, or while evenkeel was suspended.
      this.#waitedMs += TICK_MS;
      kickWatchdog();
      this.#readErrors();
    }
    this.#output += text;
    this.#hasLine ||= text.includes('\n');
  }

  #readErrors(): void {
    const { errors } = this.#ends;
    if (readSync(errors, this.#buffer, 0, 1, this.#errorPosition) === 0) return;
    const from = Math.max(this.#errorPosition, fs.fstatSync(errors).size - MAX_ERROR_BYTES);
    const count = readSync(errors, this.#buffer, 0, MAX_ERROR_BYTES, from);
    this.#errors = Buffer.concat([this.#errors, this.#buffer.subarray(0, count)]).subarray(-MAX_ERROR_BYTES);
    this.#errorPosition = from + count;
    if (this.#errorPosition < MAX_ERROR_BYTES) return;
    // Truncates the error file, so that a program that prints endlessly cannot fill the disk.
    fs.ftruncateSync(errors);
    this.#errorPosition = 0;
  }
}

/**
 * Creates and opens the program's pipes, then removes their names. Error output goes to a file, so that writing it
 * never blocks the program.
 */
function openPipes() {
  const { O_RDONLY, O_WRONLY, O_RDWR, O_NONBLOCK } = fs.constants;
  const pipes = ['input', 'output', 'ending'];
  const scratch = new ScratchFolder('pipes');
  const folder = scratch.path;
  const open = (name: string, flags: number | string) => fs.openSync(join(folder, name), flags);
  try {
    execFileSync('mkfifo', pipes, { cwd: folder });
    // Opening only one end of a named pipe would block, so each pipe is held open for both reading and writing
    // meanwhile.
    const held = pipes.map((name) => open(name, O_RDWR));
    const ours = {
      input: open('input', O_WRONLY | O_NONBLOCK),
      output: open('output', O_RDONLY),
      ending: open('ending', O_RDONLY),
      errors: open('errors', 'a+'),
    };
    const theirs = {
      input: open('input', O_RDONLY),
      output: open('output', O_WRONLY),
      marks: open('output', O_WRONLY | O_NONBLOCK),
      ending: open('ending', O_WRONLY),
    };
    for (const end of held) fs.closeSync(end);
    return { ours, theirs };
  } finally {
    scratch.remove();
  }
}
