import { expect, it } from 'vitest';
import { partial } from '../testdata/made-up.ts';
import { OscillationWatch } from './oscillation.ts';

it('allows four moves of each replica for the start and for each fault, and as many again under new traffic', () => {
  const watch = new OscillationWatch(partial({ partitions: 2, replication: 3 }), 1);
  const isEndlessAfter = (times: number, partition: number) => {
    for (let i = 0; i < times; i++) watch.onCopied(partition);
    return watch.isEndless;
  };
  expect(isEndlessAfter(24, 0)).toBe(false);
  watch.onNewTraffic();
  expect([isEndlessAfter(24, 0), isEndlessAfter(24, 1), isEndlessAfter(1, 0)]).toEqual([false, false, true]);
});
