import type { CauseFinding, CauseReplays, MeasuredHarm, OmissionEffect } from '../../../../sim/record/schema.ts';
import { defineFindings, type Finding, nameTrial, type TrialLabel } from '../../../answer/findings.ts';
import { formatValue, formatWhen, labelAsSubject } from '../../../answer/format.ts';
import type { ScorecardRow } from '../../statistics/scorecard.ts';
import { nameCauses, nameFaultsAndPhases } from './cause-findings.ts';

/** A long run counts no requests, so the evidence is the figure itself. */
interface Replayed extends CauseFinding, Pick<CauseReplays, 'entries'>, Pick<ScorecardRow, 'label' | 'unit'> {
  readonly trial: TrialLabel;
}

const finding = defineFindings({
  'long-run-cause': {
    label: 'cause',
    format: ({ causes, ...facts }: Replayed & { causes: readonly OmissionEffect[] }) => {
      const [first] = causes;
      const names = nameCauses(causes, facts);
      const values = causes.flatMap(({ without }) => without?.value ?? []);
      const range = [...new Set([Math.min(...values), Math.max(...values)].map((value) => format({ value }, facts)))];
      const hidden = first?.alsoMuted ? `, once ${nameFaultsAndPhases(first.alsoMuted, facts)} is left out` : '';
      const omitted = causes.length > 1 ? ' together: without any one' : `${hidden}: without it`;
      const proof = first?.isAlone
        ? `: with it alone, ${subjectOf(facts)} is ${format(first.with, facts)}`
        : `${omitted}, ${subjectOf(facts)} is ${values.length > 0 ? range.join(' to ') : 'within your limit'} ` +
          `instead of ${format(first?.with, facts)}`;
      return [names + proof, nameTrial(facts.trial)];
    },
  },
  'long-run-no-cause': {
    label: 'cause',
    format: (facts: Replayed) => {
      const { verdict, withoutAll, real } = facts;
      if (withoutAll === undefined) return `the cause of ${subjectOf(facts)} is not known, because a replay failed`;
      const calm = `without any, ${subjectOf(facts)} is ${format(withoutAll, facts)}`;
      const sentence =
        verdict === 'load'
          ? `no fault or phase of traffic: even ${calm}`
          : `no single fault or phase of traffic: ${calm} instead of ${format(real, facts)}`;
      return [sentence, nameTrial(facts.trial)];
    },
  },
});

/** What the replays of a long run show about a figure, the largest cause first. Empty if nothing could be omitted. */
export function findingsOfLongReplays(facts: Replayed): Finding[] {
  if (facts.effects.length === 0) return [];
  const causes = facts.effects.filter(({ role }) => role === 'cause');
  if (causes.length === 0) return [finding('long-run-no-cause', facts)];
  const together = causes.filter((cause) => facts.verdict === 'together' && !cause.alsoMuted && !cause.without?.excess);
  const groups = [together, ...causes.filter((cause) => !together.includes(cause)).map((cause) => [cause])];
  return groups.flatMap((group) => (group.length > 0 ? finding('long-run-cause', { ...facts, causes: group }) : []));
}

function subjectOf({ label, unit, atMs }: Replayed): string {
  return `${labelAsSubject(label, unit)}${atMs === undefined ? '' : ` ${formatWhen('run', atMs)}`}`;
}

function format(harm: Pick<MeasuredHarm, 'value'> | null | undefined, { unit }: Replayed): string {
  return formatValue(harm?.value ?? null, unit);
}
