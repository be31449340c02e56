import { describe, expect, it } from 'vitest';
import { judgeObjective, type RunRecord } from '../../record/schema.ts';
import { BASE, ROWS } from './testdata/both-engines.ts';
import { playScenario } from './testdata/runs.ts';

/** The relative and the absolute difference that count as agreement. */
const TOLERANCE: Record<string, [number, number]> = {
  bytesMoved: [0.15, 5e6],
  timeToBalanceMs: [0.25, 2_000],
  timeToFullRedundancyMs: [0.25, 2_000],
  ownedPeakToMean: [0.15, 0],
  lostPartitions: [0, 0],
  unavailableSeconds: [0.25, 2],
  availability: [0, 0.01],
  getP99Ms: [0.5, 10],
  putP99Ms: [0.5, 10],
  cacheHitRatio: [0, 0.1],
};

/** The figures in which the engines are known to differ, and what the long run says that it has not played. */
const EXPECTED: Record<string, string> = {
  'fault/three-machines': 'getP99Ms',
  'fault/three-processes': 'lostPartitions getP99Ms',
  'fault/two-away-writes': 'bytesMoved timeToBalanceMs (missed-writes)',
  'fault/three-blink': '(first-seconds)',
  'fault/power-loss': 'getP99Ms',
  'fault/down-then-lost': 'getP99Ms (first-seconds)',
  'fault/overwritten': 'timeToFullRedundancyMs unavailableSeconds availability getP99Ms putP99Ms (missed-writes)',
  'fault/zone-a': 'availability getP99Ms (servers)',
  'fault/servers': '(servers)',
  'fault/random': 'getP99Ms',
  'op/drain-then-lost': 'timeToBalanceMs timeToFullRedundancyMs',
  'op/missed-deadline': '(deadline)',
  'moment/shrunk-too-far': 'timeToBalanceMs',
  'moment/failed-count': '(counts)',
  'write/inserts-fill-disks': 'bytesMoved timeToBalanceMs timeToFullRedundancyMs',
  'write/deletes': 'bytesMoved (unknown-growth)',
  'write/catch-up': 'bytesMoved timeToBalanceMs (missed-writes)',
  'write/full-after-loss': 'availability getP99Ms putP99Ms',
  'time/step': 'timeToBalanceMs',
  'time/ramp': 'availability',
  'time/flash-crowd': 'timeToBalanceMs',
  'time/hot-key': 'timeToBalanceMs',
  // The p99 of the rush's own seconds is about twice that of the whole run, which is at the edge of the tolerance.
  'time/herd': 'getP99Ms',
  'time/diurnal': '(overload)',
  'cache/drain': 'getP99Ms cacheHitRatio',
  'cache/cold-restart': 'timeToFullRedundancyMs availability getP99Ms cacheHitRatio (cold-caches)',
  'heat/hot-keys': 'getP99Ms (overload) bytesMoved timeToBalanceMs',
  'heat/leaseholders': 'timeToBalanceMs',
  'heat/weighted-move': 'bytesMoved timeToBalanceMs',
  'heat/heat-split': 'timeToBalanceMs',
  'heat/goals': 'bytesMoved timeToBalanceMs',
  'code/4+2-three-lost': 'getP99Ms (first-seconds)',
  'throttle/latency': 'getP99Ms',
  'slow-disk/small-blocks': '(gray-nodes)',
  'slow-disk/large-blocks': 'bytesMoved timeToFullRedundancyMs (gray-nodes)',
  'slow-disk/busy': '(gray-nodes)',
  'slow-disk/round-robin': 'bytesMoved timeToBalanceMs timeToFullRedundancyMs (gray-nodes)',
  'slow-disk/writes': '(gray-nodes)',
  'slow-disk/sender': '(gray-nodes)',
  'fault/zone-of-three-members': 'getP99Ms (servers) (first-seconds)',
};

/** The short run of CI plays these rows. */
const SAMPLE = [
  'fault/zone-a',
  'moment/failed-count',
  'write/inserts',
  'time/step',
  'traffic/closed-loop',
  'heat/hot-keys',
  'slow-disk/small-blocks',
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

function areClose(figure: string, x: number, y: number): boolean {
  const [relative = 0, absolute = 0] = TOLERANCE[figure] ?? [];
  return Math.abs(x - y) <= Math.max(absolute, relative * Math.max(x, y));
}

function differences(ordinary: RunRecord, long: RunRecord): string[] {
  return Object.keys(TOLERANCE).filter((figure) => {
    const a = ordinary.figures[figure];
    const b = long.figures[figure];
    // The rows with a heat rebalancer have a warm-up, so the ordinary run measures after the moves.
    const x = a?.value ?? 0;
    const y = b?.afterMoves ?? b?.value ?? 0;
    // Once many requests fail, it is their number that must agree.
    if (figure === 'availability' && Math.abs(x - y) <= 0.25 * (1 - x)) return false;
    return !areClose(figure, x, y) && !(x < y ? a : b)?.atLeast;
  });
}

function falselyMet(ordinary: RunRecord, long: RunRecord): string[] {
  return long.scenario.slo
    .filter((slo) => {
      const truth = ordinary.figures[slo.figure];
      const isNarrow = areClose(slo.figure, truth?.value ?? 0, long.figures[slo.figure]?.value ?? 0);
      return (
        judgeObjective(long.figures[slo.figure], slo) === 'met' && judgeObjective(truth, slo) === 'missed' && !isNarrow
      );
    })
    .map(({ figure }) => figure);
}

describe('a long run against an ordinary run on the same bytes', () => {
  for (const [name, row] of Object.entries(ROWS))
    it(name, SAMPLE.includes(name) ? {} : { tags: 'full' }, async () => {
      const found = new Set<string>();
      for (const variant of 'variants' in row ? Object.keys(Object(row.variants)) : ['default']) {
        const ordinary = await playScenario(scenarioOf(row, false), variant);
        const long = await playScenario(scenarioOf(row, true), variant);
        // The default sole metadata member is the one omission that leaves an objective met.
        expect.soft(falselyMet(ordinary, long)).toEqual(name === 'fault/zone-a' ? ['getP99Ms', 'availability'] : []);
        for (const figure of differences(ordinary, long)) found.add(figure);
        for (const { kind, facts } of long.notices ?? []) if (kind === 'not-played') found.add(`(${facts.what})`);
      }
      expect([...found].join(' ')).toBe(EXPECTED[name] ?? '');
    });
});
