import type { CauseFinding, EntryEffect, MeasuredHarm, Replays } from '../../../../sim/record/schema.ts';
import { defineFindings, type Finding, nameTrial, type Trial } from '../../../answer/findings.ts';
import { formatNumber, formatSome, formatValue } from '../../../answer/format.ts';
import type { Scorecard } from '../../statistics/scorecard.ts';
import { isPhase, nameEntry } from './entry-words.ts';
import { countHarmed, describeHarmedRequests } from './harm-findings.ts';
import { causesOf } from './measured.ts';

/** A combination needs an entry if the harm falls by this share without it. */
const MIN_NEEDED_SHARE = 0.9;

/** What replays showed about one figure. Its proof counts requests, since the figure itself is given as a mean. */
interface Replayed extends CauseFinding, Pick<Replays, 'entries'> {
  readonly trial: Trial;
}

const finding = defineFindings({
  caused: {
    label: 'cause',
    word: ({ cause, ...facts }: Replayed & { cause: EntryEffect }) => [
      `${nameEntries(cause.entries, facts)}: without it${describeDependents(cause, facts)}, ${describeProof(cause.without, facts)}`,
      nameTrial(facts.trial),
    ],
  },
  together: {
    label: 'cause',
    word: ({ needed, ...facts }: Replayed & { needed: readonly EntryEffect[] }) => {
      const most = Math.max(...needed.map(({ without }) => without?.harmed ?? 0));
      const names = nameEntries(
        needed.flatMap(({ entries }) => entries),
        facts,
      );
      const proof = `${most > 0 ? 'at most ' : ''}${countHarmed(most, facts)}`;
      return [
        `${names} together: without ${needed.length === 2 ? 'either' : 'any one'}, ${proof}`,
        nameTrial(facts.trial),
      ];
    },
  },
  'each-alone': {
    label: 'cause',
    word: (facts: Replayed) => {
      const causes = causesOf(facts);
      const alone = `${nameEntries(causes, facts)} ${causes.length === 1 ? 'does' : 'each do'} harm alone`;
      return [`${alone}: ${withoutAny(facts)}, ${describeProof(facts.withoutAll, facts)}`, nameTrial(facts.trial)];
    },
  },
  spread: {
    label: 'cause',
    word: (facts: Replayed) => [
      `no single ${entryNoun(facts)}, but all together: without any, ${describeProof(facts.withoutAll, facts)}`,
      nameTrial(facts.trial),
    ],
  },
  load: {
    label: 'cause',
    word: (facts: Replayed) => {
      const { harmed = 0, requestsPerS = 0 } = facts.withoutAll ?? {};
      const proof = `${countHarmed(harmed, facts)} at ${formatNumber(requestsPerS)} requests/s`;
      return [
        `no ${entryNoun(facts)}: even ${facts.entries.length > 1 ? 'without any' : withoutAny(facts)}, ${proof}`,
        nameTrial(facts.trial),
      ];
    },
  },
  'too-few': {
    label: 'cause',
    word: (facts: Replayed) => [
      `the ${describeHarmedRequests(facts)} are too few to show a cause: ${facts.real.harmed} as it ran, ` +
        `and ${facts.withoutAll?.harmed} ${withoutAny(facts)}`,
      nameTrial(facts.trial),
    ],
  },
  unproven: {
    label: 'cause',
    word: (facts: Replayed) =>
      `the cause of the ${describeHarmedRequests(facts)} is not known, because a replay failed`,
  },
});

/** What the replays showed about a figure, the largest cause first. Empty if there was no entry to mute. */
export function findingsOfReplays(measured: CauseFinding, { entries }: Replays, trial: Trial): Finding[] {
  if (entries.length === 0) return [];
  const facts = { ...measured, entries, trial };
  const { verdict } = measured;
  const causes = measured.effects.filter(({ role }) => role === 'cause');
  if (verdict === 'caused' || (verdict === 'each-alone' && entries.length === 1))
    return causes.map((cause) => finding('caused', { ...facts, cause }));
  if (verdict !== 'together') return [finding(verdict, facts)];
  return [
    finding(verdict, { ...facts, needed: causes.filter((cause) => shareOf(cause, measured) >= MIN_NEEDED_SHARE) }),
  ];
}

/** `the addition of data-7, and so without the drain of data-7`: all that one replay left out. */
export function nameMuted({ entries, dependents }: EntryEffect, replays: Replays): string {
  const names = nameEntries(entries, replays);
  return dependents.length === 0 ? names : `${names}, and so without ${nameEntries(dependents, replays)}`;
}

/** A figure's label and the format of its values. */
export function figureTerms({ figure, limitMs }: CauseFinding, { rows }: Scorecard) {
  const label = rows.find((row) => row.figure === figure)?.label ?? figure;
  const format = (harm: MeasuredHarm | null | undefined) =>
    formatValue(harm?.value ?? null, limitMs === null ? 'fraction' : 'ms');
  return { label, format };
}

function describeProof(replay: MeasuredHarm | null | undefined, facts: Replayed): string {
  const harmed = replay?.harmed ?? 0;
  return countHarmed(harmed, facts) + (harmed > 0 ? `, not ${formatNumber(facts.real.harmed, 9)}` : '');
}

function nameEntries(paths: readonly string[], script: Pick<Replays, 'entries'>): string {
  const names = paths.map((path) => nameEntry(path, script));
  return formatSome(names, 4);
}

function entryNoun({ entries }: Replayed): string {
  return entries.some(isPhase) ? 'fault or phase of traffic' : 'fault';
}

function withoutAny(facts: Replayed): string {
  const [only, ...others] = facts.entries;
  return `without ${only === undefined || others.length > 0 ? `any ${entryNoun(facts)}` : nameEntry(only.path, facts)}`;
}

function describeDependents({ dependents }: EntryEffect, facts: Replayed): string {
  if (dependents.length === 0) return '';
  return ` (and ${nameEntries(dependents, facts)}, which ${dependents.length === 1 ? 'depends' : 'depend'} on it)`;
}

function shareOf({ without }: EntryEffect, { real }: CauseFinding): number {
  return 1 - (without?.harmed ?? real.harmed) / real.harmed;
}
