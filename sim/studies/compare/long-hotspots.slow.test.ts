import { describe, expect, it } from 'vitest';
import { answerComparison } from '../../../reports/compare/answer.ts';
import { hotspotsSection } from '../../../reports/page/sections/hotspot-table.ts';
import { hotSpellsOf } from '../../../reports/run/spells.ts';
import { comparisonOf } from '../../audit/in-process.ts';
import { propertiesOf } from '../../base/collections.ts';
import { HOUR_MS, playScenario, TB } from '../../experiment/long-run/testdata/runs.ts';

const DISK = { seek: '10ms', bandwidthPerS: 100e6, capacity: 4 * TB };
const lose = (target: string, at = '1h') => ({ kind: 'crash', mode: 'machine', target, at });
const slow = { kind: 'slow-disk', target: 'data-5', factor: 5, at: '1h' };

async function play({ cluster, traffic, ...rest }: Record<string, unknown>) {
  const record = await playScenario({
    duration: '4s',
    cluster: { data: { count: 9, disk: DISK }, partitions: 64, stored: '25%', ...propertiesOf(cluster) },
    traffic: { rate: 9, sizes: 1_000, keys: { count: 500, popularity: { kind: 'uniform' } }, ...propertiesOf(traffic) },
    ...rest,
  });
  const run = record.longRun ?? expect.fail('no long run');
  const { headline, lines, notices } = answerComparison({
    comparison: comparisonOf([record], 'default'),
    records: [record],
  });
  const said = Object.fromEntries(lines.map(({ label, text }) => [label, text]));
  return { record, run, headline, said, notices, hot: hotSpellsOf(record) };
}

it('does not put the event with the longest moves in front of a result of another', async () => {
  const { said } = await play({
    faults: [lose('data-2'), { ...slow, factor: 20, at: '3d', duration: '1h' }],
    slo: { getP99Ms: { max: 50 } },
  });
  expect(said['result']).toMatch(/^get p99 is [^;]*$/);
});

describe('what holds the moves up', () => {
  it('is a slow disk', async () => {
    const { said, hot } = await play({ faults: [lose('data-2'), slow] });
    expect(said['moves']).toMatch(/the disk of data-5 holds them up for .*, because it is slow/);
    expect(hot.find(({ device }) => device.id === 'data-5')?.cause).toEqual({ kind: 'slow-device' });
  });

  it('is the one disk that joins', async () => {
    const cluster = { data: { count: 9, standby: 1, disk: DISK } };
    const { said, headline } = await play({ cluster, faults: [{ kind: 'add-nodes', target: 'data-10', at: '1h' }] });
    expect(headline).toMatch(/^The moves take/);
    expect(said['moves']).toMatch(/the disk of data-10 holds them up .* has the most to take in/);
    expect(said['setup']).toMatch(/^9 data nodes/);
    expect(said['where'] ?? '').not.toMatch(/full/);
  });

  it('is a thin uplink, which is busy for as long as its bytes take', async () => {
    const { said, run, record } = await play({
      cluster: { network: { rackUplinkPerS: 20e6 } },
      faults: [lose('data-2')],
    });
    expect(said['moves']).toMatch(/the uplink of rack b.* holds them up/);
    const { links = [], widthMs = 0 } = run.load ?? {};
    const seconds = (percent: number, i: number) =>
      (percent * Math.min(widthMs, Number(run.servedMs) - i * widthMs)) / 1e5;
    const incoming = links.filter(({ resource, direction }) => resource === 'uplink' && direction === 'in');
    const bytes = 20e6 * incoming.flatMap(({ copying }) => copying.map(seconds)).reduce((a, b) => a + b);
    expect(bytes / Number(record.figures['bytesMoved']?.value)).toBeCloseTo(1, 2);
    expect(hotspotsSection({ shown: [record] })?.text).toMatch(/>copying<.*>uplink of b/);
  });

  it('is the clients at noon', async () => {
    const { said, hot } = await play({
      duration: '24h',
      cluster: { data: { count: 9, disk: { ...DISK, seek: '200ms' } }, stored: '2%' },
      traffic: { rate: 18, phases: [{ kind: 'diurnal', period: '24h', swing: 0.8 }] },
      faults: [lose('data-2', '10h')],
    });
    expect(said['moves']).toMatch(/is busy with clients/);
    const atNoon = hot.filter(({ startMs, endMs }) => startMs < 12 * HOUR_MS && endMs > 12 * HOUR_MS);
    expect(atNoon.map(({ cause }) => cause?.kind)).toContain('peak');
  });
});

it('plays a slow disk for its written time, although nothing moves', async () => {
  const { hot, headline, record } = await play({ duration: '4h', faults: [{ ...slow, factor: 120, duration: '2h' }] });
  const { startMs = 0, endMs = 0 } = hot[0] ?? {};
  expect([startMs / HOUR_MS, endMs / HOUR_MS]).toEqual([expect.closeTo(1, 1), expect.closeTo(3, 1)]);
  expect(record.figures['getP99Ms']?.value).toBeGreaterThan(2 * Number(record.figures['getP99AfterMs']?.value));
  expect(headline).not.toMatch(/repair/);
});

it('says how much data a second failure leaves with one copy', async () => {
  // At full speed, the repair makes reads of the last copies time out, and that would lead the headline.
  const cluster = { backfillRate: 40e6 };
  const { headline, run } = await play({ cluster, faults: [lose('data-1'), lose('data-2', '70min')] });
  const gigabytes = Math.round((Number(run.closestCall?.partitions) * 9_000) / 3 / 64);
  expect(headline).toMatch(
    new RegExp(`^${gigabytes}\\sGB are down to their last copy for up to .*; redundancy is back`),
  );
  expect((await play({ faults: [lose('data-1'), lose('data-2', '2d')] })).headline).toMatch(
    /^The moves take [^;]* in all$/,
  );
});

it('says that the fullest disk got emptier, if an objective asks for it', async () => {
  const cluster = { data: { count: 3, standby: 3, disk: DISK }, backfillRate: 20e6 };
  const faults = [{ kind: 'add-nodes', target: ['data-4', 'data-5', 'data-6'], at: '1h' }];
  const { said, headline } = await play({ cluster, faults, slo: { fullestDisk: '50%' } });
  expect(said['where']).toMatch(/ends 1[\d.]+\s% full, against 25\s% (for data-\d )?at the start/);
  expect(said['moves']).toMatch(/limited by cluster.backfillRate/);
  expect(headline).toMatch(/objective is met/);
});

it('shows a disk that turns slow for good, and speaks of no moves', async () => {
  const { record, headline, said } = await play({ traffic: { rate: 50 }, faults: [{ ...slow, factor: 30 }] });
  expect(hotspotsSection({ shown: [record] }).text).toMatch(/>slow disk<.*>day 1, 0(0:59|1:00) to /s);
  expect([headline, ...Object.values(said)].join()).not.toMatch(/moves|time to balance/i);
  expect(said['harm']).toMatch(/is up to [\d.]+\sm?s \(on day 1, 01:00\)/);
});

it('gives no time for a last copy that stays one', async () => {
  const { headline, said } = await play({
    cluster: { data: { count: 3, disk: DISK } },
    faults: [lose('data-1'), lose('data-2')],
  });
  expect([headline, ...Object.values(said)].join()).toMatch(/last copy, with no end in sight/);
});

it('notes a nearly full disk while `where` is about the clients', async () => {
  const { said, notices } = await play({
    cluster: { stored: '55%' },
    traffic: { rate: 50 },
    slo: { getP99Ms: 20 },
    faults: [lose('data-2')],
  });
  expect(said['where']).not.toMatch(/fullest/);
  expect(JSON.stringify(notices)).toMatch(/The fullest disk, data-\d, gets [89]/);
});
