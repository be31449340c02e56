import { describe, expect, it } from 'vitest';
import { incident, type Suffering } from '../../testdata/incidents.ts';
import { answerComparison } from '../answer.ts';
import { nextRound } from '../race.ts';

function answered(...made: Parameters<typeof incident>) {
  const answer = answerComparison(incident(...made));
  return { ...answer, result: answer.why[0]?.replaceAll('\u202f', ' ') };
}

const slo = [{ figure: 'getP99Ms', max: 80 }];

it('gives each variant that is out its step and reason', () => {
  const answer = answered(
    {
      plain: {},
      rough: { slow: 50 },
      strained: { slow: 500, slowMs: 200 },
      late: { getP99Ms: 99 },
      best: { getP99Ms: 5 },
    },
    { slo },
  );
  expect(answer.decision.ruledOut).toMatchObject([
    { variant: 'plain', step: 'other-figures', figure: 'getP99Ms', rival: 'best', isClear: true },
    { variant: 'rough', step: 'harm', figure: 'timeLostMs' },
    { variant: 'strained', step: 'stress', reason: 'calm-time' },
    { variant: 'late', step: 'requirements', reason: 'unfit' },
  ]);
  // The rows of `late` and `plain` show why they are out, so they get no words.
  expect(answer.remarks).toEqual([
    { variant: 'rough', text: 'ruled out: 50 requests are slow' },
    { variant: 'strained', text: expect.stringMatching(/^ruled out: get p99 is .* over the whole run/) },
  ]);
});

describe('an objective that only calm time meets', () => {
  const options = { slo, answeredBy: ['timeToDrainMs'], seconds: 60 };
  const draining =
    (ms: number, suffering: Suffering = {}) =>
    (seed: number) => ({ ...suffering, figures: { timeToDrainMs: ms + seed } });
  const hasty = draining(100, { slow: 500, slowMs: 200 });

  it('wins no question, is still met, and has both latencies in the result', () => {
    for (const third of [{}, { slow: draining(900) }]) {
      const { decision, scorecard, result } = answered({ hasty, fair: draining(300), ...third }, options);
      expect(decision.best).toEqual(['fair']);
      expect(scorecard.slos.flatMap(({ failedSeeds }) => failedSeeds)).toEqual([]);
      expect(result).toContain('200 ms');
      expect(result).toContain('with hasty, get p99 is 10 ms over the whole run');
    }
  });

  it('does not give way to a rival that loses its slow requests, or is unfit', () => {
    for (const suffering of [{ lost: 500 }, { getP99Ms: 99 }])
      expect(answered({ hasty, rival: draining(300, suffering) }, options).decision.best).toEqual(['hasty']);
  });

  it('is not inferred from one seed, if the mean is within the limit', () => {
    const once = (seed: number) => (seed === 1 ? hasty : draining(100))(seed);
    expect(answered({ once, fair: draining(300) }, options).decision.best).toEqual(['once']);
  });

  it('gets more seeds while it may be chance', () => {
    const sometimes = (seed: number) => (seed <= 2 ? hasty : draining(100))(seed);
    const { scorecard } = answered({ sometimes, fair: draining(300), slow: draining(900) }, { ...options, seeds: 4 });
    expect(nextRound(scorecard)).toMatchObject({ seeds: 6, variants: expect.arrayContaining(['sometimes', 'fair']) });
  });
});

it('says what time lost is, and keeps a latency beside it', () => {
  const { result, figures } = answered({ rough: { slow: 100, lost: 2 }, gentle: {} });
  expect(result).toContain('all waiting beyond 40 ms, plus 10 s for each failed request');
  expect(figures.shown.map(({ figure }) => figure)).toEqual(expect.arrayContaining(['getP99Ms', 'timeLostMs']));
});

it('says why a variant with a better value does not win', () => {
  const variants = { late: { getP99Ms: 99 }, rough: { getP99Ms: 5, slow: 50 }, gentle: {} };
  expect(answered(variants, { slo, seeds: 8 }).result).toMatch(/^get p99 .*with rough, time lost is/);
});

it('lets an imbalance choose only if it is asked for, or nobody is harmed', () => {
  const variants = (slow: number) => ({
    even: (seed: number) => ({ slow, figures: { peakToMean: 1 + seed / 100 } }),
    uneven: (seed: number) => ({ slow, figures: { peakToMean: 2 + seed / 100 } }),
  });
  expect(answered(variants(100)).decision.best).toEqual([]);
  expect(answered(variants(0)).decision.best).toEqual(['even']);
  expect(answered(variants(100), { answeredBy: ['peakToMean'] }).decision.best).toEqual(['even']);
});

it('says that only one meets the objective only if no other does', () => {
  const two = { good: {}, late: { getP99Ms: 99 } };
  const lossy = { figures: { lostPartitions: 1 } };
  expect(answered(two, { slo, seeds: 1 }).headline).toBe('Only good meets your objective');
  expect(answered({ ...two, lossy }, { slo, seeds: 1 }).headline).toMatch(
    /^Only good did all that was asked; get p99 is [\d.]+ ms$/,
  );
});

it('puts no variant in front that owes its objective to calm time, on one seed either', () => {
  const variants = { late: { getP99Ms: 99 }, hasty: { getP99Ms: 5, slow: 500, slowMs: 200 }, fair: {} };
  expect(answered(variants, { slo, seeds: 1 }).decision.front?.leaders).toEqual(['fair']);
});

it('tests the harm of a variant that stopped early on the seeds that it has', () => {
  const { comparison, records } = incident({ gentle: {}, rough: { slow: 100 } }, { seeds: 6 });
  const played = records.filter(({ variant, seed }) => variant.name === 'gentle' || seed <= 4);
  const { decision } = answerComparison({ comparison: { ...comparison, sequential: true }, records: played });
  expect(decision.best).toEqual(['gentle']);
});

it('judges placements by harm under a fault that moves no data', () => {
  const placed = (name: string, imbalance: number, slow: number) => (seed: number) => ({
    slow,
    settings: { 'cluster.placement': name },
    figures: { ownedPeakToMean: imbalance + seed / 100, bytesMoved: 0 },
  });
  const { comparison, records } = incident({ even: placed('directory', 1, 100), gentle: placed('ring', 2, 0) });
  const bestWith = (leastBytes: number | null) => {
    const changed = records.map((record) => ({ ...record, ledger: { ...record.ledger, leastBytes } }));
    return answerComparison({ comparison, records: changed }).decision.best;
  };
  expect([bestWith(null), bestWith(1e6)]).toEqual([['gentle'], ['even']]);
});

it('lets no later goal choose the variant that is probably behind in the first', () => {
  const drains = [99, 97, 98, 95, 96];
  const variants = {
    quick: (seed: number) => ({ getP99Ms: 20, figures: { timeToDrainMs: drains[seed - 1] ?? 0 } }),
    calm: { figures: { timeToDrainMs: 99.1 } },
  };
  const { decision } = answered(variants, { answeredBy: ['timeToDrainMs', 'getP99Ms'], slo });
  expect(decision).toMatchObject({ kind: 'undecided', figure: 'timeToDrainMs' });
});

it('lets no objectives that all meet crowd the p99 out', () => {
  const names = ['cov', 'elections', 'bytesMoved', 'attemptsPerRequest'];
  const having = (getP99Ms: number, value: number) => (seed: number) => ({
    getP99Ms,
    figures: Object.fromEntries(names.map((name) => [name, value + seed])),
  });
  const loose = names.map((figure) => ({ figure, max: 1e6 }));
  expect(answered({ fast: having(5, 200), even: having(10, 100) }, { slo: loose }).decision.best).toEqual(['fast']);
});
