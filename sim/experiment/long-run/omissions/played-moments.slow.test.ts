import { describe, expect, it } from 'vitest';
import { judgeObjective, type RunRecord } from '../../../record/schema.ts';
import { parseSetting } from '../../scenario/file/set-path.ts';
import { runTrial } from '../../trial.ts';
import { playScenario, trialOf, withScenarioFile } from '../testdata/runs.ts';

/** For two hours, one key overloads its three disks. */
function viral(rateFactor: number) {
  return {
    duration: '2d',
    cluster: { data: { count: 6, disk: { kind: 'hdd', capacity: '8TB' } }, stored: '50%', partitions: 32 },
    traffic: {
      rate: 100,
      keys: { count: 200, popularity: { kind: 'uniform' } },
      mix: { get: 1 },
      phases: [{ kind: 'flash-crowd', rateFactor, hotKey: { share: '90%' }, at: '30h', duration: '2h' }],
    },
    slo: { getP99Ms: 20_000 },
  };
}

/** A long run keeps the caches warm, but a restart empties one. */
const RESTART = {
  duration: '4h',
  cluster: {
    data: { count: 3, disk: { kind: 'hdd', capacity: '8TB' }, cacheBytes: '1GB' },
    stored: '50%',
    partitions: 16,
  },
  traffic: { rate: 100, keys: { count: 500, popularity: { kind: 'uniform' } }, mix: { get: 1 } },
  faults: [{ kind: 'crash', target: 'data-2', at: '1h', duration: '1s' }],
  slo: { getP99Ms: 10 },
};

const noteOf = ({ notices }: RunRecord) => notices?.find((each) => each.kind === 'not-played');

describe('an objective that a long run would leave open', () => {
  it('is missed if the ordinary run of that moment misses it, which its note repeats', async () => {
    const record = await playScenario(RESTART);
    const { getP99Ms } = record.figures;
    expect(judgeObjective(getP99Ms, { max: 10 })).toBe('missed');
    expect(noteOf(record)).toMatchObject({ severity: 'detail', facts: { isPlayed: true } });
    const sets = noteOf(record)?.facts.set?.map((text) => Object.values(parseSetting(text))) ?? [];
    const ordinary = await withScenarioFile(RESTART, async (file) =>
      runTrial(await trialOf(file, Object.fromEntries(sets))),
    );
    expect(getP99Ms?.value).toBe(ordinary.figures['getP99Ms']?.value);
    expect(record.longRun?.windows?.map(({ latencies }) => latencies?.['getP99Ms'])).toContain(getP99Ms?.value);
  });

  it('is met once the queues have reached their limit', { tags: 'full' }, async () => {
    const record = await playScenario(viral(7));
    expect(judgeObjective(record.figures['getP99Ms'], { max: 20_000 })).toBe('met');
  });

  it('is missed if a node returns with a cold cache only when the traffic has risen', async () => {
    const traffic = { ...RESTART.traffic, rate: 2, phases: [{ kind: 'step', at: '2h', rate: 250 }] };
    const faults = [{ ...RESTART.faults[0], duration: '2h' }];
    const cluster = { ...RESTART.cluster, balancer: 'round-robin', settings: { metadata: { replaceAfterMs: '1d' } } };
    const record = await playScenario({ ...RESTART, cluster, traffic, faults, slo: { getP99Ms: 15 } });
    expect(judgeObjective(record.figures['getP99Ms'], { max: 15 })).toBe('missed');
  });

  it('stays open if the overload is that of a link, whose queue no record has', async () => {
    const scenario = viral(3);
    const patient = { client: { deadlineMs: '1min', gatewayTimeoutMs: '1min' }, gateway: { attemptTimeoutMs: '1min' } };
    const cluster = { ...scenario.cluster, data: { count: 6, disk: 'nvme' }, gateways: { count: 1 } };
    const narrow = { ...cluster, network: { bandwidthPerS: '18MB/s' }, settings: patient };
    const record = await playScenario({ ...scenario, cluster: narrow });
    expect(record.figures['getP99Ms']?.notPlayed).toBe('overload');
  });

  it('stays open while the queues still grow', async () => {
    const record = await playScenario(viral(3));
    expect(record.figures['getP99Ms']?.notPlayed).toBe('overload');
    expect(noteOf(record)?.severity).toBe('decisive');
  });
});
