import { describe, expect, it } from 'vitest';
import { longRun, playScenario, withScenarioFile } from '../long-run/testdata/runs.ts';

const SMALL = { data: { count: 3 }, partitions: 4 };
const BRIEF = { duration: '1s', traffic: { rate: 20, keys: { count: 5 } } };

it.each([
  ['default zones', { cluster: SMALL }, []],
  ['one zone', { cluster: { ...SMALL, zones: 1 } }, []],
  ['written zones', { cluster: { ...SMALL, zones: 3 } }, [true, false]],
  [
    'a gate on them in one zone',
    { cluster: { ...SMALL, zones: 1 }, gate: { bytesBetweenZonesPerOp: { kind: 'budget', max: 1 } } },
    [false, false],
  ],
])('has the figures of bytes between zones only where they matter: %s', async (_, scenario, areAboveZero) => {
  const { figures } = await playScenario({ ...BRIEF, ...scenario });
  const values = ['bytesBetweenZonesPerOp', 'bytesMovedBetweenZones'].flatMap((name) => figures[name]?.value ?? []);
  expect(values.map((value) => value > 0)).toEqual(areAboveZero);
});

it('gives a lower bound for moves that outlast the traffic, whose senders might have been others', async () => {
  const settings = { metadata: { transfers: { bytesPerSecond: 1e5 } } };
  const cluster = { zones: 3, data: { count: 6 }, partitions: 16, stored: 'none', settings };
  const faults = [{ kind: 'drain', target: 'data-1', at: '0.1s' }];
  const { figures } = await playScenario({
    duration: '3s',
    traffic: { rate: 20, keys: { count: 50 } },
    cluster,
    faults,
  });
  expect(figures['bytesMoved']?.value).toBeGreaterThan(0);
  expect([figures['bytesMoved']?.atLeast, figures['bytesMovedBetweenZones']?.atLeast]).toEqual([undefined, true]);
});

describe('the sender in the receiver’s zone', () => {
  const LOSS = { kind: 'crash', mode: 'machine', target: 'data-1', at: '1s' };

  /** The moves of a long run, which the store's own metadata orders. */
  function moved(sender: string, cluster: object, fault: object, transfers: object = { moves: 2, repairs: 2 }) {
    const settings = { metadata: { transfers: { sender, ...transfers } } };
    const scenario = {
      ...BRIEF,
      cluster: { zones: 3, data: { count: 12 }, partitions: 32, stored: '30GB', settings, ...cluster },
      faults: [fault],
    };
    return withScenarioFile(scenario, (file) => longRun(file));
  }

  it.each([
    ['a drain', {}, { kind: 'drain', target: 'data-1', at: '1s' }, 0],
    ['a repair beside a second copy in each zone', { replication: 6 }, LOSS, 0],
    ['a fourth copy', {}, { kind: 'set-replication', copies: 4, at: '1s' }, 0],
    ['a rebuilt shard of 4+2, which has one neighbour', { code: '4+2' }, LOSS, 3],
  ])('sends as little as possible between zones for %s', async (_, cluster, fault, least) => {
    const shareWith = async (sender: string) => {
      const { bytesMovedBetweenZones, bytesMoved } = await moved(sender, cluster, fault);
      return Number(bytesMovedBetweenZones.value) / Number(bytesMoved.value);
    };
    expect(await shareWith('same-zone')).toBeCloseTo(least);
    expect(await shareWith('least-busy')).toBeGreaterThan(least + 0.1);
  });

  it('gives way to another holder rather than exceed `perNode`', async () => {
    // The three nodes that are left in the zone receive all repairs, so the holder among them is often taken.
    const cluster = { zones: 2, data: { count: 8 }, replication: 4 };
    const { bytesMovedBetweenZones, bytesMoved } = await moved('same-zone', cluster, LOSS, { perNode: 1, repairs: 8 });
    expect(bytesMovedBetweenZones.value).toBeGreaterThan(0);
    expect(bytesMovedBetweenZones.value).toBeLessThan(Number(bytesMoved.value));
  });
});
