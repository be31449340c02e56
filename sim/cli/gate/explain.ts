import type { Divergence, JudgedFigure } from '../../../reports/gate/result.ts';
import type { Base } from '../../../reports/gate/suite.ts';
import { findFirstDivergence } from './first-divergence.ts';
import type { SuiteTrials } from './suite.ts';
import type { Worktree } from './worktree.ts';

/** Maximum divergences to explain; each costs seconds. */
const MOST = 3;

/** What a run was compared with, by scenario. */
export type Bases = ReadonlyMap<string, Base>;

/** Finds the first divergence from the base revision for variants that regressed. */
export async function explain(
  root: string,
  there: Worktree,
  figures: readonly JudgedFigure[],
  runs: readonly SuiteTrials[],
  bases: Bases,
): Promise<readonly Divergence[]> {
  const divergences: Divergence[] = [];
  for (const { session, measurement } of runs) {
    const { scenario, seeds } = measurement;
    for (const [variant, head] of Object.entries(measurement.variants)) {
      const isWorse = figures.some(
        (row) => row.judgement === 'regressed' && row.scenario === scenario && row.variant === variant,
      );
      const base = bases.get(scenario)?.measurement.variants[variant];
      const seed = seeds.find((_, i) => base?.fingerprints[i] !== head.fingerprints[i]);
      // A planted defect exists only in the workers' copies, not in the code compared here.
      const isDefective = session.loaded.scenario.variants[variant]?.defect !== undefined;
      if (!isWorse || isDefective || seed === undefined || divergences.length >= MOST) continue;
      const trial = { loaded: session.loaded, variant, seed };
      const divergence = await findFirstDivergence(root, there, trial);
      if (divergence !== undefined) divergences.push({ scenario, variant, seed, base: there.commit, ...divergence });
    }
  }
  return divergences;
}
