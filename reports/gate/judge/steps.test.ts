import { describe, expect, it } from 'vitest';
import { growthOf, judgeStepCounts, judgeStepGrowth, type Steps } from './steps.ts';

const counted = (few: Steps, many: Steps) => ({ scenario: 's', variant: 'v', few, many });
const today = counted({ put: 900, snapshot: 100 }, { put: 900, snapshot: 1_100 });
const baseline = { steps: { v: growthOf(today) } };
const doubled = counted({ put: 1_800, snapshot: 200 }, { put: 1_800, snapshot: 2_200 });

describe("the store's steps", () => {
  it('may grow with the keys by a tenth more than in the baseline', () => {
    const judged = [1_090, 1_110].flatMap((put) =>
      judgeStepGrowth(baseline, counted(today.few, { ...today.many, put })),
    );
    expect(judged.map(({ judgement }) => judgement)).toEqual(['different', 'regressed']);
  });

  it('name the function whose growth is new, not the one that grows most', () => {
    const [row] = judgeStepGrowth(baseline, counted({ ...today.few, scan: 50 }, { ...today.many, scan: 500 }));
    expect(row?.note).toMatch(/^scan grew most: 50 → 500/);
  });

  it('are judged as a ratio against a baseline, and as counts against a revision', () => {
    expect(judgeStepGrowth(baseline, doubled)).toMatchObject([{ judgement: 'same' }]);
    expect(judgeStepCounts(today, doubled)).toMatchObject([
      { judgement: 'regressed', base: 1_000, head: 2_000, note: expect.stringMatching(/^put /) },
      { judgement: 'regressed', base: 2_000, head: 4_000, note: expect.stringMatching(/^snapshot /) },
    ]);
  });
});
