import { dirname, join } from 'node:path';

/** A top-level statement of a declaration file. */
interface Statement {
  readonly text: string;
  /** What it declares, imports or exports. `*` passes on all names of another file. */
  readonly name: string;
  readonly origin?: { readonly path: string; readonly name: string };
}

const ALL = '*';

/** As tsc writes it: comments, a line that begins with a word, and all lines up to the next such beginning. */
const COMMENTS = /(?:\/\*(?:(?!\*\/)[\s\S])*\*\/\n)*/.source;
const STATEMENT = new RegExp(`^${COMMENTS}([a-z].*)\n(?:(?!${COMMENTS}[a-z]).*\n)*`, 'gm');
const LIST = /^((?:import|export)(?: type)?) \{(.*)\}( from ['"](.*)['"])?;$/;
const WHOLE = /^(?:import|export)(?: type)? (?:\* as )?([\w$*]+) from ['"](.*)['"];$/;
const DECLARATION = /^(?:export |declare |abstract |default )*(?:const|let|function|class|interface|type) ([\w$]+)/;
const INLINE_IMPORT = /import\(['"](.*?)['"]\)(?:\.([\w$]+))?/g;
/** Any word but the name of a field or parameter. One too many only keeps a type too many. */
const REFERENCE = /[\w$]+(?![\w$]|\??:)/g;

/**
 * The declaration files that the entries lead to, by path, each cut down to the statements that are referred to.
 *
 * @throws Error at a form of statement that it does not know.
 */
export function reachableTypes(entries: readonly string[], read: (file: string) => string): Map<string, string> {
  const files = new Map<string, readonly Statement[]>();
  const kept = new Set<Statement>();

  function need(file: string, name: string): void {
    const statements = files.get(file) ?? statementsOf(read(file), file);
    files.set(file, statements);
    const follow = (path: string, wanted: string) => {
      if (path.startsWith('.')) need(join(dirname(file), path.replace(/\.ts$/, '.d.ts')), wanted);
    };
    for (const statement of statements) {
      if (kept.has(statement) || !(name === ALL || [name, ALL].includes(statement.name))) continue;
      kept.add(statement);
      if (statement.origin !== undefined) follow(statement.origin.path, statement.origin.name);
      else {
        const code = statement.text.replace(/\/\*\*.*?\*\//gs, '');
        for (const [, path = '', wanted = ALL] of code.matchAll(INLINE_IMPORT)) follow(path, wanted);
        for (const word of new Set(code.match(REFERENCE))) need(file, word);
      }
    }
  }

  for (const entry of entries) need(entry, ALL);
  // Without the last line, a file would also export its private declarations.
  const textOf = (all: readonly Statement[]) =>
    `${all.flatMap((each) => (kept.has(each) ? each.text : [])).join('')}export {};\n`;
  return new Map([...files].map(([file, all]) => [file, textOf(all)]));
}

function statementsOf(source: string, file: string): readonly Statement[] {
  return [...source.matchAll(STATEMENT)].flatMap(([text, line = '']): readonly Statement[] => {
    const [, verb, list, from = '', path] = LIST.exec(line) ?? [];
    if (list !== undefined)
      return [...list.matchAll(/(?:type )?([\w$]+)(?: as ([\w$]+))?/g)].map(([item, there = '', name = there]) => ({
        text: `${verb} { ${item} }${from};\n`,
        name,
        ...(path === undefined ? {} : { origin: { path, name: there === 'default' ? ALL : there } }),
      }));
    const [, name, whole] = WHOLE.exec(line) ?? DECLARATION.exec(line) ?? [];
    if (name === undefined) throw new Error(`${file}: unknown form of statement: ${line}`);
    return [{ text, name, ...(whole === undefined ? {} : { origin: { path: whole, name: ALL } }) }];
  });
}
