import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { familyOf } from './contestants.ts';

const root = mkdtempSync(join(tmpdir(), 'evenkeel-family-'));
afterAll(() => rmSync(root, { recursive: true }));

it.each([
  ['placement', '(nodes) => ({ first: nodes[0].id, replicas() {} })'],
  ['rebalancer', '() => ({ plan: () => [] })'],
  ['balancer', '({ random }) => ({ start: random.next(), pick() {} })'],
])('recognises the file of a %s', async (family, create) => {
  const file = `./${family}.mjs`;
  writeFileSync(join(root, file), `export default { name: 'mine', create: ${create} };`);
  expect(await familyOf(root, [file, file])).toBe(family);
  expect(await familyOf(root, ['power-of-two', file])).toBe(family);
});
