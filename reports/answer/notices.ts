import {
  distinctNotices,
  type Notice,
  type NoticeFacts,
  type NoticeKind,
  SEVERITIES,
  textNotices,
} from '../../sim/notices/notice.ts';
import type { OrdinaryRunFacts } from '../../sim/notices/record.ts';
import type { RunRecord, SweepAxis } from '../../sim/record/schema.ts';
import { adviceIn, spellAdvice, withAdviceSpelt } from './advice.ts';
import { capitalised } from './format.ts';
import { commandsOfLine, lineAsSentence } from './lines.ts';
import { ALGORITHM_MESSAGES } from './messages/algorithm.ts';
import { BACKENDS_MESSAGES } from './messages/backends.ts';
import { CACHE_MESSAGES } from './messages/cache.ts';
import { CAPACITY_MESSAGES } from './messages/capacity.ts';
import { CLUSTER_STUDY_MESSAGES } from './messages/cluster.ts';
import { COMPARISON_MESSAGES } from './messages/comparison.ts';
import { DUEL_MESSAGES } from './messages/duel.ts';
import { IMPORT_MESSAGES } from './messages/import.ts';
import { INPUT_MESSAGES } from './messages/input.ts';
import type { Messages, NoticeSentences } from './messages/messages.ts';
import { RECORD_MESSAGES } from './messages/record.ts';
import { RETIRED_MESSAGES } from './messages/retired.ts';
import { SCENARIO_MESSAGES } from './messages/scenario.ts';
import { SETTING_MESSAGES } from './messages/settings.ts';
import { STORE_MESSAGES } from './messages/store.ts';

export { explainNotPlayed } from './messages/omissions.ts';

/** The messages of notices about what was assumed or dropped when the user's input files were read. */
const ALL_INPUT_MESSAGES = {
  ...INPUT_MESSAGES,
  text: ({ text }: { readonly text: string }) => text,
  ...IMPORT_MESSAGES,
};

/**
 * The messages of all kinds of notice. Among notices of equal severity, the order of the kinds here is their ranking.
 */
const MESSAGES: Messages<NoticeFacts> = {
  ...ALL_INPUT_MESSAGES,
  ...BACKENDS_MESSAGES,
  ...CLUSTER_STUDY_MESSAGES,
  ...STORE_MESSAGES,
  ...CACHE_MESSAGES,
  ...SETTING_MESSAGES,
  ...SCENARIO_MESSAGES,
  ...RECORD_MESSAGES,
  ...COMPARISON_MESSAGES,
  ...CAPACITY_MESSAGES,
  ...DUEL_MESSAGES,
  ...ALGORITHM_MESSAGES,
  ...RETIRED_MESSAGES,
};

const KINDS: readonly string[] = Object.keys(MESSAGES);
/** Retired and unknown kinds come after these, in the order in which they were stored. */
const RANKED = KINDS.filter((kind) => !Object.hasOwn(RETIRED_MESSAGES, kind));

/** A notice as `--json` gives it. */
export type FormattedNotice = Notice & {
  readonly text: string;
  /** The arguments of each piece of advice in the text. */
  readonly advice?: readonly (readonly string[])[];
};

/** The sentences of a notice, without full stops. `mark` sets each piece of advice off. */
export function noticeSentences(notice: Notice, mark?: (options: string) => string): NoticeSentences {
  const [first, ...others] = messageOf(notice);
  const spell = (words: string) => withAdviceSpelt(words, mark);
  return [spell(first), ...others.map((each) => (typeof each === 'string' ? spell(each) : each))];
}

/** The parts of a notice's text that are to be copied: its advice, and any commands in its lines. */
export function commandsOfNotice(notice: Notice): string[] {
  const lines = messageOf(notice).filter((each) => typeof each !== 'string');
  return [...adviceOf(notice).map(spellAdvice), ...lines.flatMap(commandsOfLine)];
}

/** The arguments of each piece of advice that a notice gives. */
export function adviceOf(notice: Notice): string[][] {
  return messageOf(notice).flatMap((each) => (typeof each === 'string' ? adviceIn(each) : []));
}

function messageOf<Kind extends NoticeKind>({ kind, facts, text }: Notice<Kind>): NoticeSentences {
  // A result from an earlier or a later release may have a kind of notice that this release does not know.
  if (!KINDS.includes(kind)) return [text ?? `${kind}: ${JSON.stringify(facts)}`];
  const words: string | NoticeSentences = MESSAGES[kind](facts);
  return typeof words === 'string' ? [words] : words;
}

/**
 * A notice's text, without a final full stop. The text may begin in lower case, so that it can follow a setting's path.
 */
export function formatNotice(notice: Notice): string {
  return noticeSentences(notice)
    .map((words) => (typeof words === 'string' ? words : lineAsSentence(words)))
    .join('. ');
}

/** Removes duplicate notices, adds each notice's text, and sorts the most important first. */
export function formatAndRankNotices(notices: readonly Notice[]): FormattedNotice[] {
  const severityOf = ({ severity }: Notice) => SEVERITIES.indexOf(severity);
  const rankOf = ({ kind }: Notice) => (RANKED.includes(kind) ? RANKED.indexOf(kind) : RANKED.length);
  return distinctNotices(notices)
    .sort((a, b) => severityOf(a) - severityOf(b) || rankOf(a) - rankOf(b))
    .map((notice) => {
      const advice = adviceOf(notice);
      return { ...notice, text: asNote(notice), ...(advice.length > 0 && { advice }) };
    });
}

/** A note begins with a capital, unless it begins with an identifier or with one of its facts, such as a name. */
function asNote(notice: Notice): string {
  const text = formatNotice(notice);
  const beginsWith = (fact: unknown): boolean =>
    typeof fact === 'string'
      ? fact !== '' && text.startsWith(fact) && !/\p{L}/u.test(text.charAt(fact.length))
      : typeof fact === 'object' && fact !== null && Object.values(fact).some(beginsWith);
  return /^[a-z]+,? /.test(text) && !beginsWith(notice.facts) ? capitalised(text) : text;
}

export function isInputNotice({ kind }: Notice): boolean {
  return Object.hasOwn(ALL_INPUT_MESSAGES, kind);
}

type NotedRun = Partial<Pick<RunRecord, 'notes' | 'notices' | 'command'>> & {
  readonly variant?: Pick<RunRecord['variant'], 'name' | 'settings'>;
};

function scopedNotices(run: NotedRun, all: readonly NotedRun[], sweep?: SweepAxis): Notice[] {
  return (run.notices ?? []).map((each) =>
    each.kind === 'not-played' && each.facts.set
      ? { ...each, facts: { ...each.facts, ...scopeOf(each.facts.set, run, all, sweep) } }
      : each,
  );
}

/** A variant's own settings, a sweep and `--rate` would overrule advised settings. These then go into the variant. */
export function scopeOf(
  set: readonly string[],
  { variant, command = '' }: NotedRun,
  all: readonly NotedRun[],
  sweep?: SweepAxis,
): OrdinaryRunFacts {
  const varied = all.flatMap((run) => Object.keys(run.variant?.settings ?? {}));
  const rates = command.match(/\btraffic\S*\.rate(?==)/g) ?? [];
  const isOverruled = set.some((each) => [...varied, ...rates].some((path) => overlapsAssignment(path, each)));
  if (variant === undefined || !isOverruled) return { set };
  const line = sweep?.lines.find(({ variants }) => variants.includes(variant.name));
  if (sweep === undefined || line === undefined) return { set, variant: variant.name };
  const swept = `${sweep.path}=${sweep.values[line.variants.indexOf(variant.name)]}`;
  const isReplaced = set.some((each) => each.startsWith(`${sweep.path}=`));
  return { set: isReplaced ? set : [swept, ...set], variant: line.name, endsSweep: true };
}

function overlapsAssignment(path: string, assignment: string): boolean {
  const [assigned = ''] = assignment.split('=');
  return `${path}.`.startsWith(`${assigned}.`) || assigned.startsWith(`${path}.`);
}

/** The notices of these runs, including the plain-text notes that earlier releases stored instead. */
export function noticesOfRuns(records: readonly NotedRun[], sweep?: SweepAxis): FormattedNotice[] {
  const all = records.flatMap((record) => [
    ...scopedNotices(record, records, sweep),
    ...textNotices(record.notes, 'detail'),
  ]);
  // A comparison reports copies that are together once, with the names of the variants.
  const own = all.filter(({ kind }) => kind !== 'copies-together');
  // The amounts of an omission differ a little from seed to seed, and one note is enough.
  const same = Map.groupBy(own, (each) => (each.kind === 'not-played' ? each.facts.what : each));
  return formatAndRankNotices([...same.values()].flatMap((group) => group.slice(0, 1)));
}

/** What a long run left out that could turn a figure, and how to find out; undefined if nothing. */
export function omissionNoticeOf(figure: string, record: RunRecord): Notice | undefined {
  const omitted = record.figures[figure]?.notPlayed;
  return scopedNotices(record, [record]).find((each) => each.kind === 'not-played' && each.facts.what === omitted);
}
