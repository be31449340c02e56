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
import { asSentence } from './lines.ts';
import { ALGORITHM_WORDING } from './wording/algorithm.ts';
import { BACKENDS_WORDING } from './wording/backends.ts';
import { CACHE_WORDING } from './wording/cache.ts';
import { CAPACITY_WORDING } from './wording/capacity.ts';
import { CLUSTER_WORDING } from './wording/cluster.ts';
import { COMPARISON_WORDING } from './wording/comparison.ts';
import { DUEL_WORDING } from './wording/duel.ts';
import { IMPORT_WORDING } from './wording/import.ts';
import { INPUT_WORDING } from './wording/input.ts';
import { RECORD_WORDING } from './wording/record.ts';
import { SCENARIO_WORDING } from './wording/scenario.ts';
import { SETTING_WORDING } from './wording/settings.ts';
import { STORE_WORDING } from './wording/store.ts';
import type { NoticeWords, Wording } from './wording/wording.ts';

/** The wording of notices about what was assumed or dropped when the user's input files were read. */
const ALL_INPUT_WORDING = { ...INPUT_WORDING, text: ({ text }: { readonly text: string }) => text, ...IMPORT_WORDING };

/**
 * The wording of all kinds of notice. Among notices of equal severity, the order of the kinds here is their ranking.
 */
const WORDING: Wording<NoticeFacts> = {
  ...ALL_INPUT_WORDING,
  ...BACKENDS_WORDING,
  ...CLUSTER_WORDING,
  ...STORE_WORDING,
  ...CACHE_WORDING,
  ...SETTING_WORDING,
  ...SCENARIO_WORDING,
  ...RECORD_WORDING,
  ...COMPARISON_WORDING,
  ...CAPACITY_WORDING,
  ...DUEL_WORDING,
  ...ALGORITHM_WORDING,
};

const KINDS: readonly string[] = Object.keys(WORDING);

/** A notice as `--json` gives it. */
export type WordedNotice = Notice & { readonly text: string };

/** The sentences of a notice, without full stops. */
export function noticeWords<Kind extends NoticeKind>({ kind, facts }: Notice<Kind>): NoticeWords {
  // A record from a later release may have a kind of notice that this release does not know.
  if (!KINDS.includes(kind)) return [`${kind}: ${JSON.stringify(facts)}`];
  const words: string | NoticeWords = WORDING[kind](facts);
  return typeof words === 'string' ? [words] : words;
}

/**
 * A notice's text, without a final full stop. The text may begin in lower case, so that it can follow a setting's path.
 */
export function wordNotice(notice: Notice): string {
  return noticeWords(notice)
    .map((words) => (typeof words === 'string' ? words : asSentence(words)))
    .join('. ');
}

/** Removes duplicate notices, adds each notice's text, and sorts the most important first. */
export function rankNotices(notices: readonly Notice[]): WordedNotice[] {
  const severityOf = ({ severity }: Notice) => SEVERITIES.indexOf(severity);
  return distinctNotices(notices)
    .sort((a, b) => severityOf(a) - severityOf(b) || KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind))
    .map((notice) => ({ ...notice, text: asNote(notice) }));
}

/** A note begins with a capital, unless it begins with an identifier or with one of its facts, such as a name. */
function asNote(notice: Notice): string {
  const text = wordNotice(notice);
  const beginsWith = (fact: unknown): boolean =>
    typeof fact === 'string'
      ? fact !== '' && text.startsWith(fact) && !/\p{L}/u.test(text.charAt(fact.length))
      : typeof fact === 'object' && fact !== null && Object.values(fact).some(beginsWith);
  return /^[a-z]+,? /.test(text) && !beginsWith(notice.facts) ? capitalised(text) : text;
}

export function isInputNotice({ kind }: Notice): boolean {
  return Object.hasOwn(ALL_INPUT_WORDING, kind);
}

/** The notices of these runs, including the plain-text notes that earlier releases stored instead. */
export function noticesOfRuns(records: readonly Pick<RunRecord, 'notes' | 'notices'>[]): WordedNotice[] {
  return rankNotices(records.flatMap(({ notes, notices = [] }) => [...notices, ...textNotices(notes, 'detail')]));
}
