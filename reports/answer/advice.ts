import { quoteForShell } from '../../sim/base/shell.ts';

/** Options that a message advises are data, so that programs can apply them, and a test does. */

/** Encloses the arguments of a piece of advice until it is shown. It is a Unicode noncharacter. */
const MARK = '\ufdd2';
const MARKED = /\ufdd2(\[".*?"\])\ufdd2/gs;

/** Marks command-line arguments that work when they are added to the command that prompted the message. */
export function advise(...args: readonly string[]): string {
  return MARK + JSON.stringify(args) + MARK;
}

/** The same for arguments of `--set`. */
export function adviseSet(...assignments: readonly string[]): string {
  return advise(...assignments.flatMap((assignment) => ['--set', assignment]));
}

/** The arguments of each piece of advice in a message. */
export function adviceIn(message: string): string[][] {
  return Array.from(message.matchAll(MARKED), ([, args = '[]']): string[] => JSON.parse(args));
}

/** The arguments of a piece of advice, ready to paste into a shell. */
export function spellAdvice(args: readonly string[]): string {
  return args.map(quoteForShell).join(' ');
}

/** A message with its advice ready to paste into a shell. `mark` sets each piece off. */
export function withAdviceSpelt(message: string, mark: (options: string) => string = String): string {
  return message.replace(MARKED, (marked) => mark(spellAdvice(adviceIn(marked).flat())));
}
