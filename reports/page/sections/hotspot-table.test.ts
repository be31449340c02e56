import { expect, it } from 'vitest';
import type { HarmedRequestsRecord, Hotspot, RunRecord } from '../../../sim/record/schema.ts';
import { answerComparison, hotspotTableRows } from '../../compare/answer.ts';
import { comparing } from '../../testdata/comparing.ts';
import { MODELLED_DAY } from '../../testdata/modelled-day.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { hotspotsSection } from './hotspot-table.ts';

const KEY = { kind: 'key', firstKey: 'logo' } as const;
const busy = (share: number) => ({ busy: { share, isSaturated: true } });

function hot(id: string, startMs: number, endMs: number | null, more: Partial<Hotspot> = {}): Hotspot {
  const usual = { peakFactor: 3, meanFactor: 3, ended: '', cause: KEY, harm: { requests: 316, share: 1 } };
  return { subject: 'node', id, startMs, endMs, keys: [{ key: 'logo', share: 0.4 }], ...usual, ...busy(1), ...more };
}

function harm(figure: string, requests: number, fromMs = 2_000, toMs = 4_000): HarmedRequestsRecord {
  const nodes = [{ id: 'a', count: requests }];
  return { figure, requests, causes: [{ role: 'data', how: 'slow', requests, nodes, nodeCount: 1, fromMs, toMs }] };
}

function run(parts: Partial<RunRecord>, limits: Partial<RunRecord['scenario']> = {}): RunRecord {
  const record = syntheticRecord('only', 1);
  return {
    ...record,
    ...parts,
    scenario: { ...record.scenario, warmupMs: 500, durationMs: 9_000, slo: [], ...limits },
  };
}

it('has one row for a key, its partition and its nodes, with the time and load of the nodes', () => {
  const hotspots = [
    hot('7', 0, null, { subject: 'partition', cause: { kind: 'requests' } }),
    hot('logo', 0, null, { subject: 'key', cause: { ...KEY, tenant: 'web' } }),
    hot('a', 2_000, 5_000),
    hot('b', 1_000, 4_000, busy(0.5)),
    hot('warming', 0, 400),
  ];
  const row = { cause: KEY, names: ['a', 'b'], span: { startMs: 1_000, endMs: 5_000 }, busyShare: 0.75 };
  expect(hotspotTableRows(run({ hotspots }))).toMatchObject([row]);
  expect(hotspotTableRows(run({ hotspots: hotspots.map(({ cause, ...older }) => older) }))).toMatchObject([row]);
});

it('says that a hotspot paused', () => {
  expect(hotspotTableRows(run({ hotspots: [hot('a', 1_000, 2_000), hot('a', 8_000, null)] }))).toMatchObject([
    { span: { startMs: 1_000, endMs: 9_000, hasPause: true } },
  ]);
});

it('counts a request in one row, and only if its node was hot then', () => {
  const hotspots = [hot('a', 1_000, 2_500), hot('a', 2_500, 5_000, { cause: { kind: 'repair' } })];
  const overloads = [{ startMs: 3_900, endMs: 7_000, busyShare: 1, harm: { requests: 316, share: 1 } }];
  const blamed = (fromMs: number, toMs: number) =>
    hotspotTableRows(run({ hotspots, overloads, harmed: [harm('availability', 6, fromMs, toMs)] }))
      .filter(({ harmed }) => harmed > 0)
      .map(({ cause, harmed }) => [cause?.kind ?? 'overload', harmed]);
  expect(blamed(2_000, 4_000)).toEqual([['repair', 6]]);
  expect(blamed(5_000, 7_000)).toEqual([['overload', 6]]);
  expect(blamed(6_500, 9_000)).toEqual([]);
  expect(blamed(8_000, 9_000)).toEqual([]);
});

it('adds reads, writes and lost requests, each once', () => {
  const counts = {
    availability: 1,
    'web.availability': 1,
    getP99Ms: 20,
    'web.getP99Ms': 10,
    putP99Ms: 300,
    getP50Ms: 900,
  };
  const harmed = Object.entries(counts).map(([figure, requests]) => harm(figure, requests));
  const hotspots = [hot('a', 0, null)];
  expect(hotspotTableRows(run({ hotspots, harmed }))).toMatchObject([{ harmed: 321 }]);
  const withLimit = run({ hotspots, harmed: [...harmed, harm('harmedRequests', 4)] }, { slowAboveMs: 500 });
  expect(hotspotTableRows(withLimit)).toMatchObject([{ harmed: 5 }]);
});

it.each([
  [{}, '>Failed there'],
  [{ slo: [{ figure: 'getP50Ms', max: 9 }] }, '>Failed there'],
  [{ slo: [{ figure: 'getP99Ms', max: 90 }] }, '>Slow or failed there'],
])('heads the count by what is known, and shows no count of attempts: %j', (limits, heading) => {
  const section = hotspotsSection({ shown: [run({ hotspots: [hot('a', 0, null)] }, limits)] })?.text;
  expect(section).toContain(heading);
  expect(section).not.toContain('316');
});

it('has the time and load that the answer gives for the symptom', () => {
  const scenario = { slo: [{ figure: 'getP99Ms', max: 90 }], warmupMs: 0, durationMs: 9_000 };
  const { comparison, records } = comparing({ getP99Ms: { only: [900] } }, scenario);
  const hotspots = [hot('a', 1_000, 5_000, { cause: { kind: 'slow-device' }, ...busy(0.96) })];
  const shown = records.map((record) => ({ ...record, hotspots, harmed: [harm('getP99Ms', 50)] }));
  const { leads } = answerComparison({ comparison, records: shown });
  expect(leads.flatMap(({ why }) => why)).toContain('the slow reads waited for a, which was 96 % busy from 1 s to 5 s');
  expect(hotspotsSection({ shown })?.text).toMatch(/1\ss to 5\ss.*96\s%/);
});

it.each([
  [0.8, 0, false],
  [0.8, 50, true],
  [0.95, 0, true],
])('shows beside a hotspot a cluster that is %d busy, with %d slow attempts: %s', (busyShare, requests, isShown) => {
  const overloads = [{ startMs: 1_000, endMs: 3_000, busyShare, harm: { requests, share: 0 } }];
  const text = hotspotsSection({ shown: [run({ hotspots: [hot('a', 4_000, 6_000)], overloads })] })?.text;
  expect(text).toContain('the key logo');
  expect(text?.includes('the cluster is')).toBe(isShown);
});

it.each([
  [[{ figure: 'getP99Ms', max: 90 }], 'full, harmed nobody'],
  [[], 'full for a while'],
])('has a row for a disk that was full, although no node was a hotspot: %#', (slo, cause) => {
  const { buckets } = run({});
  const utilisation = Array.from({ length: buckets.count }, () => 0.9);
  const resources = [
    { resource: 'disk' as const, role: 'data' as const, owner: 'a', owners: 9, nodes: ['a'], utilisation },
  ];
  const shown = [run({ hotspots: [], resources, harmed: [] }, { slo })];
  expect(hotspotsSection({ shown })?.text).toContain(`>${cause}<`);
});

it('shows the window of a long run whose record lacks the load of its hours', () => {
  const shown = [run({ hotspots: [hot('a', 1_000, 5_000)], longRun: { ...MODELLED_DAY, load: undefined } })];
  expect(hotspotsSection({ shown })?.text).toMatch(/When in the window.*the key logo.*1\ss to 5\ss/s);
});
