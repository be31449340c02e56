import seedrandom from 'seedrandom';
import { describe, expect, it } from 'vitest';
import { SEED_FACTOR } from '../judge/second-look.ts';
import type { Measurement } from '../measurement.ts';
import type { Policies } from '../policy.ts';
import { type Builds, drawHarmlessCase, worsenFigures } from './draw.ts';
import { estimateGatePower } from './power.ts';
import { powerForReadme, powerForTerminal } from './tables.ts';

const SEEDS = 16;
const RUNS = 60;
const policies: Policies = { p99: { kind: 'paired', worsePercent: 1, worseAbsolute: 0 } };

/** One build of a scenario: 10 ms on average, with as much noise, and worse by `factor`. */
function build(name: string, noise: number, factor = 1): Measurement {
  const random = seedrandom.alea(name);
  const values = Array.from(
    { length: SEED_FACTOR * SEEDS },
    () => 10 * factor * (1 + noise * (random() + random() + random() - 1.5)),
  );
  const p99 = { label: 'Get, p99', unit: 'ms', better: 'lower', values } as const;
  return {
    scenario: 's',
    seeds: values.map((_, i) => i + 1),
    variants: { v: { digest: 'd', fingerprints: values.map(() => name), figures: { p99 }, checks: {} } },
  };
}

const once = (...shares: number[]) => shares.map((share) => ({ share, looksAgain: false }));

function suite(...builds: readonly Measurement[]): readonly Builds[] {
  return [{ builds, policies }];
}

describe('the power of a gate', () => {
  const quiet = suite(build('a', 0.02), build('b', 0.02), build('c', 0.02));

  it('is full for a regression far above the noise, without false alarms', () => {
    const { wholeRuns, drawn } = estimateGatePower(quiet, [], once(0.75, 1), RUNS);
    expect(wholeRuns).toEqual({ runs: 6, alarms: 0, secondLooks: 0, undecided: 0, failed: [] });
    for (const { alarms, figures } of drawn) {
      expect(alarms.hits).toBe(0);
      expect(figures.map(({ seen }) => seen?.hits)).toEqual([RUNS]);
    }
  });

  it('is lost if noise far exceeds the regression, still without false alarms', () => {
    const [rates] = estimateGatePower(suite(build('a', 1), build('b', 1), build('c', 1)), [], once(1), RUNS).drawn;
    expect(rates?.alarms.hits).toBeLessThanOrEqual(RUNS / 20);
    expect(rates?.figures[0]?.seen?.hits).toBeLessThanOrEqual(RUNS / 10);
  });

  it('grows with the second look, which harmless changes trigger, though they seldom raise an alarm', () => {
    const noisy = suite(...[...'abcdef'].map((name) => build(name, 0.1)));
    const power = estimateGatePower(noisy, [], [...once(1), { share: 1, looksAgain: true }], RUNS);
    const [first, second] = power.drawn;
    expect(first?.figures[0]).toMatchObject({ seeds: SEEDS });
    expect(first?.figures[0]?.seen?.hits).toBeLessThan(0.6 * RUNS);
    expect(second?.figures[0]?.seen?.hits).toBeGreaterThan(0.85 * RUNS);
    expect(first?.secondLooks.hits).toBe(0);
    expect(second?.alarms.interval[0]).toBeLessThan(0.01);
    expect(power.wholeRuns.undecided).toBeGreaterThan(0);
    expect(second?.secondLooks.hits).toBeGreaterThan(RUNS / 10);
    expect(second?.secondLooks.hits).toBeLessThan(RUNS / 2);
    expect(power.wholeRunsWithSecondLook.secondLooks).toBeGreaterThan(0);
    expect(powerForReadme(power)).toMatch(/all seeds, one look.*second looks \| {2}\| \d/s);
  });

  it('is zero with too few seeds, and the gate always fails', () => {
    const [rates] = estimateGatePower(quiet, [], once(0.25), 5).drawn;
    expect([rates?.alarms.hits, rates?.figures[0]?.seen?.hits]).toEqual([5, 0]);
  });

  it('names the figure that a supposedly harmless change made worse', () => {
    const { wholeRuns } = estimateGatePower(suite(build('a', 0.02), build('b', 0.02, 1.1)), [], once(1), 1);
    expect(wholeRuns).toMatchObject({ runs: 2, alarms: 1, failed: [{ figure: 'p99', judgement: 'regressed' }] });
  });

  it('includes the size and detection rate of a planted regression', () => {
    const planted = { description: 'a slow disk', variant: 'v', figure: 'p99', changed: build('d', 0.02, 1.05) };
    const power = estimateGatePower(quiet, [planted], once(1), RUNS);
    const [row] = power.planted;
    expect((row?.judged.worse ?? 0) / (row?.judged.base ?? 1)).toBeCloseTo(0.05, 1);
    expect(row?.judged.judgement).toBe('regressed');
    expect(row?.seen).toMatchObject([{ hits: RUNS, runs: RUNS }]);
    for (const text of [powerForTerminal(power), powerForReadme(power)]) {
      expect(text).toContain('a slow disk');
      expect(text).toContain('0 of 6 whole runs');
      expect(text).toMatch(/60 drawn runs.*false alarms.*0 % \[0, 6\.02\]/s);
    }
  });
});

describe('a drawn gate run', () => {
  it('compares another build on each seed, and each seed with itself', () => {
    const random = seedrandom.alea('draw');
    const names = ['a', 'b', 'c'];
    const builds = names.map((name) => build(name, 0.1));
    const { baseline = build('none', 0), head } = drawHarmlessCase({ builds, policies }, 0.55, random);
    const [base, now] = [baseline, head].map(({ variants }) => variants['v']?.fingerprints ?? []);
    expect(baseline.seeds).toEqual(head.seeds);
    expect(new Set(head.seeds).size).toBe(SEED_FACTOR * 9);
    expect(base?.every((name, i) => name !== now?.[i])).toBe(true);
    expect(new Set(base).size).toBeGreaterThan(1);
    const at = (seed: number) => builds[names.indexOf(now?.[0] ?? '')]?.variants['v']?.figures['p99']?.values[seed - 1];
    expect(head.variants['v']?.figures['p99']?.values[0]).toBe(at(head.seeds[0] ?? 0));
  });

  it('gets worse downwards where more is better, and only in what is judged by its seeds', () => {
    const plain = build('a', 0);
    const asked: Policies = { p99: { kind: 'paired', worsePercent: 1, worseAbsolute: 0, better: 'higher' } };
    const valuesOf = (own: Policies) =>
      worsenFigures({ baseline: plain, head: plain, policies: own }, 0.05).head.variants['v']?.figures['p99']
        ?.values[0];
    expect(valuesOf(policies)).toBeCloseTo(10.5, 9);
    expect(valuesOf(asked)).toBeCloseTo(9.5, 9);
    expect(valuesOf({ p99: { kind: 'budget', max: 20 } })).toBe(10);
  });
});
