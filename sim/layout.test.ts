import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';

/** Rules of layout that the formatter does not enforce. */

const ROOT = resolve(import.meta.dirname, '..');

/** Generated code, output, and the examples below. */
const EXEMPT = /^(sim.experiment.schema.setting-hints\.ts|reports.out.|sim.layout\.test\.ts)/;

const RULES = [
  {
    rule: 'comments fit 120 columns',
    pattern: /^(?=.{121})(?: *(?:\/\/|\/\*|\* )|.*[;,{] \/\/ ).*/gmu,
    bad: [`// ${'x'.repeat(118)}`, ` * ${'x'.repeat(118)}`, `f(); // ${'x'.repeat(118)}`],
    good: [`// ${'×'.repeat(117)}`, `const url = 'http://${'x'.repeat(118)}';`],
  },
  {
    rule: 'no literal is spread into another to save lines',
    pattern: /\.\.\.(?:\{.*|\[[^[\]\n]*\](?:,|\]|$))/gm,
    bad: ['...{ a, b },', '...[a, b],', '[x, ...[a, b]]'],
    good: ['...(a && { a }),', '...[a, b].map(f),'],
  },
  {
    rule: 'each variable has a declaration of its own',
    pattern:
      /^( *)(?:export )?(?:const|let) \[[^.[\n]*\] = \[(?!\.\.\.)(?:(?!.*\]\.).*|\n(?:\1 .*\n)+\1)\](?: as const)?;$/gm,
    bad: ['const [a, b] = [x, y];', 'let [a, b = 0] = [x[0], y] as const;', 'const [a, b] = [\n  x,\n  y,\n];'],
    good: ['const [a, b] = [x, y].map(f);', 'const [a, b] = pair;', 'const [a, ...b] = [x, y];'],
  },
  {
    rule: 'nothing calls Object, which returns `any`: use propertiesOf',
    pattern: /(?<![\w$]|\w\.)Object\(.*/g,
    bad: ['Object(value).kind', '{ ...Object(value) }'],
    good: ['Object.keys(value)', 'isObject(value)', 'z.looseObject({})'],
  },
  {
    rule: 'tests get temporary folders from sim/testdata/folders.ts',
    files: /\.(test|conformance)\.ts$|testdata.(?!folders\.ts$)/,
    pattern: /\bmkdtemp\w*\(.*/g,
    bad: ['await mkdtemp(prefix)', 'fs.mkdtempSync(prefix)'],
    good: ['folderForTest()', '/^(rm|mkdtemp)(Sync)?$/'],
  },
];

const sources = ['sim', 'scenarios', 'reports']
  .flatMap((top) => readdirSync(join(ROOT, top), { recursive: true, encoding: 'utf8' }).map((name) => join(top, name)))
  .filter((file) => /\.(ts|mjs)$/.test(file) && !EXEMPT.test(file))
  .map((file) => ({ file, text: readFileSync(join(ROOT, file), 'utf8') }));

describe.each(RULES)('$rule', ({ files = /./, pattern, bad, good }) => {
  it('matches only the bad examples', () => {
    expect([...bad, ...good].filter((example) => example.match(pattern))).toEqual(bad);
  });

  it('holds in every file', () => {
    const broken = sources
      .filter(({ file }) => files.test(file))
      .flatMap(({ file, text }) => (text.match(pattern) ?? []).map((code) => `${file}: ${code}`));
    expect(broken).toEqual([]);
  });
});
