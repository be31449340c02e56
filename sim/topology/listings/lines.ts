import { atLine } from '../../input/input-error.ts';

/** Calls `read` with each line, trimmed, and adds the line's number to its errors. */
export function eachLine(text: string, read: (line: string) => void): void {
  for (const [at, line] of text.split(/\r\n|\n|\r/).entries()) atLine(at + 1, () => read(line.trim()));
}
