import { type Node, parseSync, Visitor } from 'oxc-parser';

/** The name of the table within a module. The minifier's names are shorter. */
const TABLE = '$$$';

/** Shorter texts save less than their reference costs. Texts without a space are names, which hot paths compare. */
const isSentence = (text: string) => text.length >= 16 && text.includes(' ');

/**
 * Collects the sentences of a built program, so that a package can ship them compressed. No minifier shortens them.
 */
export class SentenceTable {
  readonly #indexes = new Map<string, number>();

  get sentences(): readonly string[] {
    return [...this.#indexes.keys()];
  }

  /** Rewrites a module so that it takes its sentences from the default export of `tableModule`. */
  extractFrom(code: string, tableModule: string): string {
    const edits: { readonly start: number; readonly end: number; readonly text: string }[] = [];
    // The grammar allows no expression in these places, and a tag reads its template's own text.
    const fixed = new Set<Node>();
    const keepKey = ({ key }: { readonly key: Node }) => void fixed.add(key);
    new Visitor({
      Identifier: ({ name }) => {
        if (name === TABLE) throw new Error(`the module already uses the name ${TABLE}`);
      },
      Property: keepKey,
      PropertyDefinition: keepKey,
      MethodDefinition: keepKey,
      TaggedTemplateExpression: ({ quasi }) => void fixed.add(quasi),
      Literal: (node) => {
        if (typeof node.value !== 'string' || !isSentence(node.value) || fixed.has(node)) return;
        const gap = /\w/.test(code.charAt(node.start - 1)) ? ' ' : '';
        edits.push({ start: node.start, end: node.end, text: gap + this.#referenceTo(node.value) });
      },
      TemplateLiteral: (node) => {
        if (fixed.has(node)) return;
        for (const { start, end, value } of node.quasis)
          if (value.cooked !== null && isSentence(value.cooked))
            edits.push({ start, end, text: `\${${this.#referenceTo(value.cooked)}}` });
      },
    }).visit(parseSync('module.mjs', code).program);
    if (edits.length === 0) return code;
    edits.sort((a, b) => a.start - b.start);
    const pieces = edits.map(({ start, text }, i) => code.slice(edits[i - 1]?.end, start) + text);
    return `import ${TABLE} from${JSON.stringify(tableModule)};${pieces.join('')}${code.slice(edits.at(-1)?.end)}`;
  }

  #referenceTo(sentence: string): string {
    const index = this.#indexes.get(sentence) ?? this.#indexes.size;
    this.#indexes.set(sentence, index);
    return `${TABLE}[${index}]`;
  }
}
