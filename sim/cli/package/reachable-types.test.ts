import { expect, it } from 'vitest';
import { reachableTypes } from './reachable-types.ts';

const USED = '/** Not Unused. */\nexport interface Used {\n    Unused?: Inner;\n}\ntype Inner = Used[];\n';
const UNUSED = '/** Goes with its type. */\nexport type Unused = 1;\n';
const END = 'export {};\n';

function cut(index: string, other = USED + UNUSED) {
  return Object.fromEntries(reachableTypes(['index.d.ts'], (file) => (file === 'index.d.ts' ? `${index}\n` : other)));
}

it.each([
  "export type { Used } from './other.ts';",
  "import { type Used as Mine } from './other.ts';\nexport declare function f(...all: [...Mine]): void;",
  'export declare const one: import("./other.ts").Used;',
])('keeps a type with its comment and its parts, and no other, for: %s', (index) => {
  expect(cut(index)).toEqual({ 'index.d.ts': `${index}\n${END}`, 'other.d.ts': USED + END });
});

it.each(["export type * from './other.ts';", "import * as all from './other.ts';\nexport { all };"])(
  'keeps the whole file for: %s',
  (index) => expect(cut(index)['other.d.ts']).toBe(USED + UNUSED + END),
);

it('keeps every overload, and leaves out the imports and files that nothing needs', () => {
  const overloads = 'export declare function f(): A;\nexport declare function f(one: 1): A;\n';
  const other = `import { A, B } from 'zod';\nimport { C } from './third.ts';\n${overloads}export type D = B | C;\n`;
  expect(cut("export { f } from './other.ts';", other)).toEqual({
    'index.d.ts': `export { f } from './other.ts';\n${END}`,
    'other.d.ts': `import { A } from 'zod';\n${overloads}${END}`,
  });
});

it('keeps a union whose members have comments', () => {
  const union = 'export type Used = \n/** One. */\n{\n    one: 1;\n}\n/** Two. */\n | 2;\n';
  expect(cut("export { Used } from './other.ts';", union + UNUSED)['other.d.ts']).toBe(union + END);
});

it('refuses a statement that it would lose', () => {
  expect(() => cut('declare global {\n}')).toThrow('index.d.ts: unknown form of statement: declare global {');
});
