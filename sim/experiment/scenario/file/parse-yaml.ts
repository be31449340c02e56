import { Composer, CST, Document, isScalar, Lexer, type LineCounter, Parser, type YAMLMap, YAMLParseError } from 'yaml';
import { FieldError } from '../../../base/errors.ts';
import { MAX_DISKS } from '../../../topology/too-large.ts';
import { MAX_NESTING, nestingDepthError } from './limits.ts';

/** A refusal lists no more errors than this. */
export const MAX_SYNTAX_ERRORS = 20;

/** The YAML library parses this much in a few seconds. */
const MAX_CHARACTERS = 2_000_000;
/** `durability` saves a scenario that lists every disk of a cluster, in about 190 characters each. */
const CHARACTERS_PER_NODE = 300;
/** Very short items fit into few characters, yet each of them costs time. */
const MAX_ITEMS = 100_000;
const NODES_PATH = ['cluster', 'data', 'overrides'];

/** Holds the longest accepted text even as UTF-16. A larger file is not read to its end. */
export const MAX_FILE_BYTES = 2 * (MAX_CHARACTERS + CHARACTERS_PER_NODE * MAX_DISKS);
export const ACCEPTED_LENGTH =
  `at most ${MAX_CHARACTERS} characters, and ${CHARACTERS_PER_NODE} more for each node ` +
  `under ${NODES_PATH.join('.')}`;

/**
 * Parses YAML or JSON. Syntax errors are left in the document, and repeated keys to {@link repeatedKeyErrors}.
 *
 * @throws FieldError as soon as the text turns out too long or too deeply nested
 */
export function parseWithinLimits(text: string, file: string, lines: LineCounter): Document {
  const composer = new Composer({ merge: true, uniqueKeys: false });
  const [document = new Document(), second] = composer.compose(tokensOf(text, file, lines), true, text.length);
  if (second !== undefined)
    document.errors.push(errorAt(second.range[0], 'MULTIPLE_DOCS', 'found a second document; accepted: one'));
  return document;
}

/** The library's own check compares each key with all others, which takes many seconds in a large group. */
export function repeatedKeyErrors({ items }: YAMLMap): YAMLParseError[] {
  const seen = new Set<unknown>();
  const errors: YAMLParseError[] = [];
  for (const { key } of items) {
    if (!isScalar(key)) continue;
    if (seen.has(key.value)) errors.push(errorAt(key.range?.[0] ?? 0, 'DUPLICATE_KEY', 'Map keys must be unique'));
    if (errors.length === MAX_SYNTAX_ERRORS) break;
    seen.add(key.value);
  }
  return errors;
}

function errorAt(offset: number, code: YAMLParseError['code'], message: string): YAMLParseError {
  return new YAMLParseError([offset, offset + 1], code, message);
}

function* tokensOf(text: string, file: string, lines: LineCounter): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  let nodes = 0;
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme);
    // The library recurses, and would overflow the stack. The parser's stack also holds the document and a scalar.
    if (parser.stack.length > MAX_NESTING + 2) throw nestingDepthError(file);
    const open = parser.stack.at(-1);
    if (CST.isCollection(open) && open.items.length > MAX_ITEMS) {
      const { line, col } = lines.linePos(open.offset);
      const found = `more than ${MAX_ITEMS} entries in one list or group`;
      throw new FieldError([{ file, position: `:${line}:${col}`, path: '', found, accepted: `at most ${MAX_ITEMS}` }]);
    }
    if (text.length > MAX_CHARACTERS) nodes = Math.max(nodes, listedNodes(parser.stack));
    if (parser.offset > MAX_CHARACTERS + CHARACTERS_PER_NODE * Math.min(nodes, MAX_DISKS))
      throw new FieldError([{ file, path: '', found: `${text.length} characters`, accepted: ACCEPTED_LENGTH }]);
  }
  yield* parser.end();
}

/** How many nodes the parser has passed, while it is in their list; otherwise 0. */
function listedNodes(stack: readonly CST.Token[]): number {
  const itemsAt = (depth: number) => {
    const group = stack[depth + 1];
    return CST.isCollection(group) ? group.items : [];
  };
  const isInList = NODES_PATH.every((name, depth) => {
    const key = itemsAt(depth).at(-1)?.key;
    return CST.isScalar(key) && (key.source === name || key.source === `"${name}"`);
  });
  return isInList ? itemsAt(NODES_PATH.length).length : 0;
}
