import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Scalar,
  visit,
  type YAMLMap,
} from 'yaml';
import { FieldError, messageOf, UserError } from '../../../base/errors.ts';
import { firstToken } from '../../../base/names.ts';
import { InputError } from '../../../input/input-error.ts';
import { readText } from '../../../input/read-text.ts';
import { describeInvalidBytes } from '../../../input/text.ts';
import { resolveYamlAliases } from './aliases.ts';
import { checkNesting } from './limits.ts';
import {
  ACCEPTED_LENGTH,
  MAX_FILE_BYTES,
  MAX_SYNTAX_ERRORS,
  parseWithinLimits,
  repeatedKeyErrors,
} from './parse-yaml.ts';
import { findLeftover } from './pasted-text.ts';
import { controlCharacterIssue } from './printable.ts';

/** A YAML or JSON scenario, with the source position of each value. */
export class ScenarioDocument {
  readonly raw: unknown;
  readonly #document: Document;
  readonly #aliases: ReadonlyMap<Alias, Node>;
  readonly #lines = new LineCounter();

  /** @throws UserError if it is unreadable, no text, or malformed. */
  static async read(path: string, file: string): Promise<ScenarioDocument> {
    const text = await readText(path, MAX_FILE_BYTES, ACCEPTED_LENGTH).catch((error: unknown) => {
      throw error instanceof InputError ? new UserError(`${file}: ${error.message}`) : error;
    });
    return new ScenarioDocument(text, file);
  }

  /** Parses YAML or JSON. @throws UserError with line and column on a syntax error. */
  constructor(text: string, file: string) {
    this.#document = parseWithinLimits(text, file, this.#lines);
    const leftover = findLeftover(text, this.#document);
    if (leftover !== undefined) throw new UserError(`${file}${this.placeAt(leftover.at)}: ${leftover.message}`);
    const { errors } = this.#document;
    visit(this.#document, {
      Scalar: (_, scalar) => this.#refuseInvalidBytes(scalar, file),
      Map: (_, map) => {
        this.#refuseCommaInNumber(map, text, file);
        for (const error of repeatedKeyErrors(map)) errors.push(error);
      },
    });
    if (errors.length > 0) {
      const first = errors.toSorted((a, b) => a.pos[0] - b.pos[0]).slice(0, MAX_SYNTAX_ERRORS);
      throw new UserError(first.map(({ message, pos: [at] }) => `${file}${this.placeAt(at)}: ${message}`).join('\n'));
    }
    // `$schema` is only for editors.
    if (isMap(this.#document.contents)) this.#document.delete('$schema');
    this.#aliases = resolveYamlAliases(this.#document.contents, ({ range }, problem) => {
      throw new UserError(`${file}${this.placeAt(range?.[0] ?? 0)}: ${problem}`);
    });
    // The YAML library would search the whole document for each alias.
    for (const [alias, target] of this.#aliases) alias.resolve = () => (isAlias(target) ? undefined : target);
    try {
      this.raw = this.#document.toJS({ maxAliasCount: -1 });
    } catch (error) {
      throw new UserError(`${file}: ${messageOf(error)}`);
    }
    // The depth is checked again, because YAML aliases can nest deeper than the text does.
    checkNesting(file, this.raw);
    const issue = controlCharacterIssue(this.raw);
    if (issue !== undefined) throw new FieldError([issue], { file, position: this.positionOf(issue.path, issue.key) });
  }

  /** The keys of a top-level field, in the order in which the file has them. */
  keysOf(field: string): readonly string[] {
    const node = this.#resolved(this.#document.get(field));
    return isMap(node) ? node.items.map(({ key }) => String(key)) : [];
  }

  /** The line and column, such as `:12:5`, of the value at a path, or of this key if the value has it. */
  positionOf(path: string, key = ''): string {
    const { node, at: groupAt } = this.#follow(path);
    const at = (isMap(node) ? stepInto(node, key)?.at : undefined) ?? groupAt;
    return at === undefined ? '' : this.placeAt(at);
  }

  /** The offset in the text of the value at a path, or of the nearest group around it. */
  offsetOf(path: readonly string[]): number | undefined {
    return this.#follow(path.join('.')).at;
  }

  /** Formats an offset in the text as line and column, such as `:12:5`. */
  placeAt(offset: number): string {
    const { line, col } = this.#lines.linePos(offset);
    return `:${line}:${col}`;
  }

  #follow(path: string): { node: unknown; at: number | undefined } {
    let node = this.#resolved(this.#document.contents);
    let at: number | undefined;
    let rest = path;
    for (let step = stepInto(node, rest); step !== undefined; step = stepInto(node, rest)) {
      node = this.#resolved(step.value);
      at = step.at;
      rest = rest.slice(step.name.length + 1);
    }
    return { node, at };
  }

  /** Comments may be in any encoding, but keys and values must be UTF-8. */
  #refuseInvalidBytes({ value, range }: Scalar, file: string): void {
    if (typeof value === 'string' && !value.isWellFormed())
      throw new UserError(`${file}${this.placeAt(range?.[0] ?? 0)}: ${describeInvalidBytes(value)}`);
  }

  /** Rejects a number with commas: within braces, YAML reads `count: 25,000` as the value 25 and a further key. */
  #refuseCommaInNumber({ flow, items }: YAMLMap, text: string, file: string): void {
    for (const [i, { value }] of items.entries()) {
      if (!flow || !isScalar(value) || !value.range || items[i + 1]?.value !== null) continue;
      const [at] = value.range;
      const [found] = /^\d+(,\d[\w.]*)+/.exec(text.slice(at)) ?? [];
      if (found !== undefined)
        throw new UserError(
          `${file}${this.placeAt(at)}: found ${found}; accepted: a number without commas, such as 25000 or 0.5`,
        );
    }
  }

  #resolved(node: unknown): unknown {
    return isAlias(node) ? this.#aliases.get(node) : node;
  }
}

/** Follows the first step of a path. Keys may contain dots. */
function stepInto(node: unknown, path: string): { name: string; value: unknown; at: number | undefined } | undefined {
  if (isSeq<Node>(node)) {
    const name = firstToken(path, '.', []);
    const value = /^\d+$/.test(name) ? node.items[Number(name)] : undefined;
    return value && { name, value, at: value.range?.[0] };
  }
  if (!isMap(node) || path === '') return undefined;
  const names = node.items.map(({ key }) => (isScalar(key) ? String(key.value) : ''));
  const name = firstToken(path, '.', names);
  const { key, value } = node.items[names.indexOf(name)] ?? {};
  return isScalar(key) ? { name, value, at: key.range?.[0] } : undefined;
}
