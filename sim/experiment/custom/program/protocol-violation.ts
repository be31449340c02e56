import { stripVTControlCharacters } from 'node:util';
import { withoutControlCharacters } from '../../../base/control-characters.ts';
import { formatTimeLimit } from '../../watchdog/time-budget.ts';
import { MAX_LINE_BYTES, type PipeReadResult } from './pipe.ts';

/** How a program has broken the protocol. */
export type ProtocolViolation =
  | Exclude<PipeReadResult, { kind: 'line' }>
  | { readonly kind: 'rubbish' | 'unsteady'; readonly line: string }
  | { readonly kind: 'stray'; readonly line: string; readonly id: number }
  | { readonly kind: 'invalid'; readonly problem: string };

interface Evidence {
  /** The lines that were sent last: the call, and the notifications before it. */
  readonly sent: string;
  readonly errors: string;
  /** How the program's process ended, if it exited by itself. */
  readonly ending: string;
}

/** Describes a protocol violation in one line: what the program did, in which call, and its last error output. */
export function describeProtocolViolation(fault: ProtocolViolation, { sent, errors, ending }: Evidence): string {
  const lines = sent.trimEnd().split('\n');
  const names = lines.map((line) => /^\{"call":"(\w+)"/.exec(line)?.[1]);
  const call = names.pop();
  const notices = names.length === 0 ? '' : `, sent after ${[...new Set(names)].join(', ')}`;
  return [
    `${call}: the program ${describeViolation(fault, ending)}`,
    `The call${notices}: ${excerpt(lines.at(-1) ?? '', 200)}`,
    errors.trim() === '' ? 'It has no error output' : `Its last error output: ${excerpt(errors, 600)}`,
  ].join('. ');
}

function describeViolation(fault: ProtocolViolation, ending: string): string {
  switch (fault.kind) {
    case 'ended':
      return ending || 'was killed, or printed bytes that are not UTF-8';
    case 'late': {
      const found = fault.unfinished === '' ? 'did not answer' : `did not end the line ${quoted(fault.unfinished)}`;
      return `${found} within ${formatTimeLimit(fault.overrun)}; accepted: one line, and then a flush of the output`;
    }
    case 'too-long':
      return `printed ${quoted(fault.unfinished)}; accepted: a line of at most ${MAX_LINE_BYTES / 1e6} MB`;
    case 'rubbish':
      return `printed ${quoted(fault.line)}; accepted: one JSON object a line, and all else on standard error`;
    case 'stray':
      return `answered ${quoted(fault.line)}; accepted: one answer with "id":${fault.id}, and none to calls without id`;
    case 'invalid':
      return `gave a wrong answer: ${excerpt(fault.problem, 300)}`;
    case 'unsteady':
      return (
        `answered ${quoted(fault.line)}, but differently when it got the same calls before; ` +
        'accepted: the same answers, so use no clock, no unseeded chance, and not the order of a hash map'
      );
  }
}

function quoted(text: string): string {
  return `'${excerpt(text, 120)}'`;
}

/** Shortens error output by cutting out the middle: Go and Java print the cause of a crash first, Python last. */
function excerpt(text: string, maxChars: number): string {
  const short = text.length <= maxChars ? text : `${text.slice(0, maxChars / 2)} … ${text.slice(-maxChars / 2)}`;
  return withoutControlCharacters(stripVTControlCharacters(short.trim().toWellFormed()).replace(/\s*\n\s*/g, ' | '));
}
