import { describe, expect, it } from 'vitest';
import { mapValues } from '../../../sim/base/collections.ts';
import { type CountedSteps, judgeStepCounts, judgeStoredSteps, type StepCounts, stepsToStore } from './steps.ts';

const counted = (few: StepCounts, many: StepCounts) => ({ scenario: 's', variant: 'v', few, many });
const today = counted({ put: 900, snapshot: 100 }, { put: 900, snapshot: 1_100 });
const baseline = { steps: { v: stepsToStore(today) } };
const doubled = counted({ put: 1_800, snapshot: 200 }, { put: 1_800, snapshot: 2_200 });

describe("the store's steps", () => {
  const growthOf = (now: CountedSteps) =>
    judgeStoredSteps(baseline, now).filter(({ figure }) => figure === 'stepGrowth');

  it('may grow with the keys by a tenth more than in the baseline', () => {
    const judged = [1_090, 1_110].flatMap((put) => growthOf(counted(today.few, { ...today.many, put })));
    expect(judged.map(({ judgement }) => judgement)).toEqual(['different', 'regressed']);
  });

  it('name the function whose growth is new, not the one that grows most', () => {
    const [row] = growthOf(counted({ ...today.few, scan: 50 }, { ...today.many, scan: 500 }));
    expect(row?.note).toMatch(/^scan grew most: 50 → 500/);
  });

  it('fail for a cost that does not grow with the keys, whose lower ratio is no improvement', () => {
    const slower = counted({ ...today.few, plan: 2_000 }, { ...today.many, plan: 2_000 });
    expect(judgeStoredSteps(baseline, slower)).toMatchObject([
      { figure: 'stepsPerOp', judgement: 'regressed', base: 1_000, head: 3_000 },
      { figure: 'stepsPerOpWithMoreKeys', judgement: 'regressed', base: 2_000, head: 4_000 },
    ]);
    expect(growthOf(counted(today.few, today.few))).toMatchObject([{ judgement: 'improved' }]);
  });

  it('are judged as counts, and against a revision with the function that grew', () => {
    const judgements = judgeStoredSteps(baseline, doubled).map(({ judgement }) => judgement);
    expect(judgements).toEqual(['regressed', 'regressed', 'same']);
    expect(judgeStepCounts(today, doubled)).toMatchObject([
      { judgement: 'regressed', base: 1_000, head: 2_000, note: expect.stringMatching(/^put /) },
      { judgement: 'regressed', base: 2_000, head: 4_000, note: expect.stringMatching(/^snapshot /) },
    ]);
  });
});

describe('costs that grow with the past', () => {
  const aged = (scan: number, kept: Record<string, number> = {}) => ({
    ...today,
    history: { early: { put: 1_000 }, late: { put: 1_000, scan } },
    retained: [1, 2].map((i) => ({
      operations: 1_000,
      census: mapValues(kept, (gain) => ({ count: i * gain, holders: 1 })),
    })),
  });
  const stored = (steps: CountedSteps) => ({ steps: { v: stepsToStore(steps) } });

  describe.each([
    ['a baseline', (base: CountedSteps, now: CountedSteps) => judgeStoredSteps(stored(base), now)],
    ['a revision', judgeStepCounts],
  ])('against %s', (_, judge) => {
    const causes = (base: CountedSteps, now: CountedSteps) =>
      judge(base, now).flatMap(({ judgement, note }) => (judgement === 'regressed' ? [note] : []));

    it('may take a tenth more steps', () => {
      expect(causes(aged(0), aged(95))).toEqual([]);
      expect(causes(aged(0), aged(105))).toEqual(['scan grew most: 0 → 105 steps after a long history']);
    });

    it('may keep a trifle, summed over all fields', () => {
      expect(judge(aged(0), aged(0)).at(-1)?.judgement).toBe('same');
      expect(causes(aged(0), aged(0, { a: 6, b: 9 }))).toEqual([]);
      expect(causes(aged(0), aged(0, { a: 7, b: 9 }))).toEqual([
        expect.stringMatching(/^b keeps growing; .*LOW_BOUNDS.*FIXED_BOUNDS$/),
      ]);
    });

    it('are a ratio of steps and a count of objects', () => {
      expect(judge(aged(0), aged(0)).slice(-2)).toMatchObject([{ unit: 'ratio' }, { unit: 'count' }]);
    });

    it('name the new leak, not an accepted one', () => {
      expect(causes(aged(0, { old: 500 }), aged(0, { old: 540 }))).toEqual([]);
      expect(causes(aged(0, { old: 500 }), aged(0, { old: 500, fresh: 60 }))).toEqual([
        expect.stringMatching(/^fresh keeps growing/),
      ]);
    });
  });

  it('are not judged against a baseline that lacks them', () => {
    const older = { steps: { v: { ratio: 2, functions: {} } } };
    expect(judgeStoredSteps(older, aged(500))).toMatchObject([{ figure: 'stepGrowth' }]);
  });

  it('have the same rows against a renewed baseline as against its revision', () => {
    const now = { ...aged(500, { a: 50 }), ...doubled };
    const rows = judgeStepCounts(aged(0), now).map(({ note, ...row }) => row);
    const ofBaseline = judgeStoredSteps(stored(aged(0)), now);
    expect(ofBaseline.filter(({ figure }) => figure !== 'stepGrowth')).toMatchObject(rows);
  });
});
