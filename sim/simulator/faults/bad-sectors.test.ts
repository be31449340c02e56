import { expect, it } from 'vitest';
import { DiskScript, stage } from '../testdata/fault-stage.ts';

const FILE_BYTES = 2_048;
const SECTORS = [0, 512, 1_024, 1_536];

/** A disk with the files `a` and `b`, of which `a` gets bad sectors from 100 ms to 1,100 ms. */
function staged(sectors = 1) {
  const fault = { kind: 'bad-sectors', target: 'data-1', atMs: 100, durationMs: 1_000, sectorBytes: 512, files: 'a' };
  const { kernel, host, effects } = stage({ ...fault, sectors });
  const { disk } = host();
  const write = (file: string) => new DiskScript(host()).write(file, new Array(FILE_BYTES).fill(7));
  const run = (ms: number) => kernel.run(kernel.nowMs + ms);
  const fails = (file: string, offset: number, lengthBytes = 512) => {
    const results: boolean[] = [];
    disk.read(file, offset, lengthBytes, lengthBytes, { onDisk: (_, { ok }) => results.push(ok) }, 0);
    run(20);
    return results[0] === false;
  };
  write('a');
  write('b');
  run(110);
  return { disk, write, run, fails, effects, bad: () => SECTORS.filter((offset) => fails('a', offset)) };
}

it('fails every read that touches its sector, and no other, until it ends', () => {
  const { run, fails, bad, effects } = staged();
  const [offset = Number.NaN, ...others] = bad();
  expect([others, bad(), effects()]).toEqual([[], [offset], 1]);
  expect([fails('a', 0, FILE_BYTES), fails('a', offset + 511, 1), fails('b', 0, FILE_BYTES)]).toEqual([
    true,
    true,
    false,
  ]);
  run(1_000);
  expect(bad()).toEqual([]);
});

it('counts a sector once, however often it is drawn', () => {
  const { bad, effects } = staged(100);
  expect([bad(), effects()]).toEqual([SECTORS, 4]);
});

it('spares what is written in place of a removed file, or after a cut', () => {
  const { disk, write, run, fails, bad } = staged(100);
  const ignore = { onDisk() {} };
  disk.truncate('a', 600, ignore, 0);
  run(20);
  write('a');
  run(20);
  expect([fails('a', 599, 1), fails('a', 600, FILE_BYTES)]).toEqual([true, false]);
  disk.remove('a', ignore, 0);
  run(20);
  write('a');
  run(20);
  expect(bad()).toEqual([]);
});
