import { mean } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { meanUtilisationOver, type RunRecord } from '../../../record/schema.ts';
import { PRECISE_REQUESTS } from '../../demand/window-length.ts';
import { playScenario } from '../testdata/runs.ts';

const MIB = 1024 * 1024;
const KEYS = { count: 600, popularity: { kind: 'uniform' } };

interface Changes {
  readonly traffic?: object;
  readonly cluster?: object;
  readonly dataNode?: object;
}

/** With so few keys and so short a grace, an ordinary run has aged by the end of its warm-up. */
function scenarioWith({ traffic, cluster, dataNode }: Changes, stored: string | number) {
  return {
    ...(stored === 'none' ? { duration: '150s', warmup: '90s' } : { duration: '1min' }),
    fill: 'bulk',
    cluster: {
      data: { count: 6, disk: { kind: 'hdd', capacity: 1e11 } },
      partitions: 32,
      stored,
      settings: { dataNode: { scrub: 'off', ...dataNode }, metadata: { garbageGraceMs: 15_000 } },
      ...cluster,
    },
    traffic: { rate: 60, sizes: MIB, keys: KEYS, mix: { get: 1, put: 1 }, ...traffic },
  };
}

/** How busy the disks are in the last 50 s of traffic. */
function diskLoadOf({ resources = [], buckets }: RunRecord, endMs: number): number {
  const span = { from: Math.ceil((endMs - 50_000) / buckets.widthMs), to: Math.floor(endMs / buckets.widthMs) };
  const disks = resources.filter(({ resource, nodes }) => resource === 'disk' && nodes[0]?.startsWith('data-'));
  return mean(disks.map((disk) => meanUtilisationOver(disk, span)));
}

const putP99Of = ({ figures }: RunRecord) => figures['putP99Ms']?.value ?? Number.NaN;
const errorOf = (a: number, b: number) => Math.max(a / b, b / a);

describe('a window agrees with an ordinary run that has aged,', () => {
  async function expectAgreement(changes: Changes) {
    const ordinary = await playScenario(scenarioWith(changes, 'none'));
    const long = await playScenario(scenarioWith(changes, '10%'));
    // Without compaction the disks have at most 0.72 of this load, and p99 is at most 0.63 of this one.
    expect(errorOf(diskLoadOf(long, 60_000), diskLoadOf(ordinary, 150_000))).toBeLessThan(1.2);
    expect(errorOf(putP99Of(long), putP99Of(ordinary))).toBeLessThan(1.25);
    expect(long.checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  }

  it('under overwrites', () => expectAgreement({}));

  it.each<[string, Changes]>([
    [
      'under an erasure code',
      { cluster: { code: '4+2' }, traffic: { rate: 25, sizes: 4 * MIB, keys: { ...KEYS, count: 300 } } },
    ],
    [
      'with small objects',
      { traffic: { rate: 120, sizes: MIB / 16, keys: { ...KEYS, count: 1_500 } }, dataNode: { segmentBytes: 8 * MIB } },
    ],
    ['with mixed sizes', { traffic: { sizes: { kind: 'lognormal', medianBytes: MIB / 2, sigma: 1 } } }],
    ['with inserts', { traffic: { mix: { get: 5, put: 4, insert: 1 } } }],
    ['with deletes', { traffic: { mix: { put: 3, delete: 2 }, rate: 50 } }],
    [
      'in a closed loop',
      { traffic: { rate: undefined, arrivals: { kind: 'closed-loop', users: 3, thinkTime: '10ms' } } },
    ],
    ['with the user’s own compactor', { dataNode: { compactionLiveShare: 0.7, segmentBytes: 16 * MIB } }],
  ])('%s', { tags: 'full' }, (_name, changes) => expectAgreement(changes));
});

it('the old segments fill no small disk, and spoil no list or check', async () => {
  const cluster = { data: { count: 6, disk: { kind: 'ssd', capacity: 100 * MIB } } };
  const traffic = { keys: { ...KEYS, count: 40 }, mix: { get: 4, put: 4, list: 1, listFolders: 1, listNext: 1 } };
  const aged = await playScenario(scenarioWith({ cluster, traffic }, '60%'));
  const young = await playScenario(scenarioWith({ cluster, traffic, dataNode: { compactionLiveShare: 0 } }, '60%'));
  const summaryOf = ({ figures, checks, operations }: RunRecord) => [
    ['availability', 'fullestDisk', 'peakDiskFill', 'bytesMoved'].map((name) => figures[name]?.value),
    checks.map(({ id, verdict }) => [id, verdict]),
    operations.map(({ op, requests }) => [op, requests]),
  ];
  expect(diskLoadOf(aged, 60_000)).toBeGreaterThan(1.5 * diskLoadOf(young, 60_000));
  expect(summaryOf(aged)).toEqual(summaryOf(young));
});

it('disks that compaction saturates for a moment do not lengthen a window', { tags: 'full' }, async () => {
  const cluster = { data: { count: 100, disk: { kind: 'hdd', capacity: 1e12 } }, partitions: 512 };
  const traffic = { rate: 2_000, sizes: MIB / 4, keys: { ...KEYS, count: 1e6 }, mix: { get: 7, put: 3 } };
  const { operations } = await playScenario({ ...scenarioWith({ cluster, traffic }, '10%'), duration: '1d' });
  expect(operations[0]?.requests).toBeLessThan(1.1 * PRECISE_REQUESTS);
});
