import type { Notice } from '../../sim/notices/notice.ts';
import { firstThatFits } from './headline.ts';
import { noticeSentences, rankNotices, type WordedNotice } from './notices.ts';

export const MAX_NOTES = 3;

/** What a command has found. No sentence ends with a full stop. */
export interface Findings {
  /** The answer in the terms of the question, with its figure. At most 100 characters: see `firstThatFits`. */
  readonly headline: string;
  /** One or two sentences: the time, the node and the cause, or the remedy and its price. */
  readonly why: readonly string[];
  /** Every doubt, in any order. */
  readonly notices: readonly Notice[];
}

/** The one shape of an answer, in the terminal and on a page. The table stands between `why` and `notes`. */
export interface ShapedAnswer {
  readonly headline: string;
  readonly why: readonly string[];
  /** Whether a notice has taken the place of headline and why. */
  readonly isVoid: boolean;
  /** At most {@link MAX_NOTES}, each of which may change the decision. */
  readonly notes: readonly WordedNotice[];
  /** How many more would be notes if there were room. */
  readonly moreNotes: number;
  /** The other notices, for the page and `--verbose`. */
  readonly details: readonly WordedNotice[];
  /** All of them, the most important first, for `--json`. */
  readonly notices: readonly WordedNotice[];
}

/** @param isTold - Whether the reader has seen a notice already, which then makes no note. */
export function shapeAnswer(findings: Findings, isTold: (notice: WordedNotice) => boolean = () => false): ShapedAnswer {
  const notices = rankNotices(findings.notices);
  const voiding = notices.find(({ severity }) => severity === 'voids');
  const { headline, why } = voiding === undefined ? findings : noticeAsAnswer(voiding);
  // A notice may serve as the reason, too.
  const others = notices.filter((notice) => notice !== voiding && !why.includes(notice.text));
  const pressing = others.filter((notice) => notice.severity !== 'detail' && !isTold(notice));
  const notes = pressing.slice(0, MAX_NOTES);
  const details = others.filter((notice) => !notes.includes(notice));
  return {
    headline,
    why,
    isVoid: voiding !== undefined,
    notes,
    moreNotes: pressing.length - notes.length,
    details,
    notices,
  };
}

function noticeAsAnswer(notice: Notice): Pick<Findings, 'headline' | 'why'> {
  const sentences = noticeSentences(notice);
  const headline = firstThatFits(...sentences.slice(0, 1), 'No answer');
  return { headline, why: sentences.filter((_, i) => i > 0 || headline !== sentences[0]) };
}

/** Sentences as running text, each with its full stop. */
export function asProse(sentences: readonly string[]): string {
  return sentences.map((sentence) => (/[.?!]$/.test(sentence) ? sentence : `${sentence}.`)).join(' ');
}
