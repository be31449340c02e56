import { expect, it } from 'vitest';
import type { JudgedFigure } from '../../../reports/gate/result.ts';
import { decideHint } from './hints.ts';
import { DEFAULT_FOLDERS, type SuiteOptions } from './suite.ts';

const unclear = { scenario: 'a', judgement: 'unclear', chance: 0.1 } as JudgedFigure;
const secondLookAt = (scenario: string) => ({
  planned: { seeds: Array(28), loaded: { file: `${scenario}.yaml` } },
  measurement: { scenario },
});
const hint = (row: JudgedFigure, revision?: string, options = {}, again: string[] = []) =>
  decideHint([row], again.map(secondLookAt) as never, revision, { ...DEFAULT_FOLDERS, ...options } as SuiteOptions);

it('decides an unclear figure against a revision, and after a second look by more seeds', () => {
  expect(hint(unclear, 'abc', { suite: 'my suite' })).toBe("run npm run gate -- --against abc --suite 'my suite'");
  expect(hint(unclear)).toContain('--against REVISION');
  expect(hint(unclear, 'main', {}, ['a'])).toMatch(/^run /);
  expect(hint({ ...unclear, seeds: 28 }, 'main', {}, ['a', 'b'])).toMatch(
    /^set `seeds: 28` in a.yaml, and run .* --against main$/,
  );
});

it('has no advice for a lower bound, which more seeds would not decide', () => {
  expect(hint({ ...unclear, chance: null }, 'main')).toBeUndefined();
});
