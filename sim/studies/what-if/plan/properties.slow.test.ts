import seedrandom from 'seedrandom';
import { shuffle } from 'simple-statistics';
import { expect, it } from 'vitest';
import type { WhatIfQuestion } from '../question.ts';
import { ask, folderWith, recorded, withScripts } from '../testdata/clusters.ts';

const CLUSTERS = ['lose-during-repair', 'stuck-toofull', 'split-under-way', 'mixed-a', 'three-hosts', 'ws-positions'];

it.each([...Array(48).keys()])('a plan keeps its promises after a random change: seed %i', async (seed) => {
  const random = seedrandom(`${seed}`);
  const osd = `osd.${Math.floor(6 * random())}`;
  const host = `h${Math.floor(3 * random())}`;
  const changes = [
    {},
    { drain: [host] },
    { lose: [osd] },
    { lose: [host] },
    { remove: [osd] },
    { add: [{ like: host, count: 1, under: undefined }] },
  ];
  const dumps = recorded(CLUSTERS[seed % CLUSTERS.length] ?? '');
  dumps['osd-dump'].backfillfull_ratio = 0.6 + 0.3 * random();
  // pg_temp pins the data where it is while the plan's entries are added to the map.
  dumps['osd-dump'].pg_temp = dumps['pg-dump'].pg_stats.map(({ pgid, acting }: Record<string, unknown>) => ({
    pgid,
    osds: acting,
  }));
  const question: WhatIfQuestion = { cluster: folderWith(dumps), ...shuffle(changes, random)[0] };
  const { result: plain } = await ask(question);
  const maxBytes = random() < 0.5 ? Infinity : (random() * plain.bytesToMove) / 20;
  const { result, scripts } = await ask({ ...question, balance: true, maxBytes });
  expect(result.fullest.percent).toBeLessThanOrEqual(plain.fullest.percent);
  expect(result.bytesToMove).toBeLessThanOrEqual(plain.bytesToMove + maxBytes);
  // Each disk's room is rounded to a byte.
  expect(result.bytesOverLimit).toBeGreaterThanOrEqual(plain.bytesMissing - plain.disks.length);
  if (maxBytes === Infinity) expect(result.fits).toBe(plain.balanceFits ?? plain.fits);
  const { result: applied } = await ask({
    ...question,
    cluster: withScripts(question.cluster, [scripts['plan.sh'] ?? '']),
  });
  expect(applied).toMatchObject({ bytesToMove: result.bytesToMove, fullest: result.fullest, health: plain.health });
});
