import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { parentPort } from 'node:worker_threads';
import { formatCallTime } from '../../base/units.ts';
import { readWatchdogState } from '../custom/call-guard.ts';
import type { Subrun } from '../observation/watcher.ts';

const MAX_HELD = 10;

/**
 * Collects what custom code prints during one trial. The code also runs in dry runs, pilot runs and repetitions, so
 * only output from the trial's own subruns is shown. Lines are posted to the main thread at once, because a worker's
 * own streams would wait until the trial yields.
 */
export class PluginConsole {
  hasPrinted = false;
  /** Whether output is shown; false while the trial is being repeated, so that nothing is printed twice. */
  isOn = true;
  #subrun: Subrun | undefined;
  /** The latest output of dry runs, which is shown only if the trial fails. */
  #held: string[] = [];
  readonly #trial: string;
  readonly #watchdogState: Int32Array;

  constructor({
    variant,
    seed,
    watchdogState,
  }: { readonly variant: string; readonly seed: number; readonly watchdogState: Int32Array }) {
    this.#trial = `${variant}, seed ${seed}`;
    this.#watchdogState = watchdogState;
    current = this;
  }

  onSubrun(subrun: Subrun | undefined): void {
    this.#subrun = subrun;
    this.#held = [];
  }

  onFailure(): void {
    for (const text of this.#held) this.#print('in a dry run', text);
  }

  write(text: string): void {
    if (!this.isOn) return;
    const { running } = readWatchdogState(this.#watchdogState);
    if (this.#subrun !== undefined) this.#print(formatSubrunTime(this.#subrun), text);
    else if (running === 'value' || running === 'finish') this.#print('at the end', text);
    else if (running !== undefined) this.#held = [...this.#held.slice(1 - MAX_HELD), text];
  }

  #print(when: string, text: string): void {
    this.hasPrinted = true;
    parentPort?.postMessage(text.replace(/[^\n]*\n/g, (line) => `${this.#trial}, ${when}: ${line}`));
  }
}

let current: PluginConsole | undefined;

/**
 * Redirects `console` to the current trial's output. Call this once, before custom code is loaded, since a module may
 * keep `console.log` in a constant.
 */
export function takeOverConsole(): void {
  const stdout = new Writable({
    decodeStrings: false,
    write(text, _encoding, done) {
      current?.write(text);
      done();
    },
  });
  Object.assign(console, new Console({ stdout, ignoreErrors: false }));
}

function formatSubrunTime({ name, kernel: { reportMs } }: Subrun): string {
  const time = reportMs === undefined ? 'before 0 s' : formatCallTime(reportMs, ' ');
  return name === 'trial' || name === 'moves' ? time : `${time} of the ${name}`;
}
