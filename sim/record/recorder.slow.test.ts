import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { input, NODES, operation, served, stage } from './testdata/recorder-stage.ts';

it('needs no more memory for ten times the requests', () => {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  const { recorder, at, finish } = stage(input({ durationMs: 10_000, partitions: 64 }));
  const feed = (fromMs: number, toMs: number, requests: number) => {
    const get = operation();
    for (let i = 0; i < requests; i++) {
      const nowMs = fromMs + ((toMs - fromMs) * i) / requests;
      const node = NODES[i % 5 === 0 ? 0 : i % 4] ?? '';
      if (i % 2 === 0) at(nowMs, node, served(`key-${i % 50_000}`, i % 64));
      else at(nowMs, 'client-0', get);
    }
  };
  feed(0, 5_000, 200_000);
  collect();
  const before = process.memoryUsage().heapUsed;
  feed(5_000, 9_000, 1_800_000);
  collect();
  const grownBytes = process.memoryUsage().heapUsed - before;
  expect(recorder.nextTickMs).toBe(9_000);
  expect(grownBytes).toBeLessThan(4e6);
  expect(JSON.stringify(finish()).length).toBeLessThan(60_000);
});
