import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { HOME } from '../../installation.ts';
import { WAIT_LIMIT_MS } from '../../testdata/time-limit.ts';

export const EVENKEEL = [process.execPath, join(HOME, 'sim/cli/start.mjs')] as const;
export const SERVE: readonly [string, ...string[]] = [...EVENKEEL, 'serve'];
export const eventually = <T>(check: () => T | Promise<T>) =>
  vi.waitFor(check, { timeout: WAIT_LIMIT_MS, interval: 50 });

/** A process of `evenkeel serve`, or of another program, with all that it has printed. */
export class Serving {
  readonly child;
  readonly ended: Promise<unknown>;
  output = '';

  constructor(cwd: string, options: readonly string[], [program, ...words] = SERVE, env = {}) {
    this.child = spawn(program, [...words, ...options], {
      cwd,
      env: { PATH: process.env['PATH'], npm_config_update_notifier: 'false', ...env },
    });
    this.ended = once(this.child, 'close').then(([code]) => code);
    for (const stream of [this.child.stdout, this.child.stderr]) stream.on('data', (text) => (this.output += text));
  }

  async prints(pattern: RegExp): Promise<void> {
    await eventually(() => this.child.exitCode ?? expect(this.output).toMatch(pattern));
    expect(this.output).toMatch(pattern);
  }

  pids(name = '\\S+'): number[] {
    return [...this.output.matchAll(new RegExp(` ${name} +serves at \\S+ pid (\\d+)`, 'g'))].map(([, pid]) =>
      Number(pid),
    );
  }

  stop(signal: NodeJS.Signals): Promise<unknown> {
    this.child.kill(signal);
    return this.ended;
  }
}
