import type { TrialProgress } from '../../experiment/runner/trial-progress.ts';
import type { FinishedTrialSummary } from '../../experiment/runner/trial-report.ts';

/** Describes a running trial. The variant's name comes last, since a narrow terminal truncates the line. */
export function describeRunningTrial({ variant, seed, activity, share }: TrialProgress): string {
  const percent = Math.round(100 * share);
  return `${activity}${percent === 0 ? '' : `, ${percent} %`}: ${variant} seed ${seed}`;
}

export function describeFinishedTrial({ variant, seed, requests, violated }: FinishedTrialSummary): string {
  const checks = violated.length === 0 ? '' : `, VIOLATED ${violated.join(' ')}`;
  return `${variant} seed ${seed}, ${requests} requests${checks}`;
}
