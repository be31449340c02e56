import { describe, expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { playTrial, runTrial, trafficOf } from '../trial.ts';
import { withDeterminismCheck } from './determinism-check.ts';

describe('the checks of a trial', () => {
  it('are all on, except determinism, and linearizability if switched off', async () => {
    const idsOf = async (checks: object) => {
      const record = await runTrial(trialOf(variantOf(smallScenario({ duration: '500ms', checks }), 'only'), 1));
      return record.checks.map(({ id }) => id);
    };
    const all = await idsOf({});
    const families = new Set(all.map((id) => id.split('-')[0]));
    for (let i = 1; i <= 18; i++) if (i !== 17) expect(families).toContain(`I${i}`);
    expect(all).toContain('I2-linearizable');
    expect(await idsOf({ linearizability: 'off' })).toEqual(all.filter((id) => id !== 'I2-linearizable'));
    expect(await idsOf({ determinism: true })).toEqual([...all, 'I17']);
  });

  it('excuse late maps while heartbeats wait in the queue for longer than their timeout', async () => {
    const costs = { 'node.heartbeat': { kind: 'fixed', meanMs: 100 } } as const;
    const cluster = {
      data: { count: 4, standby: 8 },
      partitions: 8,
      metadata: { cpu: { cores: 1, costs } },
      settings: { dataNode: { metadataTimeoutMs: 500 } },
    };
    const traffic = { rate: 2, keys: { count: 10 } };
    const faults = [{ kind: 'add-nodes', target: Array.from({ length: 8 }, (_, i) => `data-${i + 5}`), at: 500 }];
    const input = smallScenario({ duration: '30s', convergeWithin: '1s', cluster, traffic, faults });
    const { checks } = await runTrial(trialOf(variantOf(input, 'only'), 1));
    expect(checks.find(({ id }) => id === 'I14')).toMatchObject({
      verdict: 'held',
      detail: expect.stringContaining('an overloaded CPU delayed'),
    });
  });

  it('blame no needless copies on a placement that moves more by design', async () => {
    const whyOf = async (placement: string) => {
      const cluster = { data: { count: 6 }, partitions: 32, placement };
      const faults = [{ kind: 'drain', target: 'data-5', at: 500 }];
      const record = await runTrial(trialOf(variantOf(smallScenario({ duration: '10s', cluster, faults }), 'only'), 1));
      return record.checks.find(({ id }) => id === 'I9');
    };
    expect(await whyOf('rendezvous')).toMatchObject({ verdict: 'held' });
    expect(await whyOf('modulo')).toMatchObject({
      verdict: 'not-judged',
      detail: 'the placement promises nothing',
    });
  });
});

describe('I17 determinism', () => {
  it('holds for a trial, and catches one that diverges', async () => {
    const trial = trialOf(variantOf(smallScenario({ duration: '500ms' }), 'only'), 1);
    const plan = await trafficOf(trial.root, trial.variant, trial.seed);
    const record = playTrial(trial, plan);
    const judge = (seed: number) =>
      withDeterminismCheck(record, { ...trial, seed }, plan, playTrial).checks.find(({ id }) => id === 'I17');
    expect(judge(1)).toMatchObject({ verdict: 'held', evaluated: 3 });
    expect(judge(2)).toMatchObject({ verdict: 'violated', evaluated: 3 });
    expect(judge(2)?.detail).toContain('fingerprint of a second run: ');
    const blinking = withDeterminismCheck(record, trial, plan, (again, traffic, watcher) =>
      playTrial(again, traffic, {
        onStage: (stage, state) => {
          watcher.onStage?.(stage, state);
          if (stage === 'filled') state.kernel.mix(1);
        },
      }),
    );
    expect(blinking.checks.at(-1)?.detail).toContain('without observers');
  });
});
