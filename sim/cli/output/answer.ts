import { styleText } from 'node:util';
import type { FormattedAnswer } from '../../../reports/answer/answer.ts';
import { countWithNoun } from '../../../reports/answer/format.ts';
import { commandsOfNotice } from '../../../reports/answer/notices.ts';
import { bullet, labelledLine, wrapText } from '../../../reports/export/terminal.ts';

/** The table and the further lines that the terminal prints with an answer. */
export interface AnswerDetails {
  /** The table of a run's events. */
  readonly events?: string;
  readonly table: string;
  /** Lines that are never shortened: evidence of violated checks, replies to operator queries, commands to copy. */
  readonly always?: readonly string[];
  /** Lines that only `--verbose` prints. */
  readonly more?: readonly string[];
  /** The last lines, such as the report's path. */
  readonly paths?: readonly string[];
}

/**
 * Formats an answer for the terminal: the headline, its lines, the table, at most three notes, and the report's path.
 */
export function answerText(answer: FormattedAnswer, evidence: AnswerDetails, verbose = false): string {
  const { events, table, always = [], more = [], paths = [] } = evidence;
  const notes = verbose ? [...answer.notes, ...answer.details] : answer.notes;
  const hidden = verbose ? 0 : answer.moreNotes;
  const lines = [
    styleText('bold', wrapText(answer.headline)),
    ...answer.lines.map(labelledLine),
    events,
    table,
    ...always,
    ...notes.map((note) => bullet(note.text, commandsOfNotice(note))),
    hidden > 0 ? styleText('dim', `- ${countWithNoun(hidden, 'more note')}: --verbose`) : '',
    ...(verbose ? more : []),
    ...paths,
  ];
  return `${lines.filter(Boolean).join('\n')}\n`;
}
