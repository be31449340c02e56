import { defineFindings, type Finding } from '../../answer/findings.ts';
import { countWithNoun, formatSeeds } from '../../answer/format.ts';
import { markVariantList } from '../../answer/lines.ts';
import type { VariantFailure } from '../decision/failures.ts';
import type { Scorecard } from '../statistics/scorecard.ts';
import type { TopicFindings } from './topic.ts';

interface Interruption {
  readonly finished: number;
  readonly planned: number;
  readonly seeds: readonly number[];
}

/** Why a comparison's figures cannot be taken as they are. */
export type ValidityAlarm =
  | { readonly kind: 'violated'; readonly checks: readonly string[] }
  | ({ readonly kind: 'interrupted' } & Interruption)
  | { readonly kind: 'broken'; readonly variants: readonly string[] }
  | { readonly kind: 'assumption'; readonly topic: string };

const finding = defineFindings({
  violated: { label: 'alarm', format: (checks: number) => `the store violated ${countWithNoun(checks, 'check')}` },
  'idle-fault': {
    label: 'alarm',
    format: (_: null) => 'a fault of your scenario touched nothing, so it was not tested',
  },
  interrupted: {
    label: 'alarm',
    format: ({ finished, planned }: Interruption) =>
      `interrupted after ${finished} of ${planned} trials: no final answer`,
  },
  'few-seeds': { label: 'doubt', format: ({ seeds }: Interruption) => `the means cover only ${formatSeeds(seeds)}` },
  broken: {
    label: 'alarm',
    format: (variants: readonly string[]) =>
      `${markVariantList(variants, 'and', 50)} failed in custom code, and cannot be compared`,
  },
  failure: { label: 'alarm', format: ({ sentence }: VariantFailure) => sentence },
});

/** Finds the gravest problem that makes a comparison's figures unreliable, and the headline that reports it. */
export function findValidityAlarm(
  scorecard: Scorecard,
  topics: readonly TopicFindings[],
): { alarm: ValidityAlarm | null; verdict?: Finding } {
  const { interrupted, seeds, broken } = scorecard;
  const checks = [
    ...new Set(scorecard.checks.flatMap(({ id, violatedSeeds }) => (violatedSeeds.length > 0 ? id : []))),
  ];
  if (checks.length > 0) {
    // `faults-fired` checks the scenario's faults, so its violation is not a bug in the store.
    const { length } = checks.filter((id) => id !== 'faults-fired');
    const verdict = length === 0 ? finding('idle-fault', null) : finding('violated', length);
    return { alarm: { kind: 'violated', checks }, verdict };
  }
  if (interrupted !== null) {
    const alarm = { kind: 'interrupted', ...interrupted, seeds } as const;
    return { alarm, verdict: finding('interrupted', alarm) };
  }
  const variants = broken.map(({ variant }) => variant);
  if (variants.length > 0) return { alarm: { kind: 'broken', variants }, verdict: finding('broken', variants) };
  const topic = topics.find(({ role }) => role === 'alarm');
  return topic?.verdict
    ? { alarm: { kind: 'assumption', topic: topic.kind }, verdict: topic.verdict }
    : { alarm: null };
}

/** The alarm lines of an answer. Missed objectives get none, since the result line and the table show them. */
export function alarmFindings(alarm: ValidityAlarm | null, failures: readonly VariantFailure[]): Finding[] {
  return [
    ...failures.flatMap((failure) => (failure.kind === 'missed' ? [] : finding('failure', failure))),
    ...(alarm?.kind === 'interrupted' ? [finding('few-seeds', alarm)] : []),
  ];
}
