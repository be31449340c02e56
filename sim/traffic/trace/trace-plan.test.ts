import { describe, expect, it } from 'vitest';
import { formatNotice } from '../../../reports/answer/notices.ts';
import type { TraceSpec } from '../schema.ts';
import { drain, testStreams } from '../testdata/traffic.ts';
import { withoutRanges } from './ranges.ts';
import type { Trace } from './trace.ts';
import { TracePlan } from './trace-plan.ts';

/** A request every 100 ms for 10 s, each tenth a put; the i-th answer took i ms, but each seventh line lacks it. */
const COUNT = 100;
const column = (of: (i: number) => number) => Array.from({ length: COUNT }, (_, i) => of(i));
const trace: Trace = {
  origin: {
    path: 'a.log',
    format: 'made-up',
    bytes: 1,
    sha256: '',
    startMs: 0,
    lines: COUNT,
    badLines: 0,
    otherLines: 0,
    notices: [],
    outOfOrder: 0,
  },
  count: COUNT,
  durationMs: 10_000,
  timeMs: Float64Array.from(column((i) => i * 100)),
  key: new Uint32Array(COUNT),
  op: Uint8Array.from(column((i) => (i % 10 === 9 ? 1 : 0))),
  sizeBytes: new Float64Array(COUNT).fill(10),
  client: new Int32Array(COUNT),
  tookMs: Float32Array.from(column((i) => (i % 7 === 0 ? -1 : i))),
  clientCount: 1,
  keys: ['a'],
  keySizeBytes: Float64Array.of(10),
  storedBefore: Uint8Array.of(1),
};

const planOf = (fields: Partial<TraceSpec> = {}, limitMs = Number.POSITIVE_INFINITY, of = trace) =>
  new TracePlan(
    of,
    { trace: 'a.log', timeScale: 1, sample: 1, loops: 1, maxBadLines: 0, clients: 9, ...fields },
    limitMs,
  );

describe('objects larger than the store may hold', () => {
  it('are reduced to the limit, and counted in a note', () => {
    const large = {
      ...trace,
      keySizeBytes: Float64Array.of(9e9),
      sizeBytes: trace.sizeBytes.map((_, i) => (i === 9 ? 8e9 : -1)),
    };
    const plan = planOf({ largest: 2e6 }, 1_000, large);
    expect([...plan.keySpace]).toEqual([{ key: 'a', sizeBytes: 2e6 }]);
    expect(drain(plan.source(testStreams('a'))).map(({ sizeBytes }) => sizeBytes)).toEqual(Array(10).fill(2e6));
    expect(plan.notices.map(formatNotice)).toEqual([
      expect.stringMatching(/^objects larger than 2 MB, 1 of 1, are reduced to that size/),
    ]);
    expect(planOf({ largest: 2e6 }).notices).toEqual([]);
  });
});

describe('the response times of a log', () => {
  const gets = (from: number, until: number) =>
    column((i) => i)
      .slice(from, until)
      .filter((i) => i % 10 !== 9 && i % 7 !== 0);

  it('are those of the requests that are played, by operation', () => {
    expect(planOf({}, 3_000).logged(1_000)).toEqual({
      timeScale: 1,
      covers: expect.stringContaining('to the last byte sent'),
      answers: [
        { op: 'get', tookMs: gets(10, 30) },
        { op: 'put', tookMs: [19, 29] },
      ],
    });
  });

  it('are found by the time at which they are played', () => {
    const logged = planOf({ timeScale: 5 }, 1_000).logged(200);
    expect([logged?.timeScale, logged?.answers[0]?.tookMs]).toEqual([5, gets(10, 50)]);
  });

  it('count once, however often their requests are played', () => {
    expect(planOf({ loops: 4 }).logged(0)?.answers[0]?.tookMs).toEqual(gets(0, COUNT));
  });

  it('are undefined if the replayed part has none', () => {
    const { tookMs, ...silent } = trace;
    expect(planOf({}, 1_000, silent).logged(0)).toBeUndefined();
    expect(planOf({}, 100).logged(0)).toBeUndefined();
  });
});

describe('ranges', () => {
  const ranged = {
    ...trace,
    op: new Uint8Array(COUNT),
    keySizeBytes: Float64Array.of(1_000),
    rangeBytes: Float64Array.from(column((i) => (i === 1 ? -1 : 100))),
    firstByte: Float64Array.from(column((i) => (i === 0 ? 250 : -1))),
  };

  it('are played at their size: from the logged byte, or all over the object', () => {
    const source = planOf({}, 10_000, ranged).source(testStreams('ranges'));
    const [logged, whole, ...others] = Array.from({ length: COUNT }, () => source.next()?.detail?.range);
    expect([logged, whole]).toEqual([{ startBytes: 250, lengthBytes: 100 }, undefined]);
    expect(new Set(others.map((range) => range?.startBytes))).toEqual(new Set(column((i) => (i % 10) * 100)));
  });

  it('move as many bytes in a profile', () => {
    expect([...withoutRanges(ranged).keySizeBytes]).toEqual([(99 * 100 + 1_000) / 100]);
  });
});
