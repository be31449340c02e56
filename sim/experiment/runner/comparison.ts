import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { promisify } from 'node:util';
import { UserError } from '../../base/errors.ts';
import { version } from '../../installation.ts';
import { type Comparison, RECORD_VERSION } from '../../record/schema.ts';
import { hasCustomAlgorithms } from '../custom/plugins.ts';
import { resolveVariant } from '../scenario/load.ts';
import { selectableVariantNames } from '../scenario/loaded-scenario.ts';
import type { BatchPlan } from './batch-plan.ts';
import { reproductionCommand } from './command.ts';
import type { FinishedTrialSummary } from './trial-report.ts';

/** Builds the content of `comparison.json` for the finished trials of a batch. */
export async function comparisonOf(
  plan: BatchPlan,
  trials: readonly FinishedTrialSummary[],
): Promise<Omit<Comparison, 'failures'>> {
  return {
    version: RECORD_VERSION,
    scenario: plan.loaded.scenario.name,
    digest: combinedDigest(plan),
    command: reproductionCommand(
      'compare',
      plan.reference,
      plan.loaded.overrides,
      plan.variants,
      plan.nextRound ? 'auto' : plan.seeds,
      plan.variants.map((name) => resolveVariant(plan.loaded, name).pilot?.name).find(Boolean),
      selectableVariantNames(plan.loaded),
    ),
    variants: [...plan.variants],
    baseline: baselineOf(plan),
    own: plan.variants.filter((name) => hasCustomAlgorithms(resolveVariant(plan.loaded, name).scenario)),
    seeds: [...plan.seeds],
    ...(plan.nextRound === undefined ? {} : { sequential: true }),
    trials: trials.map(({ variant, seed, file, fingerprint }) => ({ variant, seed, file, fingerprint })),
    warnings: [...(plan.warnings ?? [])],
    ...(plan.resemblance === undefined ? {} : { resemblance: plan.resemblance }),
    ...(plan.backends === undefined ? {} : { backends: plan.backends }),
    ...(plan.replay === undefined ? {} : { replay: plan.replay }),
    ...(plan.loaded.sweep === undefined ? {} : { sweep: plan.loaded.sweep.axis }),
    environment: await environmentOf(plan.root),
  };
}

function baselineOf({ loaded, variants }: BatchPlan): string {
  const { baseline } = loaded.scenario;
  const chosen = baseline !== undefined && variants.includes(baseline) ? baseline : variants[0];
  if (chosen === undefined) throw new UserError('--variants: found none; accepted: at least one');
  return chosen;
}

function combinedDigest({ loaded, variants }: BatchPlan): string {
  const hash = createHash('sha256');
  for (const name of variants) hash.update(resolveVariant(loaded, name).digest);
  return hash.digest('hex').slice(0, 16);
}

/**
 * The versions that produced a comparison. It has no timestamps, so that a comparison has the same bytes whenever it
 * runs. The revision is null outside a git checkout, and ends in `+` if there are uncommitted changes.
 */
async function environmentOf(root: string): Promise<Comparison['environment']> {
  return {
    evenkeel: version(),
    node: process.versions.node,
    revision: await gitRevision(root),
  };
}

async function gitRevision(root: string): Promise<string | null> {
  const git = async (...args: string[]) => (await promisify(execFile)('git', ['-C', root, ...args])).stdout.trim();
  try {
    const [commit, changes] = await Promise.all([git('rev-parse', '--short=12', 'HEAD'), git('status', '--porcelain')]);
    return changes === '' ? commit : `${commit}+`;
  } catch {
    return null;
  }
}
