import { expect, it } from 'vitest';
import { SeededStream } from '../../simulator/kernel/random-stream.ts';
import { uniformHardware } from '../../studies/durability/designs.ts';
import { poissonInterval } from '../../studies/durability/statistics.ts';
import { YearSimulator } from '../../studies/durability/years.ts';
import { evenkeel } from '../../testdata/command-line.ts';
import { folderForTest } from '../../testdata/folders.ts';

it('the loss that the model finds is a loss in the real store, and none with one more replica', async () => {
  const out = folderForTest();
  const { stdout } = await evenkeel(...'durability --nodes 24 --outages none --years 200 --json --out'.split(' '), out);
  const replay = ['run', JSON.parse(stdout).scenario, '--jobs', '1', '--out', out];
  expect(await evenkeel(...replay)).toMatchObject({ code: 0 });
  // Exit code 5: the expected loss did not happen.
  expect(await evenkeel(...replay, '--set', 'cluster.replication=4', '--set', 'cluster.writeQuorum=3')).toMatchObject({
    code: 5,
  });
});

it('random replication loses data in 99.99 % of the outages of 50 among 5,000 nodes, as Cidon et al. published', () => {
  // 8,000 chunks a node do not fit into memory. They are layers of one layout on renamed nodes: in each, the outage
  // hits other positions.
  const layers = 160;
  const chunksALayer = 250_000;
  const outages = 40_000;
  const random = new SeededStream('sets', 'sets');
  const sets = Array.from({ length: chunksALayer }, () => {
    const set = new Set<number>();
    while (set.size < 3) set.add(random.below(5_000));
    return [...set];
  });
  const outage = {
    name: 'power',
    scope: 'cluster',
    unit: 'host',
    severities: [{ perYear: 1e-12, size: 50, among: 5_000 }],
  } as const;
  const years = new YearSimulator(
    { nodes: uniformHardware(5_000, 1, 1).nodes, sets, repairMs: 1, hazards: [outage] },
    random,
  );
  const firstLost = Array.from({ length: outages }, () => {
    let layer = 0;
    while (
      layer < layers &&
      years.simulateYear(
        years.sources.map((source) => source.draw(0, random)),
        1,
      ) === 0
    )
      layer++;
    return layer;
  });
  const survived = (depth: number) => poissonInterval(firstLost.filter((layer) => layer >= depth).length);
  expect(1 - survived(layers).high / outages).toBeGreaterThanOrEqual(0.9999);
  // A model that always loses would pass that. With an eighth of the chunks, the paper's formula gives 99.1 %.
  const expected = outages * Math.exp((-20 * chunksALayer * 50 * 49 * 48) / (5_000 * 4_999 * 4_998));
  expect(survived(20).low).toBeLessThan(expected);
  expect(survived(20).high).toBeGreaterThan(expected);
});
