import { beforeAll, expect, it } from 'vitest';
import { cutShort } from '../../../reports/testdata/comparing.ts';
import { MODELLED_DAY } from '../../../reports/testdata/modelled-day.ts';
import { syntheticComparison } from '../../../reports/testdata/synthetic.ts';
import { mapValues } from '../../base/collections.ts';
import type { RunRecord } from '../../record/schema.ts';
import { figureChangeOf, findRejection, headroomInStdDevs } from './judge.ts';

const FAST = { figure: 'getP99Ms', max: 100 };

let record: RunRecord;
beforeAll(() => {
  [record] = syntheticComparison({ variants: ['only'], seeds: 1, dataNodes: 3, buckets: 2, calm: true }).records as [
    RunRecord,
  ];
});

function run(values: Record<string, number | null>, bytesInTraffic = 0, sent = 1_000): RunRecord {
  const figures = mapValues(
    { getP99Ms: 50, availability: 1, ...values },
    (value) => ({ label: '', unit: 'ms', better: 'lower', value }) as const,
  );
  const harmed = Object.entries(values)
    .filter(([figure]) => figure.endsWith('availability'))
    .map(([figure, share]) => ({ figure, requests: Math.round(sent * (1 - (share ?? 1))), causes: [] }));
  return {
    ...record,
    operations: [],
    harmed,
    figures,
    ledger: { ...record.ledger, movedBytes: { repair: [bytesInTraffic] } },
  };
}

it.each([
  ['loses none', 1, 1, [], undefined],
  ['loses the slow requests', 1, 0.98, [], 'loses-requests'],
  ['loses them within an objective on availability', 1, 0.98, [0.9], 'loses-requests'],
  ['goes on losing requests', 0.8, 0.9, [], 'loses-requests'],
  ['goes on losing as many as an objective allows', 0.95, 0.95, [0.9], undefined],
])('judges a change that meets a latency and %s', (_what, before, after, limits, kind) => {
  const objectives = [FAST, ...limits.map((min) => ({ figure: 'availability', min }))];
  expect(findRejection(run({ availability: after }), run({ availability: before }), objectives)?.kind).toBe(kind);
});

it.each([5_000, 500_000])('rejects a change that loses 50 of %i requests, but not one that loses 2', (sent) => {
  const losing = (lost: number) =>
    findRejection(run({ availability: 1 - lost / sent }, 0, sent), run({}), [FAST])?.kind;
  expect([losing(50), losing(2)]).toEqual(['loses-requests', undefined]);
});

it('lets another tenant lose a few requests, and many only if its objective allows that', () => {
  const tenants = (batch: number) => run({ 'web.getP99Ms': 9, 'web.availability': 1, 'batch.availability': batch });
  const objectives = [{ ...FAST, figure: 'web.getP99Ms' }];
  expect(findRejection(tenants(0.97), tenants(1), objectives)).toBeNull();
  expect(findRejection(tenants(0.9), tenants(1), objectives)).toMatchObject({ figure: 'batch.availability' });
  expect(
    findRejection(tenants(0.9), tenants(1), [...objectives, { figure: 'batch.availability', min: 0.5 }]),
  ).toBeNull();
});

it('rejects a change that puts off most copies until the traffic has ended', () => {
  const moved = (inTraffic: number) => run({ bytesMoved: 100 }, inTraffic);
  expect(findRejection(moved(60), moved(100), [FAST])).toBeNull();
  expect(findRejection(moved(40), moved(100), [FAST])?.kind).toBe('postpones');
});

it('rejects a change that violates a check', () => {
  const checks = record.checks.map((check) => ({ ...check, verdict: 'violated' as const }));
  expect(findRejection({ ...run({}), checks }, run({}), [FAST])?.kind).toBe('violates');
});

it('sees little headroom where a few more slow requests would lift a low percentile', () => {
  const withSlow = (requests: number) => ({ ...run({}), harmed: [{ figure: 'getP99Ms', requests, answered: 2_000 }] });
  expect(headroomInStdDevs([12, 16, 20].map(withSlow), [FAST])).toBe(1);
  expect(headroomInStdDevs([1, 2, 3].map(withSlow), [FAST])).toBe(18);
});

it('ignores an objective that never has a sample, but not one that loses its samples', () => {
  const objectives = [FAST, { figure: 'putP99Ms', max: 100 }];
  expect(findRejection(run({}), run({}), objectives)).toBeNull();
  expect(findRejection(run({}), run({ putP99Ms: 500 }), objectives)?.kind).toBe('misses');
});

it('does not blame a change for the losses of a load that sent no request', () => {
  const idle = run({ 'batch.getP99Ms': null, 'batch.availability': null });
  expect(findRejection(idle, idle, [FAST, { ...FAST, figure: 'batch.getP99Ms' }])).toBeNull();
});

it.each([
  [0, 1, 'unfit'],
  [2, 3, 'unfit'],
  [2, 2, undefined],
])('judges a change from %i to %i partitions with lost data', (before, after, kind) => {
  expect(findRejection(run({ lostPartitions: after }), run({ lostPartitions: before }), [FAST])?.kind).toBe(kind);
});

it('rejects a change that leaves the question unfinished, unless the untreated run did too', () => {
  const done = { ...run({ timeToDrainMs: 5 }), scenario: { ...record.scenario, answeredBy: ['timeToDrainMs'] } };
  const [cut = done] = cutShort([done], 'only');
  expect(findRejection(cut, done, [])).toMatchObject({ kind: 'unfit', why: 'did not finish' });
  expect(findRejection(cut, cut, [])).toBeNull();
});

it.each([
  ['peaks if the disks start within the limit', 0.5, { before: 0.94, after: 0.86 }],
  ['final values if a disk starts above the limit', 0.85, { before: 0.9, after: 0.7 }],
])('compares the fullest disk by its %s', (_, startFill, change) => {
  const filled = (value: number, onTheWay: number): RunRecord => ({
    ...record,
    scenario: { ...record.scenario, slo: [{ figure: 'fullestDisk', max: 0.8 }] },
    longRun: { ...MODELLED_DAY, disks: MODELLED_DAY.disks.map((disk) => ({ ...disk, before: startFill })) },
    figures: { fullestDisk: { label: '', unit: 'fraction', better: 'lower', value, onTheWay } },
  });
  expect(figureChangeOf('fullestDisk', [filled(0.9, 0.94)], [filled(0.7, 0.86)])).toMatchObject(change);
});
