import { type Notice, notice } from '../../sim/notices/notice.ts';
import type { Comparison } from '../../sim/record/schema.ts';
import { MAX_NOTES } from './answer.ts';
import { isInputNotice, wordNotice } from './notices.ts';

type Stored = Comparison['warnings'];

/** Warnings as a comparison stores them. Programs read their `message`. */
export function wordWarnings(warnings: readonly { readonly path: string; readonly notice: Notice }[] = []): Stored {
  return warnings.map(({ path, notice }) => ({ path, message: wordNotice(notice), notice }));
}

/** Earlier releases stored only the words. */
export function noticeOfWarning({ path, message, notice: stored }: Stored[number]): Notice {
  return stored ?? notice('text', 'decisive', { text: `${path}: ${message}` });
}

/** The warnings to give before a run. What readers assumed or dropped waits for the notes of the answer, if it fits. */
export function earlyWarnings(warnings: Stored): Stored {
  const urgent = warnings.filter((warning) => noticeOfWarning(warning).severity !== 'detail');
  const waiting = urgent.filter((warning) => isInputNotice(noticeOfWarning(warning)));
  return waiting.length > MAX_NOTES ? urgent : urgent.filter((warning) => !waiting.includes(warning));
}
