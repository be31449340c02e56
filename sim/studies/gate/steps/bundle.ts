/** The comment with which esbuild begins each source file of a bundle. */
const FILE_COMMENT = /^\/\/ (\S+\.\w+)$/gm;
/** esbuild declares all that a source file keeps at its top with `var`, classes included. */
const VARIABLE = /^var ([\w$]+)/gm;
const LET = /\blet ([\w$]+)/g;

/** Tells from which source file a part of a bundle comes. */
export class BundleSourceMap {
  readonly url: string;
  /** The file of each variable at the top level. */
  readonly variables: ReadonlyMap<string, string>;
  readonly #files: readonly { readonly offset: number; readonly path: string }[];
  readonly #changing: ReadonlySet<string>;
  readonly #text: string;
  readonly #filesByCode = new Map<string, string>();

  constructor(url: string, text: string) {
    this.url = url;
    this.#files = [...text.matchAll(FILE_COMMENT)].map(({ index, 1: path = '' }) => ({ offset: index, path }));
    this.#text = text;
    this.#changing = new Set([...text.matchAll(LET)].map(({ index, 1: name }) => `${name} ${this.fileAt(index)}`));
    this.variables = new Map([...text.matchAll(VARIABLE)].map(({ index, 1: name = '' }) => [name, this.fileAt(index)]));
  }

  /** Empty for esbuild's own helpers. */
  fileAt(offset: number): string {
    return this.#files.findLast((file) => file.offset <= offset)?.path ?? '';
  }

  /** Whether a function of a file declares a variable of that name with `let`. */
  mayChange(variable: string, file: string): boolean {
    return this.#changing.has(`${variable} ${file}`);
  }

  /** The file in which the text of a function or class stands first; empty outside the bundle. */
  fileOf(code: string): string {
    return this.#filesByCode.getOrInsertComputed(code, () => this.fileAt(this.#text.indexOf(code)));
  }
}
