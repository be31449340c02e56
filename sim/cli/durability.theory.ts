import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { evenkeel } from '../testdata/command-line.ts';

it('the loss that the model finds is a loss in the real store, and none with one more replica', async () => {
  const out = await mkdtemp(join(tmpdir(), 'evenkeel-durability-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const { stdout } = await evenkeel(...'durability --nodes 24 --outages none --years 200 --json --out'.split(' '), out);
  const replay = ['run', JSON.parse(stdout).scenario, '--jobs', '1', '--out', out];
  expect(await evenkeel(...replay)).toMatchObject({ code: 0 });
  // Exit code 5: the expected loss did not happen.
  expect(await evenkeel(...replay, '--set', 'cluster.replication=4', '--set', 'cluster.writeQuorum=3')).toMatchObject({
    code: 5,
  });
}, 600_000);
