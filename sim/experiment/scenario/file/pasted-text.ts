import { type Document, visit } from 'yaml';

/** Finds what an editor, a web page or a chat leaves in a scenario, and what the YAML parser does not name. */

interface Leftover {
  /** The offset in the text. */
  readonly at: number;
  readonly message: string;
}

const NO_BREAK_SPACE = {
  pattern: /(?<=^ *|[:,{[-] *)[\u00a0\u2007\u202f]/m,
  message: 'found a no-break space, as text from a web page has; accepted: ordinary spaces',
};

const FENCE = {
  pattern: /^(?:```|~~~)/m,
  message: 'found a Markdown fence; accepted: only the lines between the two fences',
};

/** All of these are valid in other places, so they count only with a syntax error, or in the name of a field. */
export function findLeftover(text: string, document: Document): Leftover | undefined {
  const found = document.errors.slice(0, 1).flatMap(({ code, pos: [at] }): Leftover[] => {
    if (code === 'TAB_AS_INDENT') return [{ at, message: 'found a tab in the indentation; accepted: spaces' }];
    const start = text.slice(0, at).lastIndexOf('\n') + 1;
    const [line = ''] = text.slice(start).split('\n', 1);
    return [...findIn(text, 0, FENCE), ...findIn(line, start, NO_BREAK_SPACE)];
  });
  visit(document, {
    Scalar(role, { type, range }) {
      if (role === 'value' || typeof role === 'number' || type !== 'PLAIN' || !range) return;
      found.push(...findIn(text.slice(range[0], range[1]), range[0], NO_BREAK_SPACE));
    },
  });
  return found.toSorted((a, b) => a.at - b.at)[0];
}

function findIn(text: string, start: number, { pattern, message }: typeof NO_BREAK_SPACE): Leftover[] {
  const at = text.search(pattern);
  return at < 0 ? [] : [{ at: start + at, message }];
}
