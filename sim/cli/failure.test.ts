import { expect, it, onTestFinished, vi } from 'vitest';
import { UserError } from '../base/errors.ts';
import { type CommandOutcome, exitCodeOf, reportFailure } from './failure.ts';

it.each<[CommandOutcome, number, number]>([
  [{}, 0, 0],
  [{ verdict: 'passed' }, 0, 0],
  [{ verdict: 'regressed' }, 0, 1],
  [{ verdict: 'cannot-judge' }, 0, 2],
  [{ missesGoal: true }, 0, 1],
  [{ missesGoal: false }, 1, 1],
  [{ missesGoal: true, isInterrupted: true }, 0, 130],
  [{ missesGoal: true }, 2, 2],
  [{ missesGoal: true }, 5, 5],
  [{ hasSurvivingMutant: true }, 0, 4],
  [{ isInterrupted: true }, 0, 130],
  [{ isInterrupted: true, hasFailedAlgorithm: true }, 0, 2],
  [{ hasFailedAlgorithm: true, hasUnmetExpectation: true }, 0, 5],
  [{ violated: [{ kind: 'liveness' }] }, 5, 4],
  [{ violated: [{ kind: 'liveness' }, { kind: 'correctness' }] }, 0, 3],
  [{ isInterrupted: true, hasFailedAlgorithm: true }, 3, 3],
])('%j after exit code %i gives %i', (outcome, earlier, code) => {
  expect(exitCodeOf(outcome, earlier)).toBe(code);
});

it('tells a crash from bad input', () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  expect([new UserError('no such file'), new TypeError('a defect')].map(reportFailure)).toEqual([2, 70]);
});
