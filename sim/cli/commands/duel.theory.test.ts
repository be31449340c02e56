import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readComparisonWithRecords } from '../../record/comparison-file.ts';
import { duelOfFaultyAndHealthy } from '../../studies/duel/testdata/faulty-and-healthy.ts';
import type { DuelJson } from '../../studies/duel/verdict.ts';
import { evenkeel } from '../../testdata/command-line.ts';
import { folderForFile } from '../../testdata/folders.ts';

const out = folderForFile({ prefix: 'duel test ' });

function balancer(name: string, pick: string): string {
  const file = join(out, `${name}.mjs`);
  const create = `() => ({ update() {}, onDone() {}, pick: (eligible) => ${pick} })`;
  writeFileSync(file, `let calls = 0; export default { name: '${name}', create: ${create} };`);
  return file;
}

const duel = (a: string, b: string, jobs = '1') =>
  evenkeel('duel', a, b, '--cases', '2', '--confirm', '3', '--jobs', jobs, '--json', '--out', out);

describe('evenkeel duel', () => {
  it('writes the same bytes with any number of workers, and scenarios that compare reproduces', async () => {
    const busiest = balancer('busiest', 'eligible.reduce((a, b) => (b.inFlight > a.inFlight ? b : a))');
    const first = await duel(busiest, 'least-outstanding');
    const { worst }: DuelJson = JSON.parse(first.stdout);
    expect(worst.map(({ confirmed }) => confirmed)).toEqual([true, false]);
    const [{ file, subject, opponent }] = worst;
    const files = () => readdirSync(dirname(file)).map((name) => readFileSync(join(dirname(file), name), 'utf8'));
    const written = files();
    expect(await duel(busiest, 'least-outstanding', '2')).toEqual(first);
    expect(files()).toEqual(written);

    expect((await evenkeel('compare', file, '--jobs', '1', '--out', out)).code).toBe(0);
    const { records } = await readComparisonWithRecords(join(out, 'worst-for-busiest'));
    for (const { variant, values } of [subject, opponent]) {
      const own = records.filter((record) => record.variant.name === variant);
      expect(own.map(({ figures }) => figures['getP99Ms']?.value)).toEqual(values);
    }
  });

  it('finds where a faulty placement loses to its healthy version', async () => {
    const [faulty] = await duelOfFaultyAndHealthy('sim/algorithms/testdata/bugs/placement-neighbours', out);
    expect(faulty.confirmed).toBe(true);
  });

  it('confirms nothing between equals', async () => {
    const { worst }: DuelJson = JSON.parse((await duel('random', 'random')).stdout);
    expect(worst.map(({ objection }) => objection)).toEqual(['not-significant', 'not-significant']);
  });

  it('refuses a balancer that keeps state between runs, and saves the case', async () => {
    const { code, stderr } = await duel(
      'random',
      balancer('leaky', 'eligible[calls++ < 500 ? 0 : eligible.length - 1]'),
    );
    expect(code).toBe(2);
    expect(stderr).toMatch(/variant leaky failed.*replay: .*failure\.yaml/s);
    expect(readdirSync(join(out, 'random-vs-leaky'))).toEqual(['failure.yaml']);
  });
});
