import { expect, it } from 'vitest';
import type { HarmedRequestsRecord, Hotspot, RunRecord } from '../../../sim/record/schema.ts';
import { answerComparison, hotspotTableRows } from '../../compare/answer.ts';
import { comparing } from '../../testdata/comparing.ts';
import { withHeat } from '../../testdata/heat.ts';
import { MODELLED_DAY } from '../../testdata/modelled-day.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { hotspotsSection } from './hotspot-table.ts';

const KEY = { kind: 'key', firstKey: 'logo' } as const;
const busy = (share: number) => ({ busy: { share } });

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
  const scenario = { ...record.scenario, warmupMs: 500, durationMs: 9_000, slo: [], ...limits };
  return withHeat(record, { ...parts, scenario });
}

it('has one row for a key, its partition and its nodes, with the time and load of the nodes', () => {
  const hotspots = [
    hot('7', 0, null, { subject: 'partition', cause: { kind: 'requests' } }),
    hot('logo', 0, null, { subject: 'key', cause: { ...KEY, tenant: 'web' } }),
    hot('a', 2_000, 5_000),
    hot('b', 2_000, 5_000, busy(0.9)),
  ];
  const row = {
    cause: KEY,
    names: ['a', 'b'],
    span: { startMs: 2_000, endMs: 5_000 },
    busyShare: expect.closeTo(0.95),
  };
  expect(hotspotTableRows(run({ hotspots }))).toMatchObject([row]);
});

it('gives separate spells a row each, and lists those of the warm-up last', () => {
  const hotspots = [hot('a', 0, 2_500), hot('a', 6_000, null)];
  const record = run({ hotspots }, { warmupMs: 3_000 });
  expect(hotspotTableRows(record).map(({ span }) => span.startMs)).toEqual([6_000, 0]);
  expect(hotspotsSection({ shown: [record] }).text).toMatch(/data-from-ms="0" data-to-ms="2500".*during warm-up/);
});

it('ranks a row by its hottest spell, and gives that beside the mean', () => {
  const hotspots = [
    hot('a', 1_000, 4_000, busy(0.98)),
    hot('b', 1_000, 4_000, busy(0.86)),
    hot('c', 6_000, 9_000, busy(0.95)),
  ];
  expect(hotspotsSection({ shown: [run({ hotspots })] }).text).toMatch(/>92.%; one spell 98.%<.*>95.%</s);
});

it('gives each spell a row with its time, the hottest first', () => {
  const hotspots = Array.from({ length: 14 }, (_, i) =>
    hot(`n${i}`, 4_000 * i, 4_000 * i + 3_000, busy(0.86 + i / 100)),
  );
  const { text } = hotspotsSection({ shown: [run({ hotspots }, { durationMs: 60_000 })] });
  const nodes = Array.from(text.matchAll(/data-from-ms=.*?data-hot="(\w+)"/g), ([, id]) => id);
  expect(nodes).toEqual(hotspots.map(({ id }) => id).reverse());
});

it('says how many rows it leaves out to keep the page small', () => {
  const hotspots = Array.from({ length: 14 }, (_, i) => hot(`n${i}`, 4_000 * i, 4_000 * i + 3_000));
  const { text } = hotspotsSection({ shown: new Array(25).fill(run({ hotspots }, { durationMs: 60_000 })) });
  expect(text.match(/data-hot=/g)).toHaveLength(300);
  expect(text).toContain('leaves out 2 further rows');
});

it('names the busiest device if nothing is hot', () => {
  const uneven = [hot('a', 2_000, 5_000, busy(0.799))];
  const { text } = hotspotsSection({ shown: [run({ uneven })] });
  expect(text).toMatch(/the busiest is a, with 79\s% from 2\ss.*uneven from the key logo: a is/s);
  expect(text).not.toContain('<table');
});

it('counts a request in one row, and only if its node was hot then', () => {
  const hotspots = [hot('a', 0, 2_000), hot('a', 4_000, 7_000, { cause: { kind: 'repair' } })];
  const overloads = [{ startMs: 10_000, endMs: 13_000, busyShare: 1, harm: { requests: 316, share: 1 } }];
  const blamed = (fromMs: number, toMs: number) =>
    hotspotTableRows(
      run({ hotspots, overloads, harmed: [harm('availability', 6, fromMs, toMs)] }, { durationMs: 20_000 }),
    )
      .filter(({ harmed }) => harmed > 0)
      .map(({ cause, harmed }) => [cause?.kind ?? 'overload', harmed]);
  expect(blamed(3_500, 6_000)).toEqual([['repair', 6]]);
  expect(blamed(10_000, 12_000)).toEqual([['overload', 6]]);
  expect(blamed(12_500, 15_000)).toEqual([]);
  expect(blamed(8_000, 9_000)).toEqual([]);
});

it('does not claim that nobody was harmed if the record cannot tell', () => {
  const shown = [run({ hotspots: [hot('a', 6_000, null)], harmed: [harm('availability', 6, 1_000, 7_000)] })];
  expect(hotspotsSection({ shown }).text).toContain('>up to 6<');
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
  const section = hotspotsSection({ shown: [run({ hotspots: [hot('a', 0, null)] }, limits)] }).text;
  expect(section).toContain(heading);
  expect(section).not.toContain('316');
});

it('has the time and load that the answer gives for the symptom', () => {
  const scenario = { slo: [{ figure: 'getP99Ms', max: 90 }], warmupMs: 0, durationMs: 9_000 };
  const { comparison, records } = comparing({ getP99Ms: { only: [900] } }, scenario);
  const hotspots = [hot('a', 1_000, 5_000, { cause: { kind: 'slow-device' }, ...busy(0.96) })];
  const shown = records.map((record) => withHeat(record, { hotspots, harmed: [harm('getP99Ms', 50)] }));
  const { leads } = answerComparison({ comparison, records: shown });
  expect(leads.flatMap(({ why }) => why)).toContain('the slow reads waited for a, which was 96 % busy from 1 s to 5 s');
  expect(hotspotsSection({ shown }).text).toMatch(/1\ss to 5\ss.*96\s%/);
});

it('shows an overload beside a hotspot, even if it harmed nobody', () => {
  const overloads = [{ startMs: 0, endMs: 2_000, busyShare: 0.8, tenant: 'web', harm: { requests: 0, share: 0 } }];
  const { text } = hotspotsSection({ shown: [run({ hotspots: [hot('a', 5_000, 8_000)], overloads })] });
  expect(text).toMatch(/>key logo<.*>overload from tenant web</s);
});

it('shows the window of a long run whose record lacks the load of its hours', () => {
  const shown = [run({ hotspots: [hot('a', 1_000, 5_000)], longRun: { ...MODELLED_DAY, load: undefined } })];
  expect(hotspotsSection({ shown }).text).toMatch(/key logo.*day 1, 12:00, measured/s);
});
