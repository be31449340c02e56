import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { readBaseline, writeBaseline } from '../../../reports/gate/baseline.ts';
import { resultSchema } from '../../../reports/gate/result.ts';
import { mapValues } from '../../base/collections.ts';
import { HOME } from '../../installation.ts';
import { folderForFile, folderForTest } from '../../testdata/folders.ts';

/** In a user's project, the gate takes the figures of unchanged built-in variants from the baseline. */

const SCENARIO = {
  duration: '1s',
  seeds: 1,
  cluster: { data: { count: 3 }, partitions: 4 },
  traffic: { rate: 50, keys: { count: 20 } },
  faults: [{ kind: 'slow-disk', target: 'data-2', factor: 3, at: 0 }],
  checks: { idleFaults: true },
  variants: { plain: { balancer: 'round-robin' }, mine: { balancer: './mine.mjs' } },
  gate: { getP50Ms: { kind: 'band', worsePercent: 5 }, availability: { kind: 'budget', min: 0.9 } },
};
const PAGE = 'reports/out/gate/reads/gate.html';

const accepted = folderForFile();
let root = accepted;
const write = (file: string, text: string) => writeFileSync(join(root, file), text);
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const writeScenario = (changes = {}) => write('suite/reads.json', JSON.stringify({ ...SCENARIO, ...changes }));
const writeBalancer = (pick: string) =>
  write('suite/mine.mjs', `export default { name: 'mine', create: () => ({ update() {}, onDone() {}, ${pick} }) };`);
const readFrom = (node: number) => writeBalancer(`pick: (all) => all.find(({ id }) => id === 'data-${node}')`);

function run(...words: string[]) {
  const command = [join(HOME, 'sim/cli/start.mjs'), 'gate', ...words, '--quiet', '--jobs', '1', '--no-cache'];
  return spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
}

function accept() {
  const { status, stderr } = run('accept', '--reason', 'first');
  expect(status, stderr).toBe(0);
}

/** The gate's result, and the share of trials that it took from the baseline. */
function gate(...words: string[]) {
  const result = resultSchema.parse(JSON.parse(run('--json', ...words).stdout));
  return { ...result, taken: /(\d+ of \d+) trials were taken/.exec(result.notes.join())?.[1] };
}

beforeAll(() => {
  mkdirSync(join(root, 'suite'));
  write('evenkeel.config.json', JSON.stringify({ suite: 'suite', baselines: 'baseline', traits: false }));
  writeScenario();
  readFrom(1);
  accept();
});

// Each test reads the baseline in another folder than the one in which it was accepted.
beforeEach(() => {
  root = folderForTest();
  cpSync(accepted, root, { recursive: true });
});

describe('an unchanged built-in variant', () => {
  it('is not played, and is judged as if it were', () => {
    const quick = gate();
    expect(quick).toMatchObject({ verdict: 'passed', taken: '1 of 2' });
    expect(JSON.parse(read('reports/out/gate/reads/comparison.json')).variants).toEqual(['mine']);
    const whole = gate('--report');
    expect(whole.taken).toBeUndefined();
    expect(quick.figures).toEqual(whole.figures);
  });

  it('hides neither a regression nor an error of custom code', () => {
    readFrom(2);
    expect(gate()).toMatchObject({ verdict: 'regressed', taken: '1 of 2' });
    expect(read(PAGE)).toContain('1 of 2 trials were taken from the baseline');
    writeBalancer("pick() { throw new Error('broken'); }");
    const { verdict, figures } = gate();
    expect(verdict).toBe('cannot-judge');
    expect(figures[0]).toMatchObject({ variant: 'mine', note: expect.stringContaining('broken') });
  });

  it('needs no trial in a scenario without custom code, until its log changes', () => {
    const logOf = (count: number) =>
      ['time,op,key,size', ...Array.from({ length: count }, (_, i) => `${i / count},get,k${i % 9},1000`)].join('\n');
    write('suite/log.csv', logOf(40));
    writeScenario({ traffic: { trace: 'log.csv' }, variants: { plain: {} }, gate: { getP50Ms: { kind: 'exact' } } });
    accept();
    write('suite/log.csv', logOf(80));
    expect(gate()).toMatchObject({ verdict: 'regressed', taken: undefined });
    expect(existsSync(join(root, PAGE))).toBe(true);
    write('suite/log.csv', logOf(40));
    expect(gate()).toMatchObject({ verdict: 'passed', taken: '1 of 1' });
    expect(existsSync(join(root, PAGE))).toBe(false);
  });
});

describe('a built-in variant is played', () => {
  const plain = { ...SCENARIO.variants.plain, expect: { figures: { getP50Ms: { max: 0.001 } } } };

  it('if it is a long run of an imported cluster', () => {
    write('suite/disks.csv', ['name,host,capacity,used', ...[1, 2, 3].map((i) => `d${i},h${i},1TB,100GB`)].join('\n'));
    const cluster = { import: 'disks.csv', stored: 'imported', partitions: 4 };
    writeScenario({ cluster, faults: [], variants: { plain: {} }, gate: { fullestDisk: { kind: 'exact' } } });
    accept();
    expect(gate()).toMatchObject({ verdict: 'passed', taken: undefined });
  });

  it.each([
    ['a budget', { gate: { ...SCENARIO.gate, getP50Ms: { kind: 'budget', max: 0.001 } } }, 'regressed'],
    ['a further policy', { gate: { ...SCENARIO.gate, getP99Ms: { kind: 'exact' } } }, 'cannot-judge'],
    ['an expectation', { variants: { ...SCENARIO.variants, plain } }, 'correctness-violated'],
    ['other seeds', { seeds: [2] }, 'cannot-judge'],
  ])('after the scenario gets %s', (_, changes, verdict) => {
    writeScenario(changes);
    expect(gate()).toMatchObject({ verdict, taken: undefined });
  });

  it('if it inherits custom code', () => {
    writeScenario({ cluster: { ...SCENARIO.cluster, balancer: './mine.mjs' }, variants: { plain: {} } });
    accept();
    expect(read('baseline/reads.json')).not.toContain('"inputs"');
  });

  it('if the scenario has a custom figure', () => {
    const create = 'create: () => ({ onEvent() {}, value: () => 1 })';
    write('one.mjs', `export default { name: 'one', label: 'One', unit: 'count', better: 'lower', ${create} };`);
    writeScenario({ figures: ['./one.mjs'] });
    accept();
    expect(read('baseline/reads.json')).not.toContain('"inputs"');
  });

  it('if its baseline has no digest of inputs', async () => {
    const folder = join(root, 'baseline');
    const baseline = (await readBaseline(folder, 'reads')) ?? expect.unreachable();
    const variants = mapValues(baseline.measurement.variants, ({ inputs, ...variant }) => variant);
    const older = { ...baseline, measurement: { ...baseline.measurement, variants } };
    await writeBaseline(folder, older, baseline.accepted[0] ?? expect.unreachable());
    expect(gate()).toMatchObject({ verdict: 'passed', taken: undefined });
  });
});
