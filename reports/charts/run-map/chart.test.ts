import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { itemAt } from '../../../sim/base/collections.ts';
import type { LongRunRecord, RunRecord } from '../../../sim/record/schema.ts';
import { buildScorecard } from '../../compare/statistics/scorecard.ts';
import { indexTrials } from '../../compare/statistics/trials.ts';
import { longRecord } from '../../testdata/long-record.ts';
import { HOUR, hours, MEASURED_DAY, modelledDisk } from '../../testdata/modelled-day.ts';
import { type SyntheticOptions, syntheticComparison } from '../../testdata/synthetic.ts';
import { chartFileName } from '../chart.ts';
import { defaultViewSelection, type ViewSelection } from '../data/model.ts';
import { pageData } from '../data/page-data.ts';
import { latencyByPercentile } from '../latency-by-percentile.ts';
import { placeEventLabels } from '../parts/layers.ts';
import { tableOf } from '../table.ts';
import { runMap } from './chart.ts';
import { layOutMap } from './layout.ts';
import { type Marks, widthOf } from './marks.ts';
import { readMapAt } from './readings.ts';

function mapOf(options: SyntheticOptions, change: (record: RunRecord) => Partial<RunRecord> = () => ({})) {
  const { comparison, records } = syntheticComparison({ variants: ['ring-hash'], seeds: 1, buckets: 60, ...options });
  const changed = records.map((record) => ({ ...record, ...change(record) }));
  const rival = records.length > 1 ? 1 : -1;
  const page = pageData(indexTrials(comparison, changed), buildScorecard(comparison, records), { rival });
  const choose = (more: Partial<ViewSelection> = {}) => ({ ...defaultViewSelection(page, 1_320), ...more });
  const marks = (more?: Partial<ViewSelection>) => runMap.data(page, choose(more)) as unknown as Required<Marks>;
  return {
    page,
    records: changed,
    choose,
    marks,
    rows: page.variants[0]?.heat['data']?.rows ?? [],
    texts: (more?: Partial<ViewSelection>) => marks(more).texts.map(({ text }) => text.replace(/\s/g, ' ')),
    table: (measure: RegExp, more?: Partial<ViewSelection>) =>
      (runMap.data(page, choose({ ...more, isTable: true }))['table'] ?? []).filter((row) =>
        measure.test(`${row['measure']}`),
      ),
  };
}

/** The map of a made-up day, whose disks go from 50 % full to these fills. */
function dayOf(more: Partial<LongRunRecord> = {}, after = (_id: string): number | null => 0.5) {
  const load = 'load' in more ? more.load : MEASURED_DAY.load;
  const disks = (load ?? MEASURED_DAY.load).disks.map(({ id, host }) => {
    return { id, name: id, host, before: 0.5, after: after(id) };
  });
  return mapOf({ calm: true, buckets: 2 }, () => ({ longRun: { ...MEASURED_DAY, disks, ...more } }));
}

describe('the map of an ordinary run', () => {
  const map = mapOf({ variants: ['ring-hash', 'p2c'] });

  it('has a row for each node of both variants, by zone', () => {
    expect(map.rows.slice(0, 5).map(({ name }) => name)).toEqual(['data-1', 'data-4', 'data-7', 'data-10', 'data-2']);
    expect(map.texts().filter((text) => /^data-\d+$/.test(text))).toHaveLength(24);
    expect(layOutMap(map.page, map.choose()).height).toBeLessThan(540);
  });

  it('hatches a node while it is down, and gives it no load then', () => {
    const down = itemAt(map.rows.find(({ name }) => name === 'data-3')?.states ?? [], 0);
    expect(down).toMatchObject({ state: 'down', from: 60 });
    expect(map.marks().spans).toContainEqual(expect.objectContaining({ from: 60, fill: 'url(#state-down)' }));
    const cells = map.table(/utilisation/).filter(({ id }) => id === 'data-3');
    expect(cells.filter(({ from, to }) => Number(from) < down.to && Number(to) > down.from)).toEqual([]);
  });

  it('draws as many copied bytes as the record has', () => {
    const bars = map.table(/^copying/).filter(({ variant }) => variant === 'ring-hash');
    const drawn = sum(bars.map(({ from, to, value }) => Number(value) * (Number(to) - Number(from))));
    expect(drawn / sum(Object.values(itemAt(map.records, 0).ledger.movedBytes).flat())).toBeCloseTo(1, 2);
  });

  it('says what was copied after the traffic, and whether any data changed', () => {
    const bytesMoved = { label: 'Data moved', unit: 'bytes', better: 'lower', value: 3e6 } as const;
    const withData = (lastBytes: number, figures: RunRecord['figures'] = {}) =>
      mapOf({ calm: true }, ({ nodes }) => ({
        figures,
        nodes: nodes.map((node) => {
          const storedBytes = node.series.storedBytes.map((_, i) => (node.id === 'data-1' && i > 30 ? lastBytes : 1e6));
          return { ...node, series: { ...node.series, storedBytes } };
        }),
      })).texts();
    expect(withData(1e6)).toContain('data held, unchanged');
    expect(withData(2e6)).toEqual(expect.arrayContaining(['data held, start → end', '1 MB → 2 MB']));
    expect(withData(1e6, { bytesMoved })).toEqual(
      expect.arrayContaining(['3 MB after the end', 'data held, before the late copying']),
    );
  });

  it('reads out the row under the pointer, in the variant under it', () => {
    const layout = layOutMap(map.page, map.choose());
    const y =
      itemAt(
        itemAt(layout.blocks, 1).rowsY,
        map.rows.findIndex(({ name }) => name === 'data-3'),
      ) + 1;
    expect(readMapAt(map.page, map.choose(), y, 72)?.lines.slice(0, 2)).toEqual([
      'data-3 (zone-c) under p2c',
      expect.stringMatching(/^70 s to 75 s · down/),
    ]);
    expect(readMapAt(map.page, map.choose(), layout.height, 70)).toBeUndefined();
  });

  it('shades the warm-up, and leaves it out of the highest latency', () => {
    const { marks, texts } = mapOf({}, ({ operations }) => ({
      operations: operations.map((each) => {
        const p99Ms = each.series.p99Ms.map((_, i) => (i === 0 ? 900 : 40));
        return { ...each, series: { ...each.series, p99Ms } };
      }),
    }));
    expect(marks().spans).toContainEqual(expect.objectContaining({ from: 0, fill: 'var(--grid)' }));
    expect(texts()).toContain('up to 40 ms after warm-up');
  });

  it('has a lane of failed requests only if any failed', () => {
    const failing = (count: number) =>
      mapOf({}, ({ operations }) => ({
        operations: operations.map(({ series, ...each }) => {
          const requests = series.requests.map(() => 1_000);
          const failed = requests.map((_, i) => (i === 20 ? count : 0));
          return { ...each, series: { ...series, requests, failed, unknown: requests.map(() => 0) } };
        }),
      }));
    expect(failing(250).table(/^failed/)).toMatchObject([{ from: 100, to: 105, value: 25, unit: '% of requests' }]);
    expect(failing(0).texts()).not.toContain('failed');
  });

  it.each([368, 1_320])('keeps its texts inside a picture of %i px, also when zoomed', (widthPx) => {
    for (const zoom of [{}, { from: 100, to: 140 }]) {
      const outside = map.marks({ widthPx, ...zoom }).texts.filter(({ x, text, align }) => {
        const left = align === 'left' ? x : x - widthOf(text);
        return left < 0 || left + widthOf(text) > widthPx + 4;
      });
      expect(outside).toEqual([]);
    }
  });

  it('keeps the nodes that a fault hit among 300, and says what the other rows are', () => {
    const { rows, page, choose } = mapOf({ dataNodes: 300 });
    expect(rows.length).toBeLessThanOrEqual(30);
    expect(rows.map(({ name }) => name)).toEqual(expect.arrayContaining(['data-3', 'data-5', 'data-7']));
    expect(sum(rows.map(({ members }) => members))).toBe(300);
    expect(runMap.look(page, choose())).toMatch(/Of 300 nodes.*others of a (rack|zone)/);
  });
});

describe('the map of a long run', () => {
  it('has a row for each disk and busy link, split into clients and copying', () => {
    const { rows, page } = dayOf();
    expect(page.time).toMatchObject({ clock: 'run', end: 24 });
    expect(rows.map(({ name }) => name)).toEqual(['data-1', 'data-2', 'data-3', 'uplink of b/r1']);
    const { utilisation, clients, copying } = itemAt(rows, 1).load;
    expect([utilisation[3], clients[3], copying[3]]).toEqual([0.9, 0.2, 0.7]);
  });

  it('says over how long its cells are means', () => {
    const { page, choose } = dayOf();
    expect(runMap.look(page, choose())).toMatch(/means over (1\sh|60\smin)/);
  });

  it('labels a hot block once, though two disks share it', () => {
    expect(
      dayOf()
        .texts()
        .filter((text) => text === 'peak traffic'),
    ).toHaveLength(1);
  });

  it('makes a name bold only while it is hot in the chosen time, and says so', () => {
    const { page, choose, marks } = dayOf();
    const bold = (from: number, to: number) =>
      marks({ from, to }).texts.flatMap(({ text, weight }) => (weight > 400 && /^data-\d$/.test(text) ? text : []));
    expect([bold(0, 24), bold(0, 8), bold(15, 24)]).toEqual([['data-1', 'data-2'], ['data-2'], []]);
    expect(runMap.look(page, choose())).toContain('A bold name is hot');
  });

  it('labels no event at a false time, as the other time charts', () => {
    const crash = { atMs: HOUR, what: 'data-2 lost', fault: { kind: 'crash', targets: ['data-2'] } };
    const { page, choose, texts } = dayOf({ events: [crash, ...MEASURED_DAY.events] });
    const expected = {
      0: ['data-2 lost', 'data-3 slow'],
      17: ['data-3 slow'],
      19: ['data-3 slow (began earlier)'],
      21: [],
    };
    for (const [from, labels] of Object.entries(expected)) {
      const inChart = placeEventLabels(page.variants[0]?.bands ?? [], choose({ from: Number(from) }));
      expect(inChart.map(({ label }) => label)).toEqual(labels);
      expect(texts({ from: Number(from) }).filter((text) => /^data-\d (lost|slow)/.test(text))).toEqual(labels);
    }
  });

  it('says on a phone too that the bars ignore the chosen time', () => {
    expect(dayOf().texts({ from: 3, widthPx: 368 })).toContain('fill, whole run');
  });

  it('writes the asked latency at each window, and no other', () => {
    const { table, texts } = dayOf();
    expect(table(/p99/).map(({ from, value }) => [from, value])).toEqual([
      [3, 60],
      [12, 240],
      [19, 90],
    ]);
    expect(texts()).toEqual(expect.arrayContaining(['60 ms', '240 ms', '90 ms', 'up to 240 ms']));
  });

  it('writes a latency before its dot if it would cover the next dot', () => {
    const offsetOf = (gapMs: number) => {
      const windows = MEASURED_DAY.windows
        .slice(0, 2)
        .map((each, i) => ({ ...each, atMs: 12 * HOUR + (1 - i) * gapMs }));
      const { texts, dots } = dayOf({ windows }).marks();
      expect(dots).toHaveLength(2);
      return texts.find(({ text }) => /^240\sms$/.test(text))?.x;
    };
    expect(offsetOf(0.2 * HOUR)).toBeLessThan(Number(offsetOf(0)) - widthOf('240 ms'));
  });

  it('gives each disk its fill at the start and at the end, and the fullest one even if it is unchanged', () => {
    const fills: Record<string, number | null> = { 'data-1': null, 'data-2': 0.4, 'data-3': 0.5 };
    const texts = dayOf({}, (id) => fills[id] ?? null).texts();
    expect(texts.filter((text) => /^\d+ %/.test(text))).toEqual(['50 % → 0 %', '50 % → 40 %', '50 %']);
  });

  it('marks the share of requests that failed at the worst moment', () => {
    const worstAvailability = { label: 'Worst', unit: 'fraction', better: 'higher', value: 0.75 } as const;
    const longRun = { ...MEASURED_DAY, leastAvailableAtMs: 5 * HOUR };
    const { table } = mapOf({ calm: true, buckets: 2 }, () => ({ longRun, figures: { worstAvailability } }));
    expect(table(/^failed/)).toMatchObject([{ from: 5, value: 25 }]);
  });

  it('has the highest fill that a disk passes on the way', () => {
    const bytes = { keptBytes: [50, 50, 50], gainedBytes: [0, 30, 0], givenBytes: [], fairBytes: [], state: [] };
    const nodes = [{ id: 'data-1', capacityBytes: 100, ...bytes }];
    const { rows } = dayOf({ holdings: { atMs: [0, HOUR, 2 * HOUR], nodes, peakToMean: [], lastByteMs: null } });
    expect(rows[0]?.data).toEqual({ start: 0.5, end: 0.5, peak: 0.8 });
  });

  it('gives the peak that the answer names, although it lies between two samples', () => {
    const bytes = { keptBytes: [50, 50, 50], gainedBytes: [0, 30, 10], givenBytes: [], fairBytes: [], state: [] };
    const nodes = [{ id: 'data-1', capacityBytes: 100, ...bytes }];
    const { table, texts } = dayOf({
      addedBytes: 1,
      holdings: { atMs: [0, HOUR, 2 * HOUR], nodes, peakToMean: [], lastByteMs: null },
      peak: { atMs: 1.5 * HOUR, disk: 'data-1', fill: 0.83 },
    });
    expect(table(/^fullest/).map(({ value }) => value)).toEqual([50, 80, 83, 60, 60]);
    expect(texts()).toContain('up to 83 %, ends at 60 %');
  });

  it('draws the fullest disk above the rows, and to the end of the run', () => {
    const bytes = { keptBytes: [50, 50], gainedBytes: [0, 10], givenBytes: [], fairBytes: [], state: [] };
    const nodes = [{ id: 'data-1', capacityBytes: 100, ...bytes }];
    const holdings = { atMs: [0, HOUR], nodes, peakToMean: [], lastByteMs: null };
    const { page, choose, marks } = dayOf({ addedBytes: 1, holdings });
    const last = marks().curves.findLast(({ curve }) => curve.includes('fullest'));
    expect(last?.at).toBe(page.time.end);
    expect(last?.y).toBeLessThan(itemAt(itemAt(layOutMap(page, choose()).blocks, 0).rowsY, 0));
  });

  it('marks a disk that ends above its limit', () => {
    const legendOf = (fill: number) => {
      const { page, choose } = dayOf({}, (id) => (id === 'data-2' ? fill : 0.5));
      return runMap.legend?.(page, choose()).flatMap(([, , label]) => (label.includes('limit') ? label : []));
    };
    expect(legendOf(0.97)).toEqual([expect.stringMatching(/^above the limit of 9\d\s%$/)]);
    expect(legendOf(0.7)).toEqual([]);
  });

  it('draws the bytes of a real repair, from the fault on, and the lost disk as down from then', async () => {
    const { longRun, figures } = await longRecord('heal-a-terabyte.yaml', 'a', 1, {
      faults: [{ kind: 'crash', target: 'data-1', at: '10s' }],
    });
    const { table, rows, page } = mapOf({ calm: true, buckets: 2 }, () => ({ longRun }));
    const { msPerUnit } = page.time;
    const { atMs } = itemAt(longRun.events, 0);
    const bars = table(/^copying \(repair\)/);
    const bytes = bars.map(({ from, to, value }) => (Number(value) * (Number(to) - Number(from)) * msPerUnit) / 1_000);
    expect(sum(bytes) / Number(figures['bytesMoved']?.value)).toBeCloseTo(1, 1);
    expect(Number(bars[0]?.['from']) * msPerUnit).toBeGreaterThanOrEqual(atMs);
    expect(rows.flatMap(({ states }) => states)).toMatchObject([{ from: atMs / msPerUnit, to: page.time.end }]);
  });

  it('shows the busiest disk of each rack among 1,000, and keeps rows for the hottest, fullest and faulty', () => {
    const disks = Array.from({ length: 1_000 }, (_, i) => modelledDisk(i + 1, hours(Math.floor(i / 20))));
    const { rows } = dayOf({ load: { ...MEASURED_DAY.load, disks, links: [] } }, (id) => (id === 'data-7' ? 0.9 : 0.5));
    expect(rows.map(({ name }) => name)).toEqual(expect.arrayContaining(['data-3', 'data-7', 'data-981']));
    const shared = rows.filter(({ members }) => members > 1);
    expect(shared).toMatchObject(Array(3).fill({ name: /^r1 ×3\d\d$/, data: { end: 0.5 } }));
    expect(shared.map(({ load }) => load.utilisation[0])).toEqual([0.49, 0.49, 0.49]);
  });

  it('counts the events whose names do not fit', () => {
    const events = Array.from({ length: 20 }, (_, i) => ({ atMs: (i * HOUR) / 10, what: `data-${i} restarted` }));
    const texts = dayOf({ events }).texts();
    const named = texts.filter((text) => text.endsWith('restarted')).length;
    expect(texts).toContain(`+ ${20 - named} events`);
  });

  it('has the events, fills and latency of a record that is too old for a load', () => {
    const { texts, page, choose, marks } = dayOf({ load: undefined }, () => 0.6);
    expect(texts()).toEqual(expect.arrayContaining(['data-3 slow', '50 % → 60 %', '240 ms']));
    expect(runMap.look(page, choose())).toContain('holds no load');
    expect(JSON.stringify(marks())).not.toContain('null');
  });
});

describe('a saved file', () => {
  it('is named after the variants, the switches and the time, without a path', () => {
    const { page, choose } = mapOf({ variants: ['a', '../b:c', 'größe'] });
    const nameOf = (more: Partial<ViewSelection>) => chartFileName(runMap, { ...page, scenario: 's' }, choose(more));
    expect([nameOf({ variant: 1 }), nameOf({ variant: 2, heat: 'queue', from: 1.5, to: 9 })]).toEqual([
      's_heatmap_a_-b-c_utilisation_data_whole-run',
      's_heatmap_a_größe_queue_data_1-5-s-to-9-s',
    ]);
  });

  it('says which time its percentiles cover, whatever is chosen', () => {
    const periods = [mapOf({}), dayOf()].map(({ page, choose }) => {
      const { columns, rows } = tableOf(latencyByPercentile, page, choose({ from: 3 }));
      return rows[0]?.[columns.findIndex(({ title }) => title === 'period')];
    });
    expect(periods).toEqual(['whole run', 'worst window']);
  });
});
