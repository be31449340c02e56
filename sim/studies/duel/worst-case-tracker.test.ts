import { expect, it } from 'vitest';
import type { DuelTrialOutcome } from './duel.ts';
import { WorstCaseTracker } from './worst-case-tracker.ts';

const p99 = (value: number): DuelTrialOutcome => ({
  figure: { label: 'p99', unit: 'ms', better: 'lower', value },
  availability: 1,
  violated: [],
});

it('names the worst case so far, and drops it when another seed clears it', () => {
  const watch = new WorstCaseTracker(['a', 'b']);
  const add = (text: string, a: number, b: number) => watch.add([{ kind: text, text }], [p99(a), p99(b)]);
  add('calm', 20, 20);
  expect(watch.worst).toEqual([]);
  add('skew', 20, 40);
  add('luck', 20, 900);
  expect(watch.worst).toMatchObject([{ subject: 'b', ingredients: ['luck'], means: [900, 20] }]);
  add('luck', 20, 20);
  add('skew', 20, 60);
  expect(watch.worst).toMatchObject([{ subject: 'b', ingredients: ['skew'], means: [50, 20], seeds: 2 }]);
});
