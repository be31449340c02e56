import { failsGate, isOfSameFigure, type JudgedFigure, needsSecondLook } from '../result.ts';
import { type GateCase, judgeCase } from './judge.ts';

/**
 * A few seeds often cannot tell whether a paired figure is worse than allowed. Where both sides can be played again,
 * such a figure is judged a second time on more seeds, and that verdict stands.
 */

/** The second look has this many times the scenario's seeds, including those of the first. */
export const SEED_FACTOR = 4;

export function seedsOfSecondLook(seeds: readonly number[]): number[] {
  const next = Math.max(...seeds) + 1;
  return [...seeds, ...Array.from({ length: (SEED_FACTOR - 1) * seeds.length }, (_, i) => next + i)];
}

/** The scenarios to play again. There are none if another figure fails the gate anyway. */
export function scenariosForSecondLook(figures: readonly JudgedFigure[]): string[] {
  if (figures.some((row) => failsGate(row) && !needsSecondLook(row))) return [];
  return [...new Set(figures.filter(needsSecondLook).map(({ scenario }) => scenario))];
}

/**
 * Replaces the figures that need a second look with their judgement on more seeds. The first look can only acquit, so
 * looking twice needs no correction. The level is halved, since a rank test on few seeds stays well below its own.
 *
 * @param level - The significance level of the first look.
 */
export function withSecondLook(
  figures: readonly JudgedFigure[],
  cases: readonly GateCase[],
  level: number,
): JudgedFigure[] {
  const again = cases.flatMap((each) =>
    judgeCase(each, level / 2).map((row) => ({ ...row, seeds: each.head.seeds.length })),
  );
  return figures.map((row) => {
    const second = needsSecondLook(row) ? again.find((each) => isOfSameFigure(each, row)) : undefined;
    // One further seed without a sample must not undo what the first seeds have shown.
    return second === undefined || second.judgement === 'cannot-judge' ? row : second;
  });
}
