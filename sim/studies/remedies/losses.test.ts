import { expect, it } from 'vitest';
import { incident, type Suffering } from '../../../reports/testdata/incidents.ts';
import { judgeOverload } from './losses.ts';

it.each<[Suffering, Suffering, boolean]>([
  [{ lost: 400 }, { lost: 3_000 }, true],
  [{ lost: 3_000 }, { lost: 3_100 }, false],
  [{ lost: 0 }, { lost: 8 }, false],
  [{ lost: 400 }, { lost: 800, perS: 20_000 }, false],
])('judges %o against %o under overload alike at any length', (before, after, isWorse) => {
  for (const seconds of [6, 300]) {
    const runs = (only: Suffering) => incident({ only }, { seeds: 1, seconds }).records;
    expect(judgeOverload(runs(before), runs(after)).isWorse).toBe(isWorse);
  }
});
