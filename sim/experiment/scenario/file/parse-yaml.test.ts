import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { folderForTest } from '../../../testdata/folders.ts';
import { ScenarioDocument } from './scenario-text.ts';

const ACCEPTED = 'accepted: at most 2000000 characters, and 300 more for each node under cluster.data.overrides';
const parse = (text: string) => new ScenarioDocument(text, 'a.yaml').raw;
const withLength = (start: string, length: number) => `${start}\n#`.padEnd(length, 'x');

it('reads a text up to the limit, and no longer one', () => {
  expect(parse(withLength('seeds: 1', 2_000_000))).toEqual({ seeds: 1 });
  expect(() => parse(withLength('seeds: 1', 2_000_001))).toThrow(`a.yaml: found 2000001 characters; ${ACCEPTED}`);
});

it.each([
  'cluster:\n  data:\n    overrides:\n      data-1: { name: a }\n      data-2: { name: b }',
  '{"cluster":{"data":{"overrides":{"data-1":{"name":"a"},"data-2":{"name":"b"}}}}}',
])('has room for each listed node in %j', (nodes) => {
  expect(parse(withLength(nodes, 2_000_600))).toHaveProperty('cluster.data.overrides.data-2.name', 'b');
  expect(() => parse(withLength(nodes, 2_001_000))).toThrow(ACCEPTED);
});

it('has no more room for the entries of another group', () => {
  const others = 'cluster:\n  settings:\n    gateway:\n      a: 1\n      b: 2';
  expect(() => parse(withLength(others, 2_000_200))).toThrow(ACCEPTED);
});

it('stops unpacking a file that cannot fit', async () => {
  const file = join(folderForTest(), 'a.yaml');
  await writeFile(file, gzipSync(Buffer.alloc(35_000_000, '#'), { level: 1 }));
  await expect(ScenarioDocument.read(file, 'a.yaml')).rejects.toThrow(`a.yaml: is larger than 32 MiB; ${ACCEPTED}`);
});

it('refuses an overlong list', () => {
  expect(() => parse(`faults: [${'1,'.repeat(100_001)}]`)).toThrow('a.yaml:1:9: found more than 100000 entries');
});

it('refuses a second document', () => {
  expect(() => parse('seeds: 1\n---\nseeds: 2')).toThrow('a.yaml:2:1: found a second document; accepted: one');
});
