import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { GATE_SCRIPT, scriptsOf } from '../cli/commands/init/init-scripts.ts';
import { HOME } from '../installation.ts';

/** Reads the manual's pages for the tests of its links and examples. CONTRIBUTING.md describes the conventions. */

/** The Markdown files below a folder, as paths from evenkeel's root. */
export function pagesIn(folder: string): readonly string[] {
  return readdirSync(join(HOME, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name}`)
    .filter((path) => path.endsWith('.md') && !path.startsWith('reports/out/'))
    .sort();
}

export const readPage = (page: string) => readFileSync(join(HOME, page), 'utf8');

/** A block of code that the page tells its reader to write to a file. */
export interface SavedFile {
  readonly path: string;
  readonly text: string;
  readonly isAppended: boolean;
}

/** A block of shell commands that the test runs. */
export interface Example {
  readonly commands: string;
  /** The block of output below the commands, if the page has one. */
  readonly output: string | undefined;
  /** The files that the reader has saved by now, in order. */
  readonly files: readonly SavedFile[];
  /** The packages that the reader has installed by now, as `name@version`. */
  readonly packages: readonly string[];
}

const BLOCK = /^ *```(\w*)\n(.*?)^ *```$/gms;
const SAVED = /(?:[Ss]ave\s+(?:this|it)\s+(as)|end\s+of)\s+`([^`]+)`:$/;
const NOT_RUN = /<!-- not run: \S.* -->$/s;

/** The page's blocks of code, each with the prose between the previous block and itself. */
function blocksOf(page: string) {
  let end = 0;
  return [...page.matchAll(BLOCK)].map(({ 0: whole, 1: language, 2: text = '', index }) => {
    const prose = page.slice(end, index).trim();
    end = index + whole.length;
    return { language, text, prose };
  });
}

/** The examples that are run, and the blocks that look like output although no command that is run backs them. */
export function examplesOf(page: string): { readonly examples: Example[]; readonly unbacked: string[] } {
  const examples: Example[] = [];
  const unbacked: string[] = [];
  const files: SavedFile[] = [];
  const packages: string[] = [];
  const blocks = blocksOf(page);
  for (const [index, { language, text, prose }] of blocks.entries()) {
    const [, replaces, path] = SAVED.exec(prose) ?? [];
    const [, installed] = /^npm install (\S+@\d\S*)\n$/.exec(text) ?? [];
    const next = blocks[index + 1];
    const output = next?.language === 'text' && next.prose === '' ? next.text : undefined;
    if (path !== undefined) files.push({ path, text, isAppended: replaces === undefined });
    else if (installed !== undefined) packages.push(installed);
    else if (NOT_RUN.test(prose)) continue;
    else if (language === 'sh' && (output !== undefined || prose.endsWith('<!-- run -->')))
      examples.push({ commands: text, output, files: [...files], packages: [...packages] });
    else if (language === '' || (language === 'text' && (prose !== '' || blocks[index - 1]?.language !== 'sh')))
      unbacked.push(text);
  }
  return { examples, unbacked };
}

/** A table of the keys of `--json`. */
export interface KeyTable {
  /** The heading of its section, and the title of its column of keys. */
  readonly title: string;
  readonly keys: readonly string[];
}

/**
 * Finds the columns whose title names `--json`, and those called "key" or "field" in a section that has named it. A
 * row's `{ a, b }` gives the keys inside its key.
 */
export function keyTablesOf(page: string): readonly KeyTable[] {
  const sections = page.replace(BLOCK, '').split(/^(?=#+ )/m);
  return sections.flatMap((section) =>
    [...section.matchAll(/(?:^\|.*\n)+/gm)].flatMap(({ 0: table, index }) => {
      const [head = [], , ...rows] = table.split('\n').map((line) => line.split(/ *(?<!\\)\| */).slice(1, -1));
      const isAboutJson = section.slice(0, index).includes('--json');
      const column = head.findIndex(
        (name) => name.includes('--json') || (isAboutJson && /^(key|field)s?\b/.test(name)),
      );
      if (column < 0) return [];
      const keys = rows.flatMap((row) => {
        const outer = row[column]?.match(/(?<=`)[\w.[\]]+(?=`)/g) ?? [];
        const inner = /`\{ (.*?) \}`/.exec(row.join())?.[1]?.split(', ') ?? [];
        return outer.flatMap((key) => [key, ...inner.map((each) => `${key}.${each}`)]);
      });
      return { title: `${/^#+ (.*)/.exec(section)?.[1]}: ${head[column]}`.replaceAll('`', ''), keys };
    }),
  );
}

type Scripts = Readonly<Record<string, string>>;

const SCRIPTS: Scripts = JSON.parse(readPage('package.json')).scripts;
const START = 'node sim/cli/start.mjs';
const CALL = /npx --no-install evenkeel\b|npm (?:(start)|run (?:--silent )?([\w:]+))(?: --(?=\s|$))?/g;

/** The scripts that the reader's project has, if the page has them run `init`. */
export function scriptsAfterInit(page: string): Scripts {
  const scripts = /^npx --no-install evenkeel init\b/m.test(page) ? [...scriptsOf('my-cluster'), GATE_SCRIPT] : [];
  return Object.fromEntries(scripts.map(({ name, command }) => [name, `evenkeel ${command}`]));
}

/** Replaces each way to start evenkeel, by npx or by an npm script, with `program`. */
export function withProgram(commands: string, program: string, ofProject: Scripts = {}): string {
  return commands.replace(CALL, (call, start?: string, name = start) => {
    if (name === undefined) return program;
    const script = ofProject[name]?.replace(/^evenkeel/, START) ?? SCRIPTS[name];
    if (script === undefined) throw new Error(`package.json has no script for: ${call}`);
    return script.startsWith(START) ? program + script.slice(START.length) : call;
  });
}

/** The arguments of every call of evenkeel in the page's shell blocks and inline code, but for patterns of calls. */
export function callsOf(page: string): readonly (readonly string[])[] {
  const inline = [...page.replace(BLOCK, '').matchAll(/`([^`]+)`/g)].map(([, code = '']) => code.replace(/\s+/g, ' '));
  const lines = blocksOf(page)
    .filter(({ language }) => language === 'sh')
    .flatMap(({ text }) => text.replaceAll('\\\n', ' ').split('\n'));
  return [...inline, ...lines].flatMap((line) => {
    const [, rest] = /^\s*(?:\w+=\S+ )*\0(.*)/.exec(withProgram(line, '\0', scriptsAfterInit(page))) ?? [];
    const words = [...(rest?.match(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g) ?? [])];
    const end = words.findIndex((word) => /^([#>|&]|2>)/.test(word));
    const call = (end < 0 ? words : words.slice(0, end)).map((word) => word.replace(/(['"])(.*?)\1/g, '$2'));
    return call.length === 0 || call.some((word) => /^([A-Z]{3,}|…)$/.test(word)) ? [] : [call];
  });
}

const NUMBER = /\d+(?:[.,]\d+)*/g;

/** Finds a piece of output whatever its spacing, but not as part of a longer word or number. */
function find(piece: string, output: string, from: number, isAnyFigure: boolean): RegExpExecArray | null {
  const escaped = (text: string) => text.split(/\s+/).map(RegExp.escape).join('\\s+');
  const body = isAnyFigure ? piece.split(NUMBER).map(escaped).join(NUMBER.source) : escaped(piece);
  const pattern = new RegExp(`(?<![\\p{L}\\d]|\\d[.,](?=\\d))${body}(?![\\p{L}\\d]|[.,]\\d)`, 'gu');
  pattern.lastIndex = from;
  return pattern.exec(output);
}

/**
 * Compares a page's excerpt with a command's output: its lines must occur there in order, and `…` stands for what is
 * left out. Returns the excerpt with today's figures, and with a mark on each piece that the output lacks.
 */
export function renewExcerpt(excerpt: string, output: string): string {
  let position = 0;
  return excerpt.replace(/[^\s…](?:[^\n…]*[^\s…])?/g, (piece) => {
    const exact = find(piece, output, position, false);
    const found = exact ?? find(piece, output, position, true);
    if (found === null) return `${MISSING}${piece}`;
    position = found.index + found[0].length;
    return exact === null ? found[0].replace(/\s*\n\s*/g, ' ') : piece;
  });
}

export const MISSING = '[not in the output] ';
