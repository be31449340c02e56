import { readdirSync, statSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { folderForTest } from '../../testdata/folders.ts';
import { formatNamed } from '../../traffic/readers/registry.ts';
import { readTrace } from '../../traffic/trace/read-trace.ts';
import { summariseTrace } from '../../traffic/trace/summarise-trace.ts';
import * as once from '../../traffic/trace/trace-cache.ts';
import { withCachedLogs } from './cached-logs.ts';

const LOG = '0 REST.GET.OBJECT a 5\n1000 REST.PUT.OBJECT ü/b 7\n2500 REST.GET.OBJECT a 5 1 3\n';

let cache = '';
let parsed = 0;
const onProgress = (share: number) => {
  parsed += Number(share === 1);
};
beforeEach(() => {
  cache = folderForTest();
  parsed = 0;
});

const readTraceOnce: typeof once.readTraceOnce = (...all) =>
  withCachedLogs('.', cache, () => once.readTraceOnce(...all));
const summariseTraceOnce: typeof once.summariseTraceOnce = (...all) =>
  withCachedLogs('.', cache, () => once.summariseTraceOnce(...all));

/** A new copy of a log is unknown to this process, as any log is to a new command. */
function copyOf(text: string, root = folderForTest()) {
  writeFileSync(join(root, 't.txt'), text);
  utimesSync(join(root, 't.txt'), 1_000, 1_000);
  return { root, onProgress };
}

it('gives a later command the same trace and summary, without parsing the log', async () => {
  await readTraceOnce('t.txt', copyOf(LOG));
  await summariseTraceOnce('t.txt', copyOf(LOG));
  expect(parsed).toBe(2);
  const later = copyOf(LOG);
  const trace = await readTraceOnce('t.txt', later);
  const summary = await summariseTraceOnce('t.txt', later);
  expect(parsed).toBe(2);
  expect(trace).toStrictEqual(await readTrace('t.txt', later));
  expect([...trace.keys]).toEqual(['a', 'ü/b']);
  expect(trace.timeMs.buffer).toBeInstanceOf(SharedArrayBuffer);
  expect(summary).toStrictEqual(await summariseTrace('t.txt', later));
});

it('reads a log again after an edit that keeps its size and date', async () => {
  await readTraceOnce('t.txt', copyOf(LOG));
  const edited = await readTraceOnce('t.txt', copyOf(LOG.replaceAll(' a ', ' c ')));
  expect([...edited.keys]).toEqual(['c', 'ü/b']);
});

it('reads a log again for another part of it, or if the entry is damaged', async () => {
  await readTraceOnce('t.txt', copyOf(LOG));
  expect((await readTraceOnce('t.txt', { ...copyOf(LOG), untilMs: 2_000 })).count).toBe(2);
  for (const name of readdirSync(cache)) truncateSync(join(cache, name), 50);
  expect((await readTraceOnce('t.txt', copyOf(LOG))).count).toBe(3);
  expect(parsed).toBe(3);
});

it('keeps nothing that a custom format has read', async () => {
  const { origin } = await readTrace('t.txt', copyOf(LOG));
  await readTraceOnce('t.txt', { ...copyOf(LOG), format: formatNamed(origin.format) });
  expect(readdirSync(cache)).toEqual([]);
});

it('keeps a log from other users, and nothing of an overlapping call without a cache', async () => {
  await Promise.all([
    withCachedLogs('.', false, () => once.readTraceOnce('t.txt', copyOf(LOG.replace(' a ', ' private ')))),
    readTraceOnce('t.txt', copyOf(LOG)),
  ]);
  const modes = readdirSync(cache).map((name) => statSync(join(cache, name)).mode & 0o077);
  expect(modes).toEqual([process.platform === 'win32' ? expect.anything() : 0]);
});
