import type { RunRecord, WaitReason } from '../../../../sim/record/schema.ts';
import { defineFindings, type Finding, type TrialLabel } from '../../../answer/findings.ts';
import { shorten } from '../../../answer/format.ts';
import { finalDecisionIfIdle } from '../../statistics/rebalancing.ts';
import { type DecidedComparison, type TopicFindings, trialLabelOf } from '../topic.ts';
import { MOVE_TIME_LABELS } from './time-labels.ts';

const finding = defineFindings({
  'nothing-moved': {
    label: 'moves',
    section: 'more-on-moves',
    format: ({ why, trial }: { why: string; trial: TrialLabel }) => [`no data moves: ${shorten(why, 260)}`, trial],
  },
  'still-waiting': {
    label: 'moves',
    section: 'more-on-moves',
    format: ({ waitsFor, trial }: { waitsFor: WaitReason; trial: TrialLabel }) => {
      const [activity, setting = false] = MOVE_TIME_LABELS[waitsFor];
      return [`when the run ends, the planner is still ${activity}`, setting, trial];
    },
  },
});

/** Reports the recorded reason for each variant that moved no data, or whose moves are still waiting. */
export function summariseIdleRebalancing({ records, scorecard, seed }: DecidedComparison): TopicFindings | undefined {
  const findings = scorecard.variants.flatMap((variant): Finding | [] => {
    const runs = records.filter((record) => record.variant.name === variant);
    const run = runs.find((record) => record.seed === seed) ?? runs[0];
    // The validity warnings already report stuck work.
    if (run === undefined || run.workLeft?.kind === 'stuck') return [];
    const trial = trialLabelOf(scorecard, variant, run.seed);
    const { kind, waitsFor } = run.workLeft ?? {};
    const isIdle = runs.every(hasDoneNothing);
    if (waitsFor !== undefined && (kind === 'due' || (kind === 'planned' && isIdle)))
      return finding('still-waiting', { waitsFor, trial });
    const why = isIdle && isExpectedToMove(run, records) ? finalDecisionIfIdle(run)?.why : undefined;
    return why === undefined ? [] : finding('nothing-moved', { why, trial });
  });
  return findings.length === 0 ? undefined : { kind: 'standstill', findings };
}

/** Whether the rebalancer neither copied data nor redirected reads to another replica. */
function hasDoneNothing({ figures, decisions, moveTime }: RunRecord): boolean {
  const hasRedirected = decisions.entries.some(({ by, subject }) => by === 'rebalance' && subject.startsWith('reads'));
  return figures['bytesMoved']?.value === 0 && moveTime === undefined && !hasRedirected;
}

function isExpectedToMove(run: RunRecord, records: readonly RunRecord[]): boolean {
  const { variant, ledger, durability, seed } = run;
  const chosen = variant.settings['cluster.rebalancer'];
  // The rebalancer's reason does not explain a repair that is missing.
  if (chosen === 'none' || durability.spans.some(({ endMs }) => endMs === null)) return false;
  // The note on variants that ran alike gives the reason already.
  const isOnlyIdle = records.every(
    (other) => other === run || other.seed !== seed || other.figures['bytesMoved']?.value !== 0,
  );
  return ledger.leastBytes !== null || (chosen !== undefined && isOnlyIdle);
}
