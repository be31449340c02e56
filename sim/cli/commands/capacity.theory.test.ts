import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { evenkeel } from '../../testdata/command-line.ts';
import { folderForFile } from '../../testdata/folders.ts';

/**
 * Three nodes hold all data and are picked at random, and each serves a read in an exponential time of 20 ms: three
 * M/M/1 queues. The median response time of one is ln 2 / (μ − λ).
 */
const SERVED_PER_S = 50;
const MEDIAN_MS = 40;
/** The look-up in metadata and the way through the gateway. */
const TRANSIT_MS = 3;
const PER_NODE = SERVED_PER_S - (1_000 * Math.LN2) / (MEDIAN_MS - TRANSIT_MS);

const folder = folderForFile();

async function capacity(...words: string[]) {
  const file = join(folder, 'queues.yaml');
  writeFileSync(
    file,
    `{ name: queues, question: q, hypothesis: h, duration: 60s, warmup: 2s, variants: { random: { balancer: random } },
       cluster: { layout: fixed, partitions: 64,
         data: { count: 3, disk: { seek: 0 },
           cpu: { cores: 1, costs: { block.read: { kind: exponential, meanMs: 20 } } } } },
       traffic: { rate: 30, keys: { count: 100, popularity: { kind: uniform } }, sizes: { kind: fixed, bytes: 100 } } }`,
  );
  const { code, stdout, stderr } = await evenkeel(
    'capacity',
    file,
    '--slo',
    `getP50Ms=${MEDIAN_MS}`,
    '--json',
    '--no-cache',
    '--out',
    folder,
    ...words,
  );
  expect([code, stderr]).toEqual([0, '']);
  return JSON.parse(stdout);
}

it.each([
  [3, []],
  [2, ['--lose', 'zone:a']],
])('finds the capacity of %i M/M/1 queues %j', async (queues, words) => {
  const {
    capacity: [{ rate, low, high, fullInMonths }],
    saturation,
  } = await capacity(...words, '--growth', '5', '%/month');
  expect(low).toBeLessThanOrEqual(queues * PER_NODE);
  expect(high).toBeGreaterThanOrEqual(queues * PER_NODE);
  expect(rate).toBeLessThanOrEqual(1.02 * queues * PER_NODE);
  expect(high - low).toBeLessThanOrEqual(0.2 * rate);
  expect(saturation.mean / (queues * SERVED_PER_S)).toBeCloseTo(1, 1);
  expect(fullInMonths).toBeCloseTo(Math.log(rate / 30) / Math.log(1.05), 6);
});

it('finds the nodes that a rate takes', async () => {
  const rate = Math.round(4.3 * PER_NODE);
  const found = await capacity('--rate', `${rate}`, '--set', 'cluster.zones=["a"]', '--seeds', '2');
  expect(found.capacity).toMatchObject([{ rate, nodes: 5 }]);
});
