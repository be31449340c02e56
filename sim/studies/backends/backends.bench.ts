import { spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { HOME } from '../../installation.ts';
import { mockLog } from './testdata/mock-log.ts';

const DAY = { perS: 23.2, seconds: 86_400, slots: 1, slowFactor: 12, slowAtS: 70_000 };

/**
 * A preloaded script that prints processor time and peak memory. It reads /proc, because Linux counts a parent's memory
 * into its child's `maxRSS`.
 */
const PRINT_USAGE = `process.on('exit', () => {
  if (!require('node:worker_threads').isMainThread) return;
  const { user, system } = process.cpuUsage();
  const [, kB] = /VmHWM:\\s*(\\d+)/.exec(require('node:fs').readFileSync('/proc/self/status', 'utf8'));
  console.log(Math.round((user + system) / 1e6), 's of processor time,', Math.round(kB * 1.024e-3), 'MB at the peak');
});`;

/** Benchmarks `compare backends` in a process of its own, on a day's log in which one backend is slow for 12 s. */
export async function runBackendsBench(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'evenkeel-day-'));
  try {
    const log = join(folder, 'day.log');
    const usage = join(folder, 'usage.cjs');
    await writeFile(log, mockLog(DAY));
    await writeFile(usage, PRINT_USAGE);
    const command = ['compare', 'backends', '--trace', log, '--jobs', '1', '--no-cache', '--quiet', '--out', folder];
    const { stdout, stderr } = spawnSync(process.execPath, ['-r', usage, join(HOME, 'sim/cli/start.mjs'), ...command]);
    return `${stdout}${stderr}`;
  } finally {
    await rm(folder, { recursive: true });
  }
}
