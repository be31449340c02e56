import { groupBy } from '../../sim/collections.ts';
import {
  distinctNotices,
  type Notice,
  type NoticeFacts,
  type NoticeKind,
  SEVERITIES,
  textNotices,
} from '../../sim/notices/notice.ts';
import type { RunRecord } from '../../sim/record/schema.ts';
import { capitalised } from './format.ts';
import { lineAsSentence } from './lines.ts';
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
};

const KINDS: readonly string[] = Object.keys(MESSAGES);

/** A notice as `--json` gives it. */
export type FormattedNotice = Notice & { readonly text: string };

/** The sentences of a notice, without full stops. */
export function noticeSentences<Kind extends NoticeKind>({ kind, facts }: Notice<Kind>): NoticeSentences {
  // A record from a later release may have a kind of notice that this release does not know.
  if (!KINDS.includes(kind)) return [`${kind}: ${JSON.stringify(facts)}`];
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
  return distinctNotices(notices)
    .sort((a, b) => severityOf(a) - severityOf(b) || KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind))
    .map((notice) => ({ ...notice, text: asNote(notice) }));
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

/** The notices of these runs, including the plain-text notes that earlier releases stored instead. */
export function noticesOfRuns(records: readonly Pick<RunRecord, 'notes' | 'notices'>[]): FormattedNotice[] {
  const all = records.flatMap(({ notes, notices = [] }) => [...notices, ...textNotices(notes, 'detail')]);
  // A comparison reports copies that are together once, with the names of the variants.
  const own = all.filter(({ kind }) => kind !== 'copies-together');
  // The amounts of an omission differ a little from seed to seed, and one note is enough.
  const same = groupBy(own, (each) => (each.kind === 'not-played' ? each.facts.what : each));
  return formatAndRankNotices([...same.values()].flatMap((group) => group.slice(0, 1)));
}
