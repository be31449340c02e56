import fs, { existsSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { seededStream } from '../../../algorithms/balancers/shared/seeded-stream.ts';
import { propertiesOf } from '../../../base/collections.ts';
import { needsPosix } from '../../../testdata/posix.ts';
import { balancerProgram, programFolder, survivorsOf } from '../../../testdata/programs.ts';
import { valueAt } from '../../scenario/file/set-path.ts';
import { timeLimit } from '../../watchdog/time-budget.ts';
import { withPluginsLoaded } from '../load-plugins.ts';
import { programAsDefinition } from './definitions.ts';
import { Program } from './program.ts';
import { isProgramPath, readProgramAndSource } from './program-file.ts';

const { write } = programFolder();
const BACKENDS = ['a', 'ü'].map((id, index) => ({ id, index, zone: 'z', weight: 1, inFlight: 0 }));
let files = 0;

function started(source: string, call = timeLimit(30_000)) {
  const file = write(`mine-${files++}`, source);
  const program = new Program('balancer', file, { start: timeLimit(30_000), call });
  onTestFinished(() => program.stop());
  const pick = (key = 'key', options = {}) =>
    programAsDefinition('balancer', program)
      .create({ random: seededStream(1), nowMs: () => 12.5, reportMs: () => 2 }, options)
      .pick(BACKENDS, { key, keyHash: 1 }).id;
  return { file, program, pick };
}

beforeEach(needsPosix);

describe('a program', () => {
  it('gets options with defaults, the time and a seed, and its error output is passed on', () => {
    const printed = vi.spyOn(console, 'error').mockImplementation(() => {});
    onTestFinished(() => printed.mockRestore());
    started(balancerProgram('console.error(created)', "options: { d: 2, mode: 'x' }")).pick('key', { d: 3 });
    const seed = seededStream(1).below(2 ** 32);
    expect(printed.mock.calls.map(([line]) => JSON.parse(line))).toEqual([
      { call: 'create', instance: 0, nowMs: 12.5, reportMs: 2, options: { d: 3, mode: 'x' }, seed },
    ]);
  });

  it('is called past the wrappers that observe reads, which would capture three call stacks for each pick', () => {
    const { pick } = started(balancerProgram(''));
    pick();
    const wrappers = [vi.spyOn(fs, 'readSync'), vi.spyOn(fs, 'writeSync')];
    syncBuiltinESMExports();
    onTestFinished(() => {
      for (const wrapper of wrappers) wrapper.mockRestore();
      syncBuiltinESMExports();
    });
    expect(pick()).toBe('a');
    for (const wrapper of wrappers) expect(wrapper).not.toHaveBeenCalled();
  });

  it('exchanges lines that no pipe holds, in any script, with a byte order mark and CRLF', () => {
    const line = "JSON.stringify({ id, backend: key[999_999], probe: null }) + ' '.repeat(1e6)";
    const { pick } = started(balancerProgram(`return console.log('\\ufeff' + ${line} + '\\r')`));
    expect([pick('ü'.repeat(1e6)), pick('a'.repeat(1e6))]).toEqual(['ü', 'a']);
  });

  it.each([
    ['process.exit(3)', 'exited with code 3'],
    ["process.kill(process.pid, 'SIGKILL')", 'was ended by SIGKILL'],
    ["console.log('hello')", "printed 'hello'; accepted: one JSON object"],
    ["return process.stdout.write('x'.repeat(65e6))", 'a line of at most 64 MB'],
    ["answer({ id: 0, backend: 'a' })", 'one answer with "id":1'],
    ["answer({ backend: 'c' })", 'backend: found "c"; accepted: one of a, ü'],
    ['answer({ backend: 0 })', 'backend: found 0; accepted: a text'],
    ["answer({ backend: 'a', probes: [] })", 'unknown field probes'],
  ])('fails with the call and its error output after %s', (code, what) => {
    const { file, pick } = started(balancerProgram(`console.error('last\\nwords'); ${code}`));
    expect(pick).toThrow(new RegExp(`pick: .*${what}.*after create: ."call":"pick","id":1,.*output: last . words$`));
    expect(survivorsOf(file)).toEqual([]);
  });

  it.each(['key', 'a long key'])('is killed with its children if it hangs before %s', async (key) => {
    const child = "note(require('node:child_process').spawn('sleep', ['100']).pid)";
    const { file, pick } = started(balancerProgram('', `...(${child}, process.nextTick(hang))`), {
      processorMs: 400,
      wallMs: 200,
    });
    expect(() => pick(key === 'key' ? key : key.repeat(1e5))).toThrow('pick: the program did not answer within 0.2 s');
    await expect.poll(() => survivorsOf(file)).toEqual([]);
  });

  it.runIf(existsSync('/proc/self/stat'))('is charged for computing, and not for waiting', () => {
    const code = "while (key === 'spin'); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500)";
    const { pick } = started(balancerProgram(code), { processorMs: 200, wallMs: 60_000 });
    expect(pick('wait')).toBe('a');
    expect(() => pick('spin')).toThrow('did not answer within 0.2 s of processor time');
  });

  it('fails at the first call that it answers differently in a new process, but not after other calls', () => {
    const { program, pick } = started(
      balancerProgram(
        "if (id === 2 && fs.readFileSync(__filename + '.pids', 'utf8').split('\\n').length % 2) eligible.reverse()",
      ),
    );
    expect([pick('one'), pick()]).toEqual(['a', 'a']);
    program.stop();
    expect([pick('two'), pick()]).toEqual(['a', 'ü']);
    program.stop();
    pick('two');
    expect(pick).toThrow(/differently when it got the same calls before.*"call":"pick","id":2/);
  });

  it.each([
    ['protocol: 2', {}, 'protocol: found 2; accepted: 1'],
    ["family: 'placement'", {}, 'describes itself as a placement; accepted: a balancer'],
    ['options: { depth: 1 }', { dept: 1 }, 'options: found "dept", accepted: the options depth'],
    ['options: { depth: 1 }', { depth: '1' }, 'options.depth: found "1", accepted: a value of type number'],
  ])('is refused with %s and the options %j', (description, options, message) => {
    expect(() => started(balancerProgram('', description)).pick('key', options)).toThrow(message);
  });

  it('says that its interpreter is missing', () => {
    expect(started('#!/no/such/python\n').pick).toThrow('describe: the program could not be started: its interpreter');
  });
});

describe('the file of a program', () => {
  it.each([
    ['#!/bin/sh\n', 0o644, 'chmod +x'],
    ['echo hello\n', 0o755, 'neither a module nor a program'],
    ['', 0o755, 'neither a module nor a program'],
    ['#!/bin/sh\r\n', 0o755, 'ends in CR'],
    ['\ufeff#!/bin/sh\n', 0o755, 'byte order mark'],
  ])('is refused as %j with mode %i', (text, mode, message) => {
    expect(() => readProgramAndSource(write(`file-${files++}`, text, mode), 'here')).toThrow(message);
  });

  it('includes the source of its name', () => {
    write('launcher.go', 'package main');
    expect(readProgramAndSource(write('launcher', '#!/bin/sh\n'), 'here')).toBe('#!/bin/sh\npackage main');
  });

  it.each([
    ['\x7fELF\0zonedata-3count', true],
    ['\x7fELF\0icu_data-1.5.0/metadata-2', false],
    ["#!/bin/sh\nfirst='data-3'", true],
    ['#!/bin/sh\n# such as data-3', false],
  ])('of a placement keeps the ids of nodes if it names one: %j, %s', async (text, names) => {
    const loaded = await withPluginsLoaded(
      { cluster: { placement: write(`file-${files++}`, text) } },
      '.',
      '.',
      'here',
    );
    expect('namesNodes' in propertiesOf(valueAt(loaded, 'cluster.placement'))).toBe(names);
  });

  it('is never TypeScript or JavaScript', () => {
    expect(['a.ts', 'a.mjs', 'a.cts', 'a.tsx', 'a.py', 'a.js/b'].filter(isProgramPath)).toEqual(['a.py', 'a.js/b']);
  });
});
