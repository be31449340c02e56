import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForFile } from '../../testdata/folders.ts';
import { readTrace } from '../trace/read-trace.ts';
import { summariseTrace } from '../trace/summarise-trace.ts';
import { tallyTimes } from '../trace/tally.ts';

const path = join(folderForFile(), 'log');

function read(...lines: readonly string[]) {
  writeFileSync(path, `${lines.join('\n')}\n`);
  return readTrace(path);
}

it.each([
  ['time,key,op,size,count', '0,a,get,9,3', '1,b,get,9,0', '2,b,get,9,2'],
  ['time,key,op,size,hits', '0,a,get,9,4', '1,b,get,9,'],
  [
    '{"time":0,"url":"/a","method":"GET","status":200,"size":9,"requests":4}',
    '{"time":1,"url":"/a","method":"GET","status":200,"size":9,"requests":1}',
  ],
])('reads a count as that many requests: %s', async (...lines) => {
  const { count, origin } = await read(...lines);
  expect(count).toBe(5);
  expect(origin.notices.map(({ kind }) => kind)).not.toContain('fields-unread');
});

it('spreads the requests of a line over its period, even if the first period has many lines', async () => {
  const minute = (time: string) => Array.from({ length: 100 }, (_, i) => `2024-05-13T${time}:00Z,k${i},60`);
  const { timeMs, durationMs } = await read('time,key,count', ...minute('00:00'), ...minute('00:01'));
  expect(durationMs).toBe(120_000);
  for (const requests of tallyTimes(timeMs, 10_000, durationMs)) expect(Math.abs(requests - 1_000)).toBeLessThan(150);
  expect(await summariseTrace(path)).toMatchObject({ count: 12_000, durationMs });
});

it.each([
  ['time,url,status,hits', '0,/a,200,7'],
  ['time,url,status,RequestCount', '0,/a,200,7'],
  ['time,key,offset,count', '0,a,0,4096'],
  ['time,url,duration_ms,count', '0,/a,12,25'],
  ['time,url,bytes,count', '0,/a,200,1'],
  ['time,url,sample_rate', '0,/a,1'],
  ['time,url,renamed_sample_rate', '0,/a,100'],
])('reads one request from %s', async (...lines) => {
  expect((await read(...lines)).count).toBe(1);
});

it.each([
  ['time,key,count', '0,a,2.5', 'accepted: a whole number of requests'],
  ['time,key,bytes,count', '0,a,900,3', 'field bytes may hold the bytes of one request, or of all'],
  ['time,key,SampleInterval', '0,a,100', 'field SampleInterval is 100, so the log has only a sample'],
  ['time,key,sample_rate', '0,a,0.01', 'field sample_rate is 0.01'],
])('refuses %s', async (header, row, message) => {
  await expect(read(header, row)).rejects.toThrow(message);
});

it('finds the period of rows whose times are off by seconds', async () => {
  const rows = [0, 61, 120, 182, 240].map((second) => `${1_715_000_000 + second},a,600`);
  const { timeMs } = await read('time,key,count', ...rows);
  expect(Math.max(...tallyTimes(timeMs, 1_000, 300_000))).toBeLessThan(30);
});

it('leaves a period empty whose row counts no request', async () => {
  const rows = [600, 0, 600].map((count, minute) => `2024-05-13T00:0${minute}:00Z,a,${count}`);
  const { timeMs } = await read('time,key,count', ...rows);
  expect([...tallyTimes(timeMs, 60_000, 180_000)].map((count) => Math.round(count / 100))).toEqual([6, 0, 6]);
});

it('refuses counts that all have one time', async () => {
  await expect(read('time,key,count', '2024-05-13,a,8640', '2024-05-13,b,8640')).rejects.toThrow('gives no rate');
});
