import { existsSync } from 'node:fs';
import { Bench } from 'tinybench';
import { assessCeph } from './ceph/assess.ts';

const CHANGES = {
  'a host is drained': { drain: ['host32'] },
  'a plan': { balance: true },
  'a drain with a plan': { drain: ['host32'], balance: true },
} as const;

/** From reading the dumps to the result, without the page. */
export async function runWhatIfBench(dataFolder: string): Promise<string> {
  const cluster = `${dataFolder}/data/ceph-what-if/real-876`;
  if (!existsSync(cluster)) return `skipped: ${cluster} is missing; see sim/testdata/README.md`;
  const now = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000;
  const bench = new Bench({ iterations: 2, time: 0, warmup: false, throws: true, now });
  for (const [name, change] of Object.entries(CHANGES))
    bench.add(name, () => assessCeph({ cluster, ...change }, '.', async () => {}), { async: true });
  const lines = (await bench.run()).map(
    ({ name, result }) => `${name}: ${'latency' in result ? (result.latency.mean / 1000).toFixed(1) : '?'} s`,
  );
  return [...lines, `${(process.resourceUsage().maxRSS / 1e6).toFixed(2)} GB at the peak`].join('\n');
}
