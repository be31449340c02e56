import { type Notice, notice } from '../../sim/notices/notice.ts';
import type { Comparison } from '../../sim/record/schema.ts';
import { MAX_NOTES } from './answer.ts';
import { formatNotice, isInputNotice } from './notices.ts';

type Stored = Comparison['warnings'];

/** Converts warnings to the form that a comparison stores, with a `message` text for programs that read the file. */
export function toStoredWarnings(warnings: readonly { readonly path: string; readonly notice: Notice }[] = []): Stored {
  return warnings.map(({ path, notice }) => ({ path, message: formatNotice(notice), notice }));
}

/** The notice of a stored warning. Earlier releases stored only the message, which becomes a text notice. */
export function noticeOfWarning({ path, message, notice: stored }: Stored[number]): Notice {
  return stored ? { ...stored, text: message } : notice('text', 'decisive', { text: `${path}: ${message}` });
}

/**
 * The warnings to print before a run. Warnings about input files wait for the answer's notes if all of them fit there.
 * An idle cluster matters only if the variants tie, which the answer tells.
 */
export function warningsToPrintBeforeRun(warnings: Stored): Stored {
  const urgent = warnings.filter(
    (warning) => noticeOfWarning(warning).severity !== 'detail' && warning.notice?.kind !== 'idle',
  );
  const waiting = urgent.filter((warning) => isInputNotice(noticeOfWarning(warning)));
  return waiting.length > MAX_NOTES ? urgent : urgent.filter((warning) => !waiting.includes(warning));
}
