// @module-tag full
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { RunRecord } from '../../record/schema.ts';
import { BlockArrival } from '../../store/datanode/block-arrival.ts';
import { BlockIndex } from '../../store/datanode/disk/block-index.ts';
import { DiskHealth } from '../../store/datanode/disk/disk-health.ts';
import { Transfer } from '../../store/datanode/transfer.ts';
import { Repairs } from '../../store/metadata/moves/repairs.ts';
import { Partition } from '../../store/metadata/state/partition.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

/** Thin traffic on default timers. */
function play(
  duration: number,
  cluster: object,
  faults: object[],
  { traffic = {}, ...more }: { traffic?: object; [field: string]: unknown } = {},
) {
  const input = {
    ...smallScenario({}),
    duration,
    fill: 'bulk',
    cluster: { zones: ['a'], data: { count: 4 }, partitions: 8, ...cluster },
    traffic: { rate: 2, keys: { count: 30 }, sizes: { kind: 'fixed', bytes: 4_000 }, mix: { get: 1 }, ...traffic },
    faults,
    ...more,
  };
  return runTrial(trialOf(variantOf(input as never, 'only'), 1));
}

const violated = ({ checks }: RunRecord) => checks.flatMap(({ id, verdict }) => (verdict === 'violated' ? id : []));
const verdictOf = ({ checks }: RunRecord, id: string) => checks.find((check) => check.id === id)?.verdict;
const nodes = (count: number) => Array.from({ length: count }, (_, i) => `data-${i + 1}`);

afterEach(() => vi.restoreAllMocks());

describe('read errors', () => {
  const unreadable = (count: number, more = {}) => ({
    kind: 'read-errors',
    target: nodes(count),
    rate: 1,
    at: 1_000,
    ...more,
  });

  it.each([
    ['two copies', { replication: 2 }, 2],
    ['4+2', { code: '4+2', data: { count: 9, disk: { kind: 'nvme' } } }, 3],
  ])('that pass lose nothing under %s, even if the disks are drained meanwhile', async (_, cluster, count) => {
    const faults = [unreadable(count, { duration: 200_000 }), { kind: 'drain', target: nodes(count), at: 150_000 }];
    const record = await play(260_000, cluster, faults);
    expect([violated(record), verdictOf(record, 'I1')]).toEqual([[], 'held']);
    expect(record.figures['lostPartitions']?.value).toBe(0);
    expect(record.workLeft).toBeUndefined();
  });

  it.each([
    ['two copies', { replication: 2, data: { count: 6 } }],
    ['2+1 on flash with a cache', { code: '2+1', data: { count: 6, disk: { kind: 'nvme' }, cacheBytes: '20KiB' } }],
  ])('that never pass are repaired around under %s, before another machine is lost', async (_, cluster) => {
    const faults = [unreadable(1), { kind: 'crash', mode: 'machine', target: 'data-2', at: 180_000 }];
    const record = await play(200_000, { ...cluster, partitions: 32 }, faults, {
      traffic: { mix: { get: 3, put: 1 } },
    });
    expect([violated(record), verdictOf(record, 'I1'), verdictOf(record, 'I8')]).toEqual([[], 'held', 'held']);
    expect(record.figures['lostPartitions']?.value).toBe(0);
  });

  it.each([
    ['read-errors', 10_000],
    ['read-errors', 75_000],
    ['write-errors', 20_000],
  ])('or other %s that end a node for good are repaired, also after %d ms of traffic', async (kind, duration) => {
    const record = await play(duration, {}, [unreadable(1, { kind })], { traffic: { mix: { get: 1, put: 1 } } });
    expect([violated(record), verdictOf(record, 'I8')]).toEqual([[], 'held']);
    expect(record.durability.spans).toMatchObject([{ level: 'under-replicated', endMs: expect.any(Number) }]);
  });

  it('that nothing detects leave I8 without a verdict', async () => {
    const cluster = { settings: { dataNode: { scrub: 'off' } } };
    const record = await play(5_000, cluster, [unreadable(1)], { traffic: { mix: { head: 1 } } });
    expect(verdictOf(record, 'I8')).toBe('not-judged');
  });

  it.each([
    [100_000, 'not-judged'],
    [140_000, 'violated'],
  ])('that the store ignores for %d ms leave I8 %s', async (duration, verdict) => {
    const cluster = { settings: { dataNode: { failingErrors: 1_000_000 } } };
    expect(verdictOf(await play(duration, cluster, [unreadable(1)]), 'I8')).toBe(verdict);
  });

  it('on one disk lose nothing if the other copy is destroyed before they pass', async () => {
    const faults = [
      unreadable(1, { duration: 200_000 }),
      { kind: 'wipe-disk', target: 'data-2', at: 180_000, duration: 100 },
    ];
    const record = await play(240_000, { replication: 2, data: { count: 2 } }, faults);
    expect([violated(record), verdictOf(record, 'I1'), verdictOf(record, 'I8')]).toEqual([[], 'held', 'held']);
  });

  it('that never pass end a drain like lost machines, with the same data reported as lost', async () => {
    const outcome = async (fault: object) => {
      const record = await play(200_000, { replication: 2 }, [fault, { kind: 'drain', target: nodes(2), at: 10_000 }]);
      const reported = record.notices?.filter(({ kind }) => kind === 'blocks-lost');
      return { violated: violated(record), reported, isDrained: !record.figures['timeToDrainMs']?.why };
    };
    const ofMachines = await outcome({ kind: 'crash', mode: 'machine', target: nodes(2), at: 1_000 });
    expect(ofMachines.reported).toHaveLength(1);
    expect(await outcome(unreadable(2))).toEqual(ofMachines);
  });

  it('excuse failed reads while they last, but no block that the store gives up', async () => {
    const run = () => play(200_000, { data: { count: 3 } }, [unreadable(3, { rate: 0.9 })]);
    expect(violated(await run())).toEqual([]);
    vi.spyOn(DiskHealth.prototype, 'readFailed').mockImplementation(function (this: DiskHealth, log, entry, _, found) {
      this.quarantine(log, entry, found);
      return true;
    });
    expect(violated(await run())).toContain('I1');
  });
});

describe('convergence', () => {
  const slowDrain = (more = {}) => {
    const cluster = { settings: { metadata: { transfers: { bytesPerSecond: 100_000 } } } };
    const traffic = { keys: { count: 200 }, sizes: { kind: 'fixed', bytes: 1_000_000 } };
    return play(5_000, cluster, [{ kind: 'drain', target: 'data-1', at: 1_000 }], { traffic, ...more });
  };

  it('is not demanded of a store that still copies at its throttle', async () => {
    const record = await slowDrain();
    expect(violated(record)).toEqual([]);
    expect(record.workLeft).toMatchObject({ kind: 'due', isCopying: true });
  });

  it('is demanded by a written deadline', async () => {
    const record = await slowDrain({ convergeWithin: 30_000 });
    expect(violated(record)).toEqual(['I8-leftovers']);
    expect(record.workLeft?.isCopying).toBeUndefined();
  });

  it('is demanded of a store that stalls just before the deadline', async () => {
    const { start } = BlockArrival.prototype;
    let arrivals = 0;
    vi.spyOn(BlockArrival.prototype, 'start').mockImplementation(function (this: BlockArrival) {
      if (arrivals++ < 10) start.call(this);
    });
    expect(violated(await slowDrain())).toEqual(['I8-leftovers']);
  });

  it.each([
    { kind: 'slow-disk', target: 'data-2', factor: 1.1 },
    { kind: 'slow-disk', target: 'metadata-1', factor: 2 },
    { kind: 'slow-cpu', target: 'gateway-1', factor: 2 },
    { kind: 'read-errors', target: 'data-2', rate: 0.01 },
  ])('is demanded of a store that starts no repair, in spite of %j', async (fault) => {
    vi.spyOn(Repairs.prototype, 'start').mockReturnValue([]);
    const wipe = { kind: 'wipe-disk', target: 'data-1', at: 1_000, duration: 100 };
    expect(violated(await play(5_000, {}, [wipe, { ...fault, at: 500 }]))).toContain('I8');
  });

  it('is excused by a slow disk only if the repair waits for that disk', async () => {
    const verdictAt = async (factor: number) => {
      const faults = [
        { kind: 'wipe-disk', target: 'data-1', at: 1_000, duration: 100 },
        { kind: 'slow-disk', target: 'data-1', at: 8_000, factor },
      ];
      const cluster = { settings: { metadata: { transfers: { bytesPerSecond: 500 } } } };
      return verdictOf(await play(9_000, cluster, faults, { convergeWithin: 20_000 }), 'I8');
    };
    expect([await verdictAt(1.1), await verdictAt(5_000)]).toEqual(['violated', 'not-judged']);
  });

  it('is demanded of a store that throws its copies away', async () => {
    vi.spyOn(BlockArrival.prototype, 'onFetched').mockImplementation(function (this: BlockArrival) {
      this.onFetchFailed('was thrown away');
    });
    expect(violated(await slowDrain())).toEqual(['I8-leftovers']);
  });

  it('is demanded of a store that copies in circles', async () => {
    const { replace } = BlockIndex.prototype;
    const copied = vi.spyOn(Transfer.prototype, 'copied');
    // Metadata never records the new copy, so it orders the same transfer again, and the node repeats it.
    vi.spyOn(Partition.prototype, 'held').mockImplementation(() => {});
    vi.spyOn(BlockIndex.prototype, 'replace').mockImplementation(function (this: BlockIndex, previous, entry) {
      if (copied.mock.calls.length === 0) replace.call(this, previous, entry);
    });
    const cluster = { settings: { metadata: { transfers: { attempts: 1_000 } } } };
    const record = await play(5_000, cluster, [{ kind: 'wipe-disk', target: 'data-1', at: 1_000, duration: 100 }]);
    expect(copied.mock.calls.length).toBeGreaterThan(300);
    expect(violated(record)).toEqual(expect.arrayContaining(['I8', 'I8-leftovers']));
  });

  it('waits for a node that is held suspect after flapping, even under a written deadline', async () => {
    const flap = { kind: 'flap', target: 'data-1', downMs: 8_000, upMs: 8_000, at: 5_000, duration: 120_000 };
    const record = await play(130_000, {}, [flap], { traffic: { mix: { put: 1 } }, convergeWithin: 30_000 });
    expect([violated(record), verdictOf(record, 'I8')]).toEqual([[], 'held']);
    expect(record.figures['timeToFullRedundancyMs']?.value).toBeGreaterThan(200_000);
  });

  it('follows soon after disks that were long full have room again', async () => {
    const faults = [
      { kind: 'wipe-disk', target: 'data-1', at: 1_000, duration: 100 },
      { kind: 'full-disk', target: 'data-1', at: 1_500, freeBytes: 20_000, duration: 390_000 },
    ];
    const record = await play(400_000, { data: { count: 3 } }, faults, { convergeWithin: 30_000 });
    expect([violated(record), verdictOf(record, 'I8')]).toEqual([[], 'held']);
  });
});

describe('the order of repairs', () => {
  it('begins those of all last copies in the first half of the work', async () => {
    const data = { count: 12, disk: { capacity: 1e12 } };
    const cluster = { data, partitions: 256, stored: '50%', backfillRate: 50e6 };
    const crash = { kind: 'crash', mode: 'machine', target: nodes(2), at: 1_000 };
    const { decisions, figures } = await play(2_000, cluster, [crash], { fill: undefined });
    const starts = decisions.entries.filter(({ by, chose }) => by === 'repair' && chose !== 'wait');
    const partitionOf = ({ subject }: { subject: string }) => /\d+/.exec(subject)?.[0];
    const urgent = starts.filter((start, i) =>
      starts
        .slice(i + 1)
        .map(partitionOf)
        .includes(partitionOf(start)),
    );
    expect(urgent.length).toBeGreaterThan(5);
    expect(Math.max(...urgent.map(({ atMs }) => atMs))).toBeLessThan(
      Number(figures['timeToFullRedundancyMs']?.value) / 2,
    );
  });
});

describe.each([
  ['two copies', { replication: 2, data: { count: 8 }, partitions: 64 }, 2],
  ['4+2 on flash', { code: '4+2', data: { count: 12, disk: { kind: 'nvme' } }, partitions: 32 }, 3],
])('data that metadata gives up with replaced nodes, under %s', (_, cluster, count) => {
  const away = (kind: string, more = {}) => ({ kind, target: nodes(count), at: 1_000, ...more });
  const HOUR = { duration: 3_600_000 };

  it.each([
    ['is only unavailable if they restart after the run', [away('crash', { ...HOUR, mode: 'machine' })], false],
    ['is only unavailable if they are cut off', [away('isolate')], false],
    ['is only unavailable if they abort under a fault that ends', [away('sync-failure', HOUR)], false],
    ['is lost if they abort for good', [away('sync-failure')], true],
    ['is lost if they have crashed for good', [away('crash')], true],
    ['is lost if they crash for good while down', [away('crash', HOUR), away('crash', { at: 30_000 })], true],
    ['is lost if a power loss keeps them down', [away('crash', { ...HOUR, lost: 1 })], true],
    ['is lost if their disks are wiped later', [away('isolate'), away('wipe-disk', { at: 35_000, duration: 1 })], true],
  ])('%s', async (_, faults, isLost) => {
    const settings = { metadata: { replaceAfterMs: 10_000 } };
    const traffic = { rate: 5, keys: { count: 300 }, mix: { get: 1, put: 1 } };
    const more = { traffic, convergeWithin: 5_000 };
    const { figures, durability, notices, workLeft } = await play(40_000, { ...cluster, settings }, faults, more);
    const unavailable = durability.unavailable.at(-1);
    const lost = isLost ? unavailable : 0;
    expect(notices?.map(({ kind }) => kind)).toContain('blocks-lost');
    expect(workLeft).toBeDefined();
    expect(unavailable).toBeGreaterThan(0);
    expect([figures['lostPartitions']?.value, Math.max(...durability.lost)]).toEqual([lost, lost]);
  });
});

describe('a machine that is destroyed while its process is down', () => {
  const on = { target: nodes(2), at: 1_000, duration: 10_000 };
  const destroy = { kind: 'crash', mode: 'machine', target: nodes(2), at: 9_000 };

  it.each([
    ['crash', 'none'],
    ['sync-failure', 'none'],
    ['crash', '2TiB'],
  ])('loses its data and stays down after a %s, with %s stored', async (kind, stored) => {
    const cluster = { replication: 2, partitions: 32, stored, data: { count: 4, disk: { capacity: '4TiB' } } };
    const outcome = async (faults: object[]) => {
      const { figures } = await play(20_000, cluster, faults, { traffic: { rate: 10, mix: { get: 1, put: 1 } } });
      return [figures['lostPartitions']?.value, figures['underReplicatedSeconds']?.atLeast];
    };
    const ofRunning = await outcome([destroy]);
    expect(ofRunning[0]).toBeGreaterThan(0);
    expect(await outcome([{ ...on, kind }, destroy])).toEqual(ofRunning);
  });
});

describe.each(['none', '20GiB'])('two faults on the only node, with %s stored,', (stored) => {
  const FAULTS = {
    crash: { kind: 'crash', duration: 10_000 },
    'lasting crash': { kind: 'crash' },
    wipe: { kind: 'wipe-disk', duration: 10_000 },
  };
  const names = Object.keys(FAULTS) as (keyof typeof FAULTS)[];

  it.each(names.flatMap((first) => names.map((second) => [first, second])))('both count: %s, %s', async (...pair) => {
    const faults = pair.map((name, at) => ({ ...FAULTS[name], target: 'data-1', at: 1_000 + 8_000 * at }));
    const record = await play(25_000, { replication: 1, writeQuorum: 1, data: { count: 1 }, stored }, faults);
    const { unavailableSeconds, lostPartitions } = record.figures;
    expect(violated(record)).toEqual([]);
    expect(Number(lostPartitions?.value) > 0).toBe(pair.includes('wipe'));
    if (pair.every((name) => name === 'crash')) expect(unavailableSeconds?.value).toBeCloseTo(18, 0);
    else expect(unavailableSeconds?.atLeast).toBe(true);
  });
});

describe('objects of gigabytes', () => {
  const playWith = (settings: object, fill = 'clients') => {
    const traffic = { rate: 1, keys: { count: 1 }, sizes: { kind: 'fixed', bytes: 2e9 }, mix: { get: 1, put: 1 } };
    return play(2_000, { data: { count: 9 }, partitions: 64, settings }, [], { traffic, fill });
  };

  it('are stored and read on default settings, and the run waits for them', async () => {
    const { figures, operations } = await playWith({});
    expect(operations[0]?.requests).toBeGreaterThan(0);
    expect(figures['availability']?.value).toBe(1);
  });

  it.each([
    [{ client: { deadlineMs: 5_000 } }, 'clients', /stored within 5 s.*client\.deadlineMs$/],
    [{ client: { deadlineMs: 1_000 } }, 'bulk', /read within 1 s.*client\.deadlineMs$/],
    [{ metadata: { orphans: { graceMs: 6_000 } } }, 'clients', /stored within 6 s.*orphans\.graceMs$/],
  ])('are refused by the name of the setting %j', async (settings, fill, message) => {
    await expect(playWith(settings, fill)).rejects.toThrow(message);
  });
});
