import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { HOME } from '../../installation.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { needsPosix } from '../../testdata/posix.ts';
import { WAIT_LIMIT_MS } from '../../testdata/time-limit.ts';

const SCENARIO = `{ duration: 1s, cluster: { data: { count: 3 }, partitions: 4, balancer: ./mine.ts },
  traffic: { rate: 100, keys: { count: 20 } } }`;
const COMMAND = [join(HOME, 'sim/cli/start.mjs'), 'run', 'reads.yaml', '--jobs', '1', '--no-causes'];

/** The helper counts the loads of the balancer, so a helper that outlives an edit changes the picks. */
const helper = (first: number) => `let loads = ${first}; export const countLoad = () => loads++;`;
const balancer = (shift: number, more = '') => `import { countLoad } from './helper.ts'; ${more}
  const at = countLoad() + ${shift} + Math.floor(3 * Math.random());
  const pick = (all) => all[at % all.length];
  export default { name: 'mine${shift}', create: () => ({ update() {}, onDone() {}, pick }) };`;

let root = '';
const write = (file: string, text: string) => writeFileSync(join(root, file), text);
const recordIn = (out: string) => readFileSync(join(root, out, 'reads/default-seed-1.json'), 'utf8');

function coldRecord(): string {
  execFileSync('node', [...COMMAND, '--no-cache', '--out', 'cold'], { cwd: root, stdio: 'ignore' });
  return recordIn('cold');
}

function startWatching(words = ['--out', 'warm']) {
  write('note-pid.cjs', "if (process.send) require('node:fs').writeFileSync('pid', String(process.pid));");
  const env = { ...process.env, NODE_OPTIONS: '--require ./note-pid.cjs' };
  const watcher = spawn('node', [...COMMAND, '--watch', ...words], { cwd: root, env });
  onTestFinished(() => void watcher.kill('SIGKILL'));
  const printed = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const) watcher[stream].on('data', (text) => (printed[stream] += text));
  const until = (text: string) => vi.waitUntil(() => printed.stderr.includes(text), { timeout: WAIT_LIMIT_MS });
  /** Waits for a run's end, and returns the id of its process. */
  const nextRun = async () => {
    await until('Waiting for changes');
    printed.stderr = '';
    return Number(readFileSync(join(root, 'pid'), 'utf8'));
  };
  return { watcher, printed, until, nextRun };
}

beforeEach(() => {
  needsPosix();
  root = folderForTest();
  write('reads.yaml', SCENARIO);
  write('helper.ts', helper(0));
  write('mine.ts', balancer(0));
});

describe.each(['module', 'commonjs'])('in a %s project', (type) => {
  it('keeps its process, with the records of a new one', { tags: type === 'module' ? [] : 'full' }, async () => {
    write('package.json', JSON.stringify({ type }));
    const { watcher, nextRun } = startWatching();
    const pid = await nextRun();
    const first = recordIn('warm');
    write('mine.ts', balancer(1));
    expect(await nextRun()).toBe(pid);
    const second = recordIn('warm');
    expect(second).toBe(coldRecord());
    write('helper.ts', helper(1));
    expect(await nextRun()).toBe(pid);
    expect(recordIn('warm')).toBe(coldRecord());
    expect(new Set([first, second, recordIn('warm')].map((text) => JSON.parse(text).fingerprint)).size).toBe(3);
    watcher.kill('SIGINT');
    expect(await once(watcher, 'exit')).toEqual([130, null]);
    expect(() => process.kill(pid, 0)).toThrow('ESRCH');
  });
});

it('starts a new process after code that uses globals, and leaves none behind if it is killed', {
  tags: 'full',
}, async () => {
  write('mine.ts', balancer(0, 'globalThis.loads = 1;'));
  const { watcher, nextRun } = startWatching();
  const first = await nextRun();
  write('mine.ts', balancer(1));
  expect(await nextRun()).not.toBe(first);
  expect(() => process.kill(first, 0)).toThrow('ESRCH');
  watcher.kill('SIGKILL');
  // The watcher's output closes only once its child has ended too.
  expect(await once(watcher, 'close')).toEqual([null, 'SIGKILL']);
});

it('keeps its process after a missed objective', { tags: 'full' }, async () => {
  const { printed, nextRun } = startWatching(['--slo', 'getP50Ms=0.001ms']);
  const pid = await nextRun();
  write('mine.ts', balancer(1));
  expect(await nextRun()).toBe(pid);
  expect(printed.stdout.match(/✗\smissed/g)).toHaveLength(2);
});

it('reads a changed configuration', { tags: 'full' }, async () => {
  write('evenkeel.config.ts', "export default { out: 'one' };");
  const { printed, nextRun } = startWatching([]);
  await nextRun();
  write('evenkeel.config.ts', "export default { out: 'other' };");
  await nextRun();
  expect(printed.stdout.match(/(?<=^report {2})\w+/gm)).toEqual(['one', 'other']);
});

it('ends a run that an edit has outdated, without an answer', { tags: 'full' }, async () => {
  write('reads.yaml', SCENARIO.replace('1s', '30s'));
  const { printed, until, nextRun } = startWatching(['--seeds', '500']);
  await until(' 1/500 ');
  write('mine.ts', 'export const = ;');
  await until("can't be loaded");
  await nextRun();
  expect(printed.stdout).toBe('');
});
