import { expect, it } from 'vitest';
import { comparingLong } from '../../../reports/testdata/comparing-long.ts';
import { itemAt, mapValues } from '../../base/collections.ts';
import type { Figure, RunRecord } from '../../record/schema.ts';
import { explainLongRun } from './long-runs.ts';

const REPAIR = 'timeToFullRedundancyMs';

/** Explains a time of 20 against a limit of 10. Each fault's path is its kind. */
async function explain(figure: string, kinds: readonly string[], without: Record<string, Partial<Figure>> = {}) {
  const run = itemAt(comparingLong('data', 'repair', { [figure]: { only: [20] } }).records, 0);
  const record = { ...run, scenario: { ...run.scenario, slo: [{ figure, max: 10 }] } };
  const script = kinds.map((kind) => {
    const needs = kind === 'wipe-disk' ? ['add-nodes'] : [];
    return { path: kind, kind, of: [], atMs: 0, omitted: [], phases: [], needs };
  });
  const omitted = new Set<string>();
  const { effects } = await explainLongRun({ figure, limitMs: null }, record, script, async (paths) => {
    for (const path of paths) omitted.add(path);
    const changed = paths.map((path) => without[path]).find(Boolean);
    return { ...record, figures: { [figure]: { label: '', unit: 'ms', better: 'lower', value: 20, ...changed } } };
  });
  const causes = effects.flatMap(({ role, entries }) => (role === 'cause' ? entries : []));
  return { omitted: [...omitted], causes };
}

it.each([
  [REPAIR, ['crash'], []],
  [REPAIR, ['crash', 'rolling-restart', 'failure-log'], []],
  [REPAIR, ['crash', 'drain', 'slow-disk', 'step'], ['drain', 'slow-disk', 'step']],
  [REPAIR, ['add-nodes', 'wipe-disk'], []],
  ['timeToDrainMs', ['crash', 'leave'], ['crash']],
  ['timeToBalanceMs', ['add-nodes', 'crash', 'pause-moves'], ['pause-moves']],
  ['bytesMoved', ['add-nodes'], []],
  ['bytesMoved', ['add-nodes', 'crash'], ['add-nodes', 'crash']],
])('for %s among %j, replays omit only %j', async (figure, kinds, omitted) => {
  expect((await explain(figure, kinds)).omitted).toEqual(omitted);
});

it.each<[string, Partial<Figure>, string[]]>([
  ['is shorter', { value: 8 }, ['slow-disk']],
  ['is only a lower bound', { value: 8, atLeast: true }, []],
  ['is zero', { value: 0 }, []],
])('if the time without a slow disk %s', async (_, time, causes) => {
  expect((await explain(REPAIR, ['crash', 'slow-disk'], { 'slow-disk': time })).causes).toEqual(causes);
});

const FRACTION: Figure = { label: '', unit: 'fraction', better: 'lower', value: null };

type Measured = Record<string, Partial<Figure>>;

/** Explains the first objective of a run with a slow disk and a crash, of which only the crash changes a figure. */
function explainCrash(slo: RunRecord['scenario']['slo'], real: Measured, withoutCrash: Measured, startFill = 0.5) {
  const run = itemAt(comparingLong('data', 'repair', { fullestDisk: { only: [0] } }).records, 0);
  const longRun = { ...run.longRun, disks: run.longRun.disks.map((disk) => ({ ...disk, before: startFill })) };
  const recordOf = (measured: Measured) => {
    const figures = mapValues(measured, (own): Figure => ({ ...FRACTION, ...own }));
    return { ...run, longRun, figures, scenario: { ...run.scenario, slo } };
  };
  const script = ['slow-disk', 'crash'].map((kind) => {
    return { path: kind, kind, of: [], atMs: 0, omitted: [], phases: [], needs: [] };
  });
  const replay = async (paths: readonly string[]) => recordOf(paths.includes('crash') ? withoutCrash : real);
  return explainLongRun({ figure: itemAt(slo, 0).figure, limitMs: null }, recordOf(real), script, replay);
}

const CRASH_ALONE = [
  { entries: ['crash'], role: 'cause' },
  { entries: ['slow-disk'], role: 'harmless' },
];

it.each<[string, number, Partial<Figure>, Partial<Figure>, number[], boolean]>([
  [
    'is over the limit only at its peak',
    0.5,
    { value: 0.76, onTheWay: 0.83 },
    { value: 0.7, onTheWay: 0.75 },
    [0.83, 0.75],
    false,
  ],
  ['would still peak over the limit', 0.5, { value: 0.9 }, { value: 0.7, onTheWay: 0.82 }, [0.9, 0.82], true],
  ['starts over the limit', 0.85, { value: 0.9, onTheWay: 0.94 }, { value: 0.7, onTheWay: 0.86 }, [0.9, 0.7], false],
])('names the cause if the fullest disk %s', async (_, startFill, real, without, values, isStillMissed) => {
  const slo = [{ figure: 'fullestDisk', max: 0.8 }];
  const { effects } = await explainCrash(slo, { fullestDisk: real }, { fullestDisk: without }, startFill);
  expect(effects).toMatchObject(CRASH_ALONE);
  expect([effects[0]?.with?.value, effects[0]?.without?.value]).toEqual(values);
  expect(effects[0]?.without?.excess !== 0).toBe(isStillMissed);
});

it('names the cause of a missed availability if the objective on its worst moment is met', async () => {
  const slo = [
    { figure: 'availability', min: 0.999 },
    { figure: 'worstAvailability', min: 0.5 },
  ];
  const real = { availability: { value: 0.99 }, worstAvailability: { value: 0.9 } };
  const { effects } = await explainCrash(slo, real, { availability: { value: 1 }, worstAvailability: { value: 1 } });
  expect(effects).toMatchObject(CRASH_ALONE);
});
