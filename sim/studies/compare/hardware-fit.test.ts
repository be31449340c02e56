import { describe, expect, it } from 'vitest';
import { propertiesOf } from '../../base/collections.ts';
import { settingText } from '../../experiment/scenario/file/set-path.ts';
import { scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import { summariseLoggedLatencies } from '../../record/operations.ts';
import { fitHardware } from './hardware-fit.ts';
import { compareLoggedLatencies } from './log-agreement-times.ts';

const { cluster } = scenarioSchema.parse({
  name: 'x',
  question: '?',
  hypothesis: '!',
  duration: '1s',
  traffic: { rate: 1, keys: { count: 1 } },
  cluster: { data: { count: 3 } },
  variants: { one: {} },
});

interface Machines {
  readonly seekMs: number;
  readonly networkMs: number;
  readonly mibPerS: number;
}

const SIMULATED: Machines = { seekMs: 4, networkMs: 0.8, mibPerS: 143 };
const COUNT = 1_000;

/**
 * The latencies on idle machines: a get takes six messages, a disk access and the transfer; a put needs no disk access.
 */
function answersOf({ seekMs, networkMs, mibPerS }: Machines, largestMib: number) {
  const mib = Array.from({ length: COUNT }, (_, i) => (largestMib * (i + 1)) / COUNT);
  return [
    { op: 'get', tookMs: mib.map((size) => 6 * networkMs + seekMs + (1_000 * size) / mibPerS) },
    { op: 'put', tookMs: mib.map((size) => 8 * networkMs + (1_000 * size) / mibPerS) },
  ];
}

/** The proposed settings for a log from different hardware. */
async function fittingOptions(other: Partial<Machines>, { largestMib = 0.1, ops = ['get', 'put'] } = {}) {
  const pick = (machines: Machines) =>
    summariseLoggedLatencies(answersOf(machines, largestMib)).operations.filter(({ op }) => ops.includes(op));
  const logged = { gridMs: 0, operations: pick({ ...SIMULATED, ...other }) };
  const compare = (machines: Machines) => compareLoggedLatencies(logged, pick(machines));
  const tried: string[] = [];
  const found = await fitHardware(cluster, compare(SIMULATED), async (set) => {
    tried.push(settingText(set));
    const { path, value } = set;
    const field = path.endsWith('seek') ? 'seekMs' : path.includes('latency') ? 'networkMs' : 'mibPerS';
    const given = typeof value === 'string' ? Number.parseFloat(value) : Number(propertiesOf(value)['meanMs']);
    return compare({ ...SIMULATED, [field]: given });
  });
  expect(tried).toEqual(expect.arrayContaining(found.map(({ option }) => option.replace(/^--set |'/g, ''))));
  return found.map(({ option }) => option);
}

const NETWORK = `--set 'cluster.network.latency.cross-zone={"kind":"lognormal","meanMs":1.9,"sigma":0.3}'`;

describe('the settings that bring simulated times to logged ones', () => {
  it.each([
    ['slower disks', { seekMs: 14 }, 0.1, '--set cluster.data.disk.seek=14ms'],
    ['disks that transfer less', { mibPerS: 30 }, 10, '--set cluster.data.disk.bandwidthPerS=30MiB/s'],
    ['a slower network, by its writes', { networkMs: 1.9 }, 0.1, NETWORK],
  ])('are found where the log comes from %s', async (_what, machines, largestMib, option) => {
    expect(await fittingOptions(machines, { largestMib })).toEqual([option]);
  });

  it('are all listed if the log cannot distinguish them', async () => {
    const found = await fittingOptions({ seekMs: 10.6 }, { ops: ['get'] });
    expect(found.sort()).toEqual([NETWORK, '--set cluster.data.disk.seek=11ms']);
  });

  it.each([
    ['two things differ', { seekMs: 0.1, networkMs: 0.1 }, 0.1],
    ['no disk is so slow', { seekMs: 60 }, 0.1],
    ['no disk transfers so little', { mibPerS: 2 }, 3],
  ])('are none where %s', async (_what, machines, largestMib) => {
    expect(await fittingOptions(machines, { largestMib })).toEqual([]);
  });
});
