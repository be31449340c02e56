import { expect, it } from 'vitest';
import { SentenceTable } from './sentence-table.ts';

const TEXT = 'a sentence of some length';

/** The value of a function's body before and after its sentences went into a table. */
function evaluate(body: string) {
  const table = new SentenceTable();
  const code = `function f(){${body}}`;
  const rewritten = table.extractFrom(code, './table.mjs').replace('import $$$ from"./table.mjs";', '');
  const run = (text: string) => new Function('$$$', `${text};return f()`)(table.sentences);
  return { before: run(code), after: run(rewritten), sentences: table.sentences, rewritten };
}

it.each([
  ['a string after a keyword', `return"${TEXT}"`],
  ['a case', `switch("${TEXT}"){case"${TEXT}":return 1}`],
  ['a string with escapes', `return"\\u00d7 ${TEXT}\\n\\"\\\\"`],
  ['code after wide characters', `return["😀×","${TEXT}"]`],
  ['nested templates', `return\`${TEXT}\\\`\\n\${\`\${1}${TEXT}$\`}${TEXT}\``],
])('takes the sentences out of %s, which keeps its value', (_, body) => {
  const { before, after, rewritten } = evaluate(body);
  expect(after).toEqual(before);
  expect(rewritten).not.toContain(TEXT);
});

it.each([
  ['keys', `const{"${TEXT}":a}={"${TEXT}":1};return a`],
  ['members of a class', `return Object.keys(new class{"${TEXT}"=1;"${TEXT}!"(){}})`],
  ['a tagged template', `return String.raw\`${TEXT}\\n\``],
  ['names', 'return"a-name-of-some-length"'],
])('leaves %s in place', (_, body) => {
  const { before, after, sentences } = evaluate(body);
  expect(after).toEqual(before);
  expect(sentences).toEqual([]);
});
