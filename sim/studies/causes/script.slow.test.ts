import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ScratchFolder } from '../../base/files.ts';
import { loadScenario, resolveVariant } from '../../experiment/scenario/load.ts';
import type { ScenarioInput } from '../../experiment/schema/scenario-schema.ts';
import { runProbe, runTrial } from '../../experiment/trial.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { hasUnrecordedTargets, omittableEntriesOf, recordedFaultTargets } from './script.ts';

const LOAD = { rate: 100, keys: { count: 40, popularity: { kind: 'uniform' } } } as const;
const CLUSTER = { data: { count: 4, standby: 1 }, metadata: { count: 3 }, partitions: 8 } as const;

async function play(changes: Partial<ScenarioInput>) {
  const variant = variantOf(smallScenario({ cluster: CLUSTER, traffic: LOAD, ...changes }), 'only');
  const trial = trialOf(variant, 1);
  const record = await runTrial(trial);
  const replay = (omitted: number[], pinned = recordedFaultTargets(variant, record)) =>
    runProbe({ ...trial, ablation: { omitted, phases: [], pinned } }, []);
  return { variant, trial, record, replay };
}

describe('a replay', () => {
  it('with nothing omitted is the run itself', async () => {
    const faults = [{ kind: 'packet-loss', target: { random: 2, of: 'role:data' }, rate: 0.2, at: '1s' }];
    const { record, replay } = await play({ faults });
    expect(record.figures).toMatchObject((await replay([])).figures);
  });

  it('leaves a later fault its random nodes', async () => {
    const drawn = { kind: 'slow-cpu', target: { random: 2, of: 'servers' }, factor: 2 };
    const { record, replay } = await play({ faults: [1, 2].map((s) => ({ ...drawn, at: `${s}s` })) });
    expect(record.faults[1]?.targets).not.toEqual(record.faults[0]?.targets);
    const { resolvedTargets } = await replay([0], []);
    expect(resolvedTargets?.map(({ groups }) => groups['target'])).toEqual([undefined, record.faults[1]?.targets]);
  });

  it.each([
    ['leader', { kind: 'crash', target: 'leader', at: '100ms', duration: '2s' }],
    ['hottest', { kind: 'crash', target: 'hottest', at: '2s' }],
  ])('targets the node that was %s in the record', async (target, first) => {
    const faults = [first, { kind: 'slow-cpu', target, factor: 2, at: '2800ms' }];
    const { record, replay } = await play({
      faults,
      traffic: { ...LOAD, keys: { count: 1 } },
      cluster: { ...CLUSTER, balancer: 'primary-first' },
    });
    const targetsOf = async (...pinned: [[]] | []) =>
      (await replay([0], ...pinned)).resolvedTargets?.[1]?.groups['target'];
    expect(await targetsOf([])).not.toEqual(record.faults[1]?.targets);
    expect(await targetsOf()).toEqual(record.faults[1]?.targets);
  });

  it('omits a phase of one load, and leaves the other load as it is', async () => {
    const phases = [{ kind: 'step', at: '1s', rateFactor: 3 }] as const;
    const { trial, record } = await play({ traffic: { loads: { web: LOAD, sale: { ...LOAD, phases: [...phases] } } } });
    const ablation = { omitted: [], phases: [{ load: 'sale', position: 0 }], pinned: [] };
    const { figures } = await runProbe({ ...trial, ablation }, []);
    expect(figures['web.goodputPerS']).toEqual(record.figures['web.goodputPerS']);
    expect(figures['sale.goodputPerS']?.value).toBeLessThan(0.6 * (record.figures['sale.goodputPerS']?.value ?? 0));
  });
});

describe('the entries of a script', () => {
  it('have their written paths and what they need, without queries', async () => {
    const { variant, record } = await play({
      traffic: { loads: { sale: { ...LOAD, phases: [{ kind: 'hot-key', at: '1s', share: 0.1 }] } } },
      faults: [
        { kind: 'ask-status', at: '1s' },
        { kind: 'add-nodes', target: 'data-5', at: '1s' },
        { kind: 'drain', target: 'data-5', at: '2s' },
        { kind: 'partition', target: 'data-2', other: 'leader', at: '2s', duration: '100ms' },
      ],
    });
    expect(omittableEntriesOf(variant, record).map(({ path, needs }) => [path, ...needs])).toEqual([
      ['faults[1]'],
      ['faults[2]', 'faults[1]'],
      ['faults[3]'],
      ['traffic.loads.sale.phases[0]'],
    ]);
    expect(hasUnrecordedTargets(variant)).toBe(true);
  });

  it('count a failure log as one', async () => {
    const scratch = new ScratchFolder('trials');
    onTestFinished(() => scratch.remove());
    const slow = { kind: 'slow-cpu', target: 'data-3', factor: 2, at: '1s' };
    const faults = [slow, { kind: 'failure-log', file: 'outages.csv', at: '1s' }, slow];
    await writeFile(join(scratch.path, 'outages.csv'), 'node,start,end\ndata-1,0,0.2\ndata-2,0.5,0.7\n');
    await writeFile(
      join(scratch.path, 'log.json'),
      JSON.stringify(smallScenario({ cluster: CLUSTER, traffic: LOAD, faults })),
    );
    const variant = resolveVariant(await loadScenario(scratch.path, 'log.json', []), 'only');
    expect(omittableEntriesOf(variant, await runTrial(trialOf(variant, 1)))).toMatchObject([
      { path: 'faults[0]', omitted: [0] },
      { path: 'faults[1]', omitted: [1, 2], kind: 'failure-log', of: ['outages.csv'] },
      { path: 'faults[2]', omitted: [3] },
    ]);
  });
});

it('has an entry for a load that begins late, and leaves it out of a replay', async () => {
  const { variant, trial, record } = await play({ traffic: { loads: { web: LOAD, backup: { ...LOAD, at: '1s' } } } });
  const entries = omittableEntriesOf(variant, record);
  expect(entries).toMatchObject([{ path: 'traffic.loads.backup', kind: 'load', atMs: 1_000 }]);
  expect(record.scenario.trafficPhases).toMatchObject([{ load: 'backup', startMs: 1_000 }]);
  const ablation = { omitted: [], pinned: [], phases: entries.flatMap(({ phases }) => phases) };
  const { figures } = await runProbe({ ...trial, ablation }, []);
  expect(figures['goodputPerS']?.value).toBe(record.figures['web.goodputPerS']?.value);
});
