import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderForTest } from '../../testdata/folders.ts';
import { describeTrace, zipfExponent } from './describe-trace.ts';
import { readTrace } from './read-trace.ts';

describe('the Zipf exponent', () => {
  it.each([0.3, 0.83, 1, 1.4, 3])('is estimated from counts that follow it (%d)', (exponent) => {
    const counts = Uint32Array.from({ length: 500 }, (_, i) => 4e9 * Math.exp(-exponent * Math.log(i + 1)));
    expect(Math.abs((zipfExponent(counts) ?? 0) - exponent)).toBeLessThan(0.001);
  });

  it('is 0 if all keys are equally popular, and undefined for a single key', () => {
    expect(zipfExponent(Uint32Array.of(7, 7, 7, 7))).toBe(0);
    expect(zipfExponent(Uint32Array.of(7))).toBeUndefined();
  });
});

describe('the description of a trace', () => {
  it('sums up requests, keys, sizes and time', async () => {
    const folder = folderForTest();
    const lines = ['0 PUT a 10', '500 GET a 10', '900 GET b 30', '3200 GET a 10', '3999 HEAD c 20'];
    writeFileSync(join(folder, 't'), lines.map((line) => line.replace(/ (\w+) /, ' REST.$1.OBJECT ')).join('\n'));
    expect(describeTrace(await readTrace(join(folder, 't')), 2)).toMatchObject({
      requests: 5,
      durationMs: 4000,
      keys: 3,
      onceShare: 2 / 3,
      mix: { get: 3, put: 1, head: 1 },
      objectBytes: { median: 20, p99: 30, max: 30, sum: 60 },
      hottest: [{ key: 'a', requests: 3, sizeBytes: 10 }, { key: 'b' }, { key: 'c' }],
      rate: { binMs: 2000, requests: [3, 2] },
    });
  });

  it('does not take the prefix of a listing for an object', async () => {
    const folder = folderForTest();
    writeFileSync(join(folder, 't'), 'time,op,key,size\n1,get,a/x,10\n2,list,a/,90000\n3,list,b/,\n4,put,a/y,30\n');
    expect(describeTrace(await readTrace(join(folder, 't')), 2)).toMatchObject({
      objectBytes: { max: 30, sum: 40 },
      requests: 4,
      keys: 2,
      hottest: [10, 30].map((sizeBytes) => ({ sizeBytes })),
    });
  });
});
