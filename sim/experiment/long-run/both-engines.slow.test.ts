import { describe, expect, it } from 'vitest';
import { propertiesOf } from '../../base/collections.ts';
import { judgeRun, type RunRecord } from '../../record/schema.ts';
import { BASE, ROWS } from './testdata/both-engines.ts';
import { drawBusyDisks } from './testdata/busy-disks.ts';
import { KNOWN_DIFFERENCES, NOTES } from './testdata/known-differences.ts';
import { playScenario } from './testdata/runs.ts';

const DRAWN = await drawBusyDisks(143, 16);

/** The ratio of the larger value to the smaller, and the absolute difference, that count as agreement. */
const TOLERANCE: Record<string, [ratio: number, difference: number]> = {
  bytesMoved: [1.15, 5e6],
  timeToBalanceMs: [1.25, 2_000],
  timeToFullRedundancyMs: [1.25, 2_000],
  ownedPeakToMean: [1.15, 0],
  lostPartitions: [1, 0],
  unavailableSeconds: [1.25, 2],
  // This one is compared by the share that fails.
  availability: [1.25, 0.01],
  getP99Ms: [1.5, 10],
  putP99Ms: [1.5, 10],
  cacheHitRatio: [1, 0.1],
  bytesBetweenZonesPerOp: [1.1, 0],
  bytesMovedBetweenZones: [1.1, 0],
};

/** The short run of CI plays these rows. */
const SAMPLE = [
  'fault/zone-a',
  'moment/failed-count',
  'write/inserts',
  'onset/stutter',
  'traffic/closed-loop',
  'heat/hot-keys',
  'slow-disk/small-blocks',
  'zones/4+2-near-loss',
  ...Object.keys(DRAWN).slice(0, 1),
];

function scenarioOf(row: object, isLong: boolean) {
  const scenario = JSON.parse(JSON.stringify(BASE));
  for (const [path, value] of Object.entries(row)) {
    const keys = path.split('.');
    let part = scenario;
    for (const key of keys.slice(0, -1)) part = part[key] ??= {};
    part[keys.at(-1) ?? ''] = structuredClone(value);
  }
  const loads = Object.values<typeof BASE.traffic>(scenario.traffic.loads ?? [scenario.traffic]);
  const bytes = loads.reduce((sum, { keys, sizes }) => sum + keys.count * sizes, 0);
  scenario.cluster.stored = isLong ? bytes * (scenario.cluster.code ? 1.5 : 3) : 'none';
  return scenario;
}

/**
 * How far a figure of the long run is off: 1 within the tolerance, and otherwise the ratio of the larger value to the
 * smaller. It is infinite if only one engine has a value, or one value is 0.
 */
function errorOf(figure: string, ordinary: RunRecord, long: RunRecord): number {
  const [ratio = 1, difference = 0] = TOLERANCE[figure] ?? [];
  const a = ordinary.figures[figure];
  const b = long.figures[figure];
  // The rows with a heat rebalancer have a warm-up, so the ordinary run measures after the moves.
  // An ordinary run has no time to repair if it never lacked a copy.
  const inOrdinary = figure === 'timeToFullRedundancyMs' ? (a?.value ?? 0) : a?.value;
  const values = [inOrdinary, b?.afterMoves ?? b?.value].flatMap((value) => value ?? []);
  const [x, y] = values.map((value) => (figure === 'availability' ? 1 - value : value));
  if (x === undefined) return 1;
  if (y === undefined) return Infinity;
  if ((x < y ? a : b)?.atLeast || Math.abs(x - y) <= difference) return 1;
  const error = Math.max(x, y) / Math.min(x, y);
  return error <= ratio ? 1 : error;
}

function falselyMet(ordinary: RunRecord, long: RunRecord): string[] {
  const isMissed = (slo: RunRecord['scenario']['slo'][number]) =>
    judgeRun(ordinary, slo) === 'missed' && errorOf(slo.figure, ordinary, long) > 1;
  return long.scenario.slo.filter((slo) => judgeRun(long, slo) === 'met' && isMissed(slo)).map(({ figure }) => figure);
}

describe('a long run against an ordinary run on the same bytes', () => {
  for (const [name, row] of Object.entries({ ...ROWS, ...DRAWN }))
    it(name, SAMPLE.includes(name) ? {} : { tags: 'full' }, async () => {
      const notes = new Set<string>();
      for (const variant of 'variants' in row ? Object.keys(propertiesOf(row.variants)) : ['default']) {
        const ordinary = await playScenario(scenarioOf(row, false), variant);
        const long = await playScenario(scenarioOf(row, true), variant);
        expect.soft(falselyMet(ordinary, long)).toEqual([]);
        for (const figure of Object.keys(TOLERANCE)) {
          const [x, y] = [ordinary, long].map(({ figures }) => figures[figure]?.afterMoves ?? figures[figure]?.value);
          const known = KNOWN_DIFFERENCES[name]?.[figure] ?? 1;
          const about = `${figure} is ${x} in the ordinary run, and ${y} in the long run`;
          if (typeof known === 'number') expect.soft(errorOf(figure, ordinary, long), about).toBeLessThanOrEqual(known);
          else expect.soft(Math.abs((x ?? 0) - (y ?? 0)), about).toBeLessThanOrEqual(known.difference);
        }
        if ('convergeWithin' in row) {
          const [x, y] = [ordinary, long].map(({ checks }) => checks.find(({ id }) => id === 'I8')?.verdict);
          expect.soft(y, 'the deadline').toBe(x);
        }
        for (const { kind, facts } of long.notices ?? []) if (kind === 'not-played') notes.add(facts.what);
      }
      expect([...notes].join(' ')).toBe(NOTES[name] ?? '');
    });
});
