import {
  type CauseFinding,
  type CauseReplays,
  harmBeyondObjective,
  type MeasuredHarm,
  type MidRunLoadEffect,
  type OmissionEffect,
  requestScopeOf,
  suspectsAmong,
} from '../../../../sim/record/schema.ts';
import { defineFindings, type Finding, type FindingText, type TrialLabel } from '../../../answer/findings.ts';
import {
  countWithNoun,
  formatList,
  formatNumber,
  formatPercent,
  formatShortList,
  formatValue,
  formatWhen,
  labelAsSubject,
} from '../../../answer/format.ts';
import type { Scorecard } from '../../statistics/scorecard.ts';
import { trialLabelOf } from '../topic.ts';
import { isTrafficPhase, nameFaultOrPhase } from './entry-names.ts';
import { formatHarmedCount, harmedRequestsLabel } from './harm-findings.ts';
import { isOfMoves, isOfValues, wasReplayedAlone } from './measured.ts';

/** A fault or phase is a necessary part of a combined cause if omitting it lowers the harm by this share. */
const MIN_NEEDED_SHARE = 0.9;
const ORDINALS = ['the first', 'the second', 'the third', 'the fourth'];

/** The replays' result for one figure. */
interface Replayed extends CauseFinding, Pick<CauseReplays, 'entries'> {
  readonly trial: TrialLabel;
  readonly evidence: Evidence;
}

/** How a line gives the harm of a replay. */
interface Evidence {
  /** What is explained: `the slow reads`. */
  readonly subject: string;
  /** The harm as a clause, and as a bare number. */
  state(harm: Replay): string;
  amount(harm: Replay): string;
  /** The harm of a replay, against that of the run. */
  against(harm: Replay, real: MeasuredHarm): string;
}

type Replay = MeasuredHarm | null | undefined;

/** Harmed requests are counted where they can be, since the answer gives the figure only as a mean. */
function evidenceOf(measured: CauseFinding, scorecard: Scorecard): Evidence {
  if (isOfValues(measured)) {
    const { label, unit, format } = figureLabelAndFormat(measured, scorecard);
    const subject = labelAsSubject(label, unit);
    const amount = (harm: Replay) => (harm?.value == null ? 'within your limit' : format(harm));
    const state = (harm: Replay) => `${subject} is ${amount(harm)}`;
    const against = (harm: Replay, real: MeasuredHarm) =>
      `${state(harm)} instead of ${format(real)}${whenOf(measured)}` +
      (harm?.excess ? ', but still misses your objective' : '');
    return { subject, state, amount, against };
  }
  const state = (harm: Replay) => formatHarmedCount(harm?.harmed ?? 0, measured);
  return {
    subject: `the ${harmedRequestsLabel(measured)}`,
    state,
    amount: (harm) => formatNumber(harm?.harmed ?? 0, 9),
    against(harm, real) {
      if (!harm?.harmed) return state(harm);
      // Give a percentage, because this seed's original count would clash with the mean that the answer prints.
      const proof = `${state(harm)}, ${formatPercent(Math.min(0.99, 1 - harm.harmed / real.harmed))} fewer`;
      // Say so if the objective is met: a median can be within its limit despite hundreds of slow requests.
      return harmBeyondObjective(harm) === 0 ? `${proof}, and the objective is met` : proof;
    },
  };
}

const finding = defineFindings({
  caused: {
    label: 'cause',
    format: ({ cause, ...facts }: Replayed & { cause: OmissionEffect }) => {
      const { entries, alsoMuted, without } = cause;
      const hidden =
        alsoMuted === undefined
          ? ''
          : `, once ${nameFaultsAndPhases(alsoMuted, facts)} ${alsoMuted.length > 1 ? 'are' : 'is'} left out`;
      const omitted = `${entries.length > 1 ? 'them' : 'it'}${describeDependents(cause, facts)}`;
      const proof = facts.evidence.against(without, (alsoMuted && cause.with) ?? facts.real);
      return withOtherMiss(`${nameCauses([cause], facts)}${hidden}: without ${omitted}, ${proof}`, facts);
    },
  },
  'harms-others': {
    label: 'cause',
    format: ({ load, ...facts }: Replayed & { load: MidRunLoadEffect }) => [
      `${nameFaultOrPhase(load.entry, facts)}: it also harms the other loads, which have ` +
        `${countWithNoun(load.with, `${describeOutcome(facts)} request`)} ` +
        `with it and ${formatNumber(load.without, 9)} without`,
      facts.trial,
    ],
  },
  'harms-itself': {
    label: 'cause',
    format: ({ load, ...facts }: Replayed & { load: MidRunLoadEffect }) => [
      `${nameFaultOrPhase(load.entry, facts)} by itself: with no fault or phase of traffic, ` +
        `it has ${countWithNoun(load.with, `${describeOutcome(facts)} request`)}`,
      facts.trial,
    ],
  },
  together: {
    label: 'cause',
    format: ({ needed, ...facts }: Replayed & { needed: readonly OmissionEffect[] }) => {
      const { state, amount } = facts.evidence;
      const left = needed.map(({ without }) => state(without));
      const proof = describeEach(left, (which, harm) => `without ${which}, ${harm}`);
      const real = `; with ${needed.length > 2 ? 'all' : 'both'}, it is ${amount(facts.real)}${whenOf(facts)}`;
      return withOtherMiss(`${nameCauses(needed, facts)} together: ${proof}${isOfValues(facts) ? real : ''}`, facts);
    },
  },
  'each-alone': {
    label: 'cause',
    format: ({ alone, ...facts }: Replayed & { alone: readonly OmissionEffect[] }) => {
      const { state, amount } = facts.evidence;
      const harms = alone.map((each) => `${state(each.with)}${whenOf(facts)}, and ${amount(each.without)} without it`);
      const proof = describeEach(harms, (which, harm) => `with ${which} alone, ${harm}`);
      return withOtherMiss(`${nameCauses(alone, facts)}: ${proof}`, facts);
    },
  },
  spread: {
    label: 'cause',
    format: (facts: Replayed) => [
      `no single ${entryNoun(facts)}, but all together: without any, ` +
        facts.evidence.against(facts.withoutAll, facts.real),
      facts.trial,
    ],
  },
  load: {
    label: 'cause',
    format: (facts: Replayed) => {
      // Nothing is left out if all events come after the moment that is explained.
      const { withoutAll, real, evidence } = facts;
      const rate = withoutAll?.requestsPerS ? ` at ${formatNumber(withoutAll.requestsPerS)} requests/s` : '';
      const proof = evidence.state(withoutAll ?? real) + (whenOf(facts) || rate);
      return [
        `no ${entryNoun(facts)}: even ${facts.entries.length > 1 ? 'without any' : withoutAny(facts)}, ${proof}`,
        facts.trial,
      ];
    },
  },
  'too-few': {
    label: 'cause',
    format: (facts: Replayed) => {
      const { subject, amount } = facts.evidence;
      const lack = isOfValues(facts) ? 'changes too little' : 'are too few';
      const proof = `${amount(facts.real)} as it ran, and ${amount(facts.withoutAll)} ${withoutAny(facts)}`;
      return [`${subject} ${lack} to show a cause: ${proof}`, facts.trial];
    },
  },
  unproven: {
    label: 'cause',
    format: (facts: Replayed) => `the cause of ${facts.evidence.subject} is not known, because a replay failed`,
  },
});

/** The replays' findings on a figure, the largest cause first. Empty if there was no fault or phase to omit. */
export function findingsOfReplays(measured: CauseFinding, replays: CauseReplays, scorecard: Scorecard): Finding[] {
  const entries = suspectsAmong(replays.entries, measured.lateLoads);
  if (entries.length === 0) return [];
  const trial = trialLabelOf(scorecard, replays.variant, replays.seed);
  const facts = { ...measured, entries, trial, evidence: evidenceOf(measured, scorecard) };
  const { verdict } = measured;
  const causes = measured.effects.filter(({ role }) => role === 'cause');
  if (verdict !== 'caused' && verdict !== 'together' && verdict !== 'each-alone')
    // If no fault has held the moves up, the line on the moves names what limits them.
    return isOfMoves(measured.figure) ? [] : [finding(verdict, facts)];
  const alone = causes.filter((cause) => wasReplayedAlone(cause, measured) && entries.length > 1);
  const needed = causes.filter((cause) => verdict === 'together' && isNeeded(cause, measured));
  return causes.flatMap((cause) => {
    if (alone.includes(cause)) return cause === alone[0] ? finding('each-alone', { ...facts, alone }) : [];
    if (needed.length > 1 && needed.includes(cause))
      return cause === needed[0] ? finding('together', { ...facts, needed }) : [];
    const load = measured.lateLoads?.find(({ entry }) => entry === cause.entries.join());
    // Omitting a load trivially removes the harm to that load's own figure, so other evidence is needed.
    if (load !== undefined && load.role !== 'suffers' && requestScopeOf(measured.figure).load !== '')
      return finding(load.role, { ...facts, load });
    return finding('caused', { ...facts, cause });
  });
}

/** Names all that one replay omitted: `the addition of data-7, and so without the drain of data-7`. */
export function nameOmittedFaultsAndPhases(
  { entries, dependents, alsoMuted = [] }: OmissionEffect,
  replays: CauseReplays,
): string {
  const names = nameFaultsAndPhases([...entries, ...alsoMuted], replays);
  return dependents.length === 0 ? names : `${names}, and so without ${nameFaultsAndPhases(dependents, replays)}`;
}

/** A figure's label and the format of its values. */
export function figureLabelAndFormat({ figure, limitMs }: CauseFinding, { rows }: Scorecard) {
  const { label = figure, unit = limitMs === null ? 'fraction' : 'ms' } =
    rows.find((row) => row.figure === figure) ?? {};
  const format = (harm: MeasuredHarm | null | undefined) => formatValue(harm?.value ?? null, unit);
  return { label, unit, format };
}

function describeOutcome({ limitMs }: Replayed): string {
  return limitMs === null ? 'failed' : 'slow or failed';
}

function whenOf({ atMs }: CauseFinding): string {
  return atMs === undefined ? '' : ` ${formatWhen('run', atMs)}`;
}

function withOtherMiss(clause: string, { alsoAtMs, trial }: Replayed): FindingText {
  const other = alsoAtMs === undefined ? '' : `; the event ${formatWhen('run', alsoAtMs)} misses the objective too`;
  return [clause + other, trial];
}

/** Names causes. Each is one fault or phase, or a group of consecutive ones that too few replays were left to split. */
function nameCauses(causes: readonly OmissionEffect[], script: Pick<CauseReplays, 'entries'>): string {
  const names = causes.map(({ entries: [first = '', ...more] }) =>
    more.length === 0 ? nameFaultOrPhase(first, script) : `the group of ${first} to ${more.at(-1)}`,
  );
  return formatList(names);
}

/**
 * Gives the result of each cause's own replay, in the order of {@link nameCauses}. Causes share a clause only if their
 * results read the same, since one value for all would overstate what some of them do.
 */
function describeEach(results: readonly string[], clause: (which: string, result: string) => string): string {
  const [first = ''] = results;
  if (new Set(results).size === 1) return clause(['it', 'either'][results.length - 1] ?? 'any one', first);
  return results.map((result, i) => clause(ORDINALS[i] ?? `number ${i + 1}`, result)).join('; ');
}

export function nameFaultsAndPhases(paths: readonly string[], script: Pick<CauseReplays, 'entries'>): string {
  const names = paths.map((path) => nameFaultOrPhase(path, script));
  return formatShortList(names, 4);
}

function entryNoun({ entries }: Replayed): string {
  return entries.some(isTrafficPhase) ? 'fault or phase of traffic' : 'fault';
}

function withoutAny(facts: Replayed): string {
  const [only, ...others] = facts.entries;
  const omitted =
    only === undefined || others.length > 0 ? `any ${entryNoun(facts)}` : nameFaultOrPhase(only.path, facts);
  return `without ${omitted}`;
}

function describeDependents({ dependents }: OmissionEffect, facts: Replayed): string {
  if (dependents.length === 0) return '';
  return (
    ` (and ${nameFaultsAndPhases(dependents, facts)}, ` +
    `which ${dependents.length === 1 ? 'depends' : 'depend'} on it)`
  );
}

/** A cause without which a figure's value still misses its objective gets its own sentence, which says so. */
function isNeeded({ without, alsoMuted }: OmissionEffect, { real }: CauseFinding): boolean {
  const share = 1 - harmBeyondObjective(without ?? real) / harmBeyondObjective(real);
  return !alsoMuted && !without?.excess && share >= MIN_NEEDED_SHARE;
}
