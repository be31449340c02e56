import { expect, it } from 'vitest';
import { quotedForWindows } from '../../base/shell.ts';

it.each([
  ['scenarios\\a.yaml', 'scenarios\\a.yaml'],
  ['a,b', '"a,b"'],
  ["Ann's log", `"Ann's log"`],
  ['a={"b":"c&d"}', '"a={""b"":""c&d""}"'],
  ['C:\\my logs\\', '"C:\\my logs\\\\"'],
  ['', '""'],
])('quotes %s for Windows', (word, expected) => {
  expect(quotedForWindows(word)).toBe(expected);
});
