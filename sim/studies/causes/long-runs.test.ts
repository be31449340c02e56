import { expect, it } from 'vitest';
import { comparingLong } from '../../../reports/testdata/comparing-long.ts';
import { itemAt } from '../../base/collections.ts';
import type { Figure } from '../../record/schema.ts';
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
