import type { Notice } from '../../sim/notices/notice.ts';
import { MAX_HEADLINE_LENGTH } from './headline.ts';
import { inOrderOfLabels, type Line, line, lineAsSentence, markCommand } from './lines.ts';
import { type FormattedNotice, formatAndRankNotices, noticeSentences } from './notices.ts';

export const MAX_NOTES = 3;

/** A command's answer, before its notices are ranked and divided into notes and details. */
interface Draft {
  /** The verdict, in at most 100 characters and without a full stop. */
  readonly headline: string;
  readonly lines: readonly Line[];
  /** All notices, in any order. */
  readonly notices: readonly Notice[];
}

/** The common shape of all answers, in the terminal and on a page. The table stands between `lines` and `notes`. */
export interface FormattedAnswer {
  readonly headline: string;
  readonly lines: readonly Line[];
  /** The text of each line. */
  readonly why: readonly string[];
  /** Whether a notice voids the answer, and so has replaced `headline` and `lines`. */
  readonly isVoid: boolean;
  /** The notices shown below the table: at most {@link MAX_NOTES}, each of which may change the decision. */
  readonly notes: readonly FormattedNotice[];
  /** The number of further notices that may change the decision, but did not fit among the notes. */
  readonly moreNotes: number;
  /** The notices that are not notes, for the page and `--verbose`. */
  readonly details: readonly FormattedNotice[];
  /** All notices, the most important first, for `--json`. */
  readonly notices: readonly FormattedNotice[];
}

/**
 * Ranks a command's notices, and divides them into notes and details.
 *
 * @param wasShown - Whether the reader has already seen a notice, so that it need not be repeated as a note.
 */
export function assembleAnswer(
  draft: Draft,
  wasShown: (notice: FormattedNotice) => boolean = () => false,
): FormattedAnswer {
  const notices = formatAndRankNotices(draft.notices);
  const voiding = notices.find(({ severity }) => severity === 'voids');
  const { headline, lines: unordered } = voiding === undefined ? draft : noticeAsAnswer(voiding);
  const lines = inOrderOfLabels(unordered);
  const others = notices.filter((notice) => notice !== voiding);
  const pressing = others.filter((notice) => notice.severity !== 'detail' && !wasShown(notice));
  const notes = pressing.slice(0, MAX_NOTES);
  const details = others.filter((notice) => !notes.includes(notice));
  return {
    headline,
    lines,
    why: lines.map(({ text }) => text),
    isVoid: voiding !== undefined,
    notes,
    moreNotes: pressing.length - notes.length,
    details,
    notices,
  };
}

function noticeAsAnswer(notice: Notice): Omit<Draft, 'notices'> {
  const [headline] = noticeSentences(notice);
  const [marked, ...rest] = noticeSentences(notice, markCommand);
  const lines = rest.map((words) => (typeof words === 'string' ? line('remedy', words) : words));
  if (headline.length <= MAX_HEADLINE_LENGTH) return { headline, lines };
  return { headline: 'No answer', lines: [line('alarm', marked), ...lines] };
}

/** The headline and its lines as one text, for the key `sentence` of `--json`. */
export function answerAsText({ headline, lines }: FormattedAnswer): string {
  return [headline, ...lines.map(lineAsSentence)].join('. ');
}

/** Sentences as running text, each with its full stop. */
export function sentencesAsParagraph(sentences: readonly string[]): string {
  return sentences.map((sentence) => (/[.?!]$/.test(sentence) ? sentence : `${sentence}.`)).join(' ');
}
