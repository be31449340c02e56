import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { shell } from '../../testdata/command-line.ts';

it.each([
  [1_000_000, /found 1000000 keys, too many for Node's heap limit/],
  [130_000, /variant chance, seed 1: out of memory at Node's heap limit/],
])('says what to change if %i keys do not fit into the heap', async (keys, message) => {
  const out = mkdtempSync(join(tmpdir(), 'evenkeel-heap-'));
  onTestFinished(() => rmSync(out, { recursive: true }));
  const { code, stderr } = await shell(
    `NODE_OPTIONS=--max-old-space-size=100 node sim/cli/start.mjs run sim/testdata/two-variants.ts --variants chance --set traffic.keys.count=${keys} --no-cache --out '${out}'`,
  );
  expect(stderr).toMatch(message);
  expect([code, readdirSync(out)]).toEqual([2, []]);
});
