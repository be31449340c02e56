import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { likelySubject } from './custom-figures.ts';
import {
  definitionOf,
  figuresWhere,
  isAbout,
  isDuration,
  isTail,
  requestScopeOf,
  wholeRunQuantileLevelOf,
} from './figures.ts';
import { judgedValue, judgeObjective, judgeRun } from './verdicts.ts';

it('has the figures of every run in the manual, in their order', () => {
  const page = readFileSync(new URL('../../docs/reference/figures.md', import.meta.url), 'utf8');
  const rows = page.split('\n').filter((line) => line.startsWith('| `') && line.split(' | ').length >= 5);
  expect(rows.map((row) => row.split(' | ').slice(0, 4).join(' | '))).toEqual(
    figuresWhere(({ needs }) => !needs).map(
      ([name, { label, unit, better }]) => `| \`${name}\` | ${label} | ${unit} | ${better}`,
    ),
  );
});

it('gives every latency an operation and a quantile', () => {
  expect(figuresWhere(({ op, quantile }) => op && quantile)).toEqual(
    figuresWhere(({ subject }) => subject === 'latency'),
  );
});

it('looks up the figure of a load by its last part', () => {
  expect(requestScopeOf('get.v2.putP99Ms')).toEqual({ load: 'get.v2', op: 'put' });
  expect(requestScopeOf('availability')).toEqual({ load: '', op: 'all' });
  expect(['web.getP50Ms', 'getP999Ms', 'worstP99Ms'].map(wholeRunQuantileLevelOf)).toEqual([0.5, 0.999, undefined]);
  expect(['web.getP50Ms', 'getP999Ms', 'outageMs'].map(isTail)).toEqual([false, true, false]);
  expect(['timeToDrainMs', 'unavailableSeconds', 'bytesMoved'].map(isDuration)).toEqual([true, true, false]);
});

it("takes a custom figure's name for a hint, and never for a definition", () => {
  expect(['getterP99Ms', 'constructor'].map(definitionOf)).toEqual([{}, {}]);
  expect(isAbout('getterP99Ms', 'latency')).toBe(false);
  expect(['getterP99Ms', 'ownedPeakToMean', 'cost'].map(likelySubject)).toEqual(['latency', 'fill', 'other']);
});

it.each([
  [{ value: 4 }, { max: 4 }, 'met'],
  [{ value: 4 }, { min: 4 }, 'met'],
  [{ value: 3 }, { min: 4 }, 'missed'],
  [{ value: null }, { max: 4 }, 'not-judged'],
  [{ value: 5, atLeast: true }, { max: 4 }, 'missed'],
  [{ value: 3, atLeast: true }, { max: 4 }, 'not-judged'],
  [{ value: 3, atLeast: true }, { min: 4 }, 'not-judged'],
  [{ value: 5, atLeast: true }, { min: 4 }, 'met'],
] as const)('judges %j against %j as %s', (figure, limits, verdict) => {
  expect(judgeObjective(figure, limits)).toBe(verdict);
});

it.each([
  ['rises over the limit and comes back', 0.65, { value: 0.53, onTheWay: 0.93 }, 'missed', 0.93],
  ['starts at the limit', 0.8, { value: 0.53, onTheWay: 0.93, notPlayed: 'overload' }, 'missed', 0.93],
  ['rises up to the limit', 0.65, { value: 0.53, onTheWay: 0.8 }, 'met', 0.53],
  ['starts over the limit', 0.85, { value: 0.53 }, 'met', 0.53],
  ['starts over the limit and rises further', 0.85, { value: 0.53, onTheWay: 0.93 }, 'met-after-moves', 0.53],
  ['stays over the limit', 0.85, { value: 0.82 }, 'missed', 0.82],
])('judges a fullest disk that %s', (_name, before, fullestDisk, verdict, value) => {
  const run = { figures: { fullestDisk }, longRun: { disks: [{ before }, { before: 0.1 }, { before: null }] } };
  const objective = { figure: 'fullestDisk', max: 0.8 };
  expect([judgeRun(run, objective), judgedValue(run, objective)]).toEqual([verdict, value]);
});
