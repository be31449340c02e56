import seedrandom from 'seedrandom';
import { describe, expect, it } from 'vitest';
import { answerComparison } from '../../../reports/compare/answer.ts';
import { decide } from '../../../reports/compare/decision/decide.ts';
import { scorecard } from '../../../reports/compare/statistics/scorecard.ts';
import { incident, type Suffering } from '../../../reports/testdata/incidents.ts';
import { mapValues, recordOf } from '../../collections.ts';
import { runTrial } from '../../experiment/trial.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';

type Input = ReturnType<typeof incident>;

function drawsOf(seed: string) {
  const random = seedrandom.alea(seed);
  return {
    pick: <T>(first: T, ...others: T[]) => others[Math.floor((others.length + 1) * random())] ?? first,
    around: (mean: number, spread: number) =>
      mean * Math.exp(spread * Math.sqrt(-2 * Math.log(random())) * Math.cos(2 * Math.PI * random())),
  };
}

function verdictOf({ comparison, records }: Input) {
  return decide(scorecard(comparison, records));
}

/** Reverses the variants, which changes the baseline, and gives each the name of another. */
function expectSameInDisguise({ comparison, records }: Input): void {
  const { variants } = comparison;
  const swap = (name: string) => variants.at(-1 - variants.indexOf(name)) ?? name;
  const disguised = records
    .toReversed()
    .map((each) => ({ ...each, variant: { ...each.variant, name: swap(each.variant.name) } }));
  const plain = verdictOf({ comparison, records });
  const other = verdictOf({ comparison, records: disguised });
  expect([other.kind, other.figure, other.best.map(swap).sort()]).toEqual([
    plain.kind,
    plain.figure,
    plain.best.toSorted(),
  ]);
}

/** Returns the number of variants that clearly lost the short run in harm. */
function expectLosersToStayBehind(short: Input, long: Input): number {
  const { card, decision } = answerComparison(short);
  const losers = card.harm.gaps.filter(
    ({ isClear, worse }) => isClear && decision.kind === 'winner' && !decision.best.includes(worse),
  );
  const { leaders, front } = verdictOf(long);
  for (const { worse } of losers) expect([...leaders, ...(front?.leaders ?? [])]).not.toContain(worse);
  return losers.length;
}

describe('calm time, and the order and names of the variants', () => {
  it.each([1, 2, 3])('do not turn the verdict of drawn scenario %i', async (number) => {
    const { pick } = drawsOf(`scenario ${number}`);
    const fault = pick<{ kind: string; [option: string]: unknown }>(
      { kind: 'slow-disk', factor: pick(30, 60) },
      { kind: 'pause' },
      { kind: 'crash', mode: 'machine' },
    );
    const drawn = {
      warmup: 0,
      cluster: { data: { count: pick(3, 4) }, gateways: { count: 1 }, partitions: 8 },
      traffic: { rate: pick(80, 100), keys: { count: 30 } },
      faults: [{ ...fault, target: pick('data-1', 'data-2'), at: pick(1_000, 1_250), duration: pick(1_200, 1_500) }],
      variants: {
        blind: { balancer: pick('round-robin', 'random') },
        aware: { balancer: pick('peak-ewma', 'least-outstanding') },
      },
    };
    const { comparison } = incident({ blind: {}, aware: {} }, { seeds: 3 });
    const play = async (duration: number) => {
      const scenario = smallScenario({ ...drawn, name: comparison.scenario, duration });
      const trials = comparison.trials.map(({ variant, seed }) =>
        runTrial(trialOf(variantOf(scenario, variant), seed)),
      );
      return { comparison, records: await Promise.all(trials) };
    };
    const short = await play(5_000);
    const long = await play(60_000);
    expect(expectLosersToStayBehind(short, long)).toBeGreaterThan(0);
    expect(verdictOf(long).best).toEqual(verdictOf(short).best);
    for (const input of [short, long]) expectSameInDisguise(input);
  });

  it('do not turn the verdicts of drawn incidents of every kind', () => {
    const { pick, around } = drawsOf('incidents');
    let losers = 0;
    for (let i = 0; i < 60; i++) {
      const variants = recordOf(['a', 'b', 'c', 'd'].slice(0, pick(2, 3, 4)), () => {
        const usual = { slow: pick(0, 20, 200, 1_500), lost: pick(0, 0, 8, 200), outageMs: pick(0, 0, 0, 2_000) };
        const calm = { alwaysSlow: pick(0, 10), getP99Ms: around(10, 0.2) };
        const spread = pick(0.1, 0.5);
        return Array.from(
          { length: 5 },
          (): Suffering => ({ ...calm, ...mapValues(usual, (mean) => Math.round(around(mean, spread))) }),
        );
      });
      const lasting = (seconds: number) =>
        incident(
          mapValues(variants, (trials) => (seed: number) => trials[seed - 1] ?? {}),
          { seconds },
        );
      losers += expectLosersToStayBehind(lasting(5), lasting(40));
      expectSameInDisguise(lasting(5));
    }
    expect(losers).toBeGreaterThan(60);
  });
});

it('names a winner among equal variants at most once in twenty', () => {
  const { pick, around } = drawsOf('equals');
  const verdicts = Array.from({ length: 1_000 }, () => {
    const usual = { slow: pick(5, 50), lost: pick(0, 3, 30), outageMs: pick(0, 1_000) };
    const spread = pick(0.2, 0.6, 1.2);
    const trial = () => ({
      ...mapValues(usual, (mean) => Math.round(around(mean, spread))),
      getP99Ms: around(10, 0.2),
    });
    const variants = recordOf(['a', 'b', 'c'].slice(0, pick(2, 3)), () => trial);
    return verdictOf(incident(variants, { seeds: pick(3, 5, 8), seconds: 4 }));
  });
  expect(verdicts.filter(({ best }) => best.length > 0).length).toBeLessThanOrEqual(verdicts.length / 20);
});
